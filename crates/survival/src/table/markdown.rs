//! Writes a table as Markdown, for a design document or an issue.

use super::Table;
use netsplit_text::t;

impl Table {
    /// Returns the summary, a table for each section, and the footnote.
    pub fn to_markdown(&self) -> String {
        let mut blocks = vec![escape(&self.summary)];
        for section in &self.sections {
            let mut lines = vec![line(section.heading, t!("Outcome")), "|---|---|".to_owned()];
            lines.extend(section.rows.iter().map(|row| match &row.reason {
                Some(reason) => line(&row.label, &format!("{}. {reason}", row.verdict)),
                None => line(&row.label, &row.verdict),
            }));
            blocks.push(lines.join("\n"));
        }
        blocks.push(escape(&self.footnote));
        blocks.retain(|block| !block.is_empty());
        blocks.join("\n\n") + "\n"
    }
}

fn line(failure: &str, outcome: &str) -> String {
    format!("| {} | {} |", escape(failure), escape(outcome))
}

/// People name their own nodes and sites, and a split's label has a bar, which would end its cell.
fn escape(text: &str) -> String {
    let mut escaped = String::new();
    for letter in text.chars() {
        if "\\|`*_[]<>&#~".contains(letter) {
            escaped.push('\\');
        }
        escaped.push(letter);
    }
    escaped
}
