//! The pseudocode in a chapter. It uses the classes of the live listing (`static/styles/algorithm.css`).

use html_escape::encode_text as escaped;
use netsplit_lesson_format::algorithm::{Algorithm, Line, LineKind, Variant, plain};

/// A heading and the lines below it.
type Section<'a> = Vec<&'a Line<'a>>;

/// Returns the first variant in full, and then each other variant's differing sections behind a fold.
pub fn listings(algorithm: &Algorithm) -> String {
    let main = sections(algorithm, algorithm.variants.first());
    let mut html = String::new();
    if let [first, _, ..] = &algorithm.variants[..] {
        html += &format!("<p class=\"variant-title\">{}</p>\n", escaped(first.title));
    }
    html += &listing(&main, &[]);
    for variant in algorithm.variants.iter().skip(1) {
        let title = escaped(variant.title);
        let listing = listing(&sections(algorithm, Some(variant)), &main);
        html += &format!("<details class=\"variant\"><summary>{title}</summary>\n{listing}</details>\n");
    }
    html
}

fn sections<'a>(algorithm: &'a Algorithm, variant: Option<&Variant>) -> Vec<Section<'a>> {
    let shown = algorithm.shown(&|key| variant.map_or_default(|it| it.setting(key)));
    let lines: Vec<&Line> = shown.into_iter().map(|(_, line)| line).collect();
    lines.chunk_by(|_, next| !next.is_heading()).map(<[_]>::to_vec).collect()
}

/// Of a section that is already `printed`, only the heading appears.
fn listing(sections: &[Section], printed: &[Section]) -> String {
    let section = |section: &Section| {
        let title = escaped(section[0].text);
        if printed.contains(section) {
            return format!("<h3>{title} <span class=\"remark\">as in the first listing</span></h3>\n");
        }
        format!(
            "<h3>{title}</h3>\n<ol>\n{}</ol>\n",
            section[1..].iter().map(|line| row(line)).collect::<String>()
        )
    };
    format!("<div class=\"listing\">\n{}</div>\n", sections.iter().map(section).collect::<String>())
}

fn row(line: &Line) -> String {
    let text = escaped(&plain(line.text)).into_owned();
    let class = if line.kind == LineKind::Comment { "code remark" } else { "code" };
    let html = match text.split_once(' ').filter(|_| line.has_keyword()) {
        Some((keyword, rest)) => format!("<b>{keyword}</b> {rest}"),
        None => text,
    };
    format!("<li data-depth=\"{}\"><span class=\"{class}\">{html}</span></li>\n", line.depth)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_variant_repeats_only_the_sections_that_differ() {
        let text = "variant: A @ x=0\nvariant: B @ x=1\n# Same\non n{0} < 2 @ a\n# Other\non tick @ b\n  extra @ c x=1";
        let html = listings(&Algorithm::read(text).expect("it has no mistakes"));
        assert_eq!(
            ["<b>on</b> n &lt; 2<", "tick", "extra"].map(|line| html.matches(line).count()),
            [1, 2, 1]
        );
    }
}
