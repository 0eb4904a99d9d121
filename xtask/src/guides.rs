//! Writes the users' guides in `docs` as pages of the site, in the chapters' frame.

use crate::chapter_frame::Frame;
use crate::files::{make_folder, read_text, write};
use crate::run::root;
use crate::{Outcome, page};
use html_escape::encode_double_quoted_attribute as escaped;
use pulldown_cmark::{Event, HeadingLevel, Options, Parser, Tag, TagEnd};
use std::path::Path;

/// The files that become pages. The others are about developing Netsplit. `README` lists the guides.
const NAMES: &str = "README teaching examples lessons courses practice homework embedding figures recipes programs \
    playground own-runs histories traces command-line why incidents published-figures survive \
    products";

/// A guide with fewer sections needs no list of them.
const LISTED_SECTIONS_MIN: usize = 6;

/// Writes the guides into the page's folder, and returns their lines of *Find*'s index.
pub fn write_into(page: &Path, frame: &Frame, has_live_labs: bool) -> Outcome<String> {
    let folder = page.join("guides");
    make_folder(&folder)?;
    let mut titles = Vec::new();
    for name in NAMES.split(' ') {
        let text = markdown(name)?;
        titles.push((name, text.lines().next().unwrap_or_default().trim_start_matches("# ").to_owned()));
    }
    let mut index = Vec::new();
    for (name, title) in &titles {
        // A file's name means nothing on the site, so a link shows the guide's title instead.
        let text = titles.iter().fold(markdown(name)?, |text, (name, title)| {
            text.replace(&format!("[{name}.md]("), &format!("[*{title}*]("))
        });
        let events: Vec<Event> = Parser::new_ext(&text, Options::ENABLE_TABLES).collect();
        for event in &events {
            if let Event::Start(Tag::Image { dest_url, .. }) = event {
                page::copy(&root().join("docs").join(&**dest_url), &folder)?;
            }
        }
        let file = file_name(name);
        let about = text_until(&events, TagEnd::Paragraph);
        let body = html(&events, has_live_labs).replacen("<h2", &(section_list(&events) + "<h2"), 1);
        let main = format!("<article class=\"guide\">\n{body}</article>");
        write(
            &folder.join(&file),
            frame.page(&format!("guides/{file}"), title, about.trim_start_matches(title).trim(), "", &main),
        )?;
        for section in events.chunk_by(|_, next| !matches!(next, Event::Start(Tag::Heading { .. }))) {
            let Event::Start(Tag::Heading { level, .. }) = section[0] else { continue };
            let heading = text_until(section, TagEnd::Heading(level));
            let text = plain(section.iter());
            let text = text.trim_start_matches(&heading);
            index.push(match level {
                HeadingLevel::H1 => format!("\nguides/{file}\t{title}\t\t{text}"),
                _ => format!("\nguides/{file}#{}\t{title}: {heading}\t\t{text}", anchor(&heading)),
            });
        }
    }
    Ok(index.concat())
}

fn markdown(name: &str) -> Outcome<String> {
    read_text(&root().join(format!("docs/{name}.md")))
}

fn file_name(name: &str) -> String {
    format!("{}.html", name.replace("README", "index"))
}

fn section_list(events: &[Event]) -> String {
    let link = |(place, event): (usize, &Event)| {
        let Event::Start(Tag::Heading { level: HeadingLevel::H2, .. }) = event else { return None };
        let heading = text_until(&events[place..], TagEnd::Heading(HeadingLevel::H2));
        Some(format!("<a href=\"#{}\">{}</a>\n", anchor(&heading), escaped(&heading)))
    };
    let links: Vec<String> = events.iter().enumerate().filter_map(link).collect();
    if links.len() < LISTED_SECTIONS_MIN {
        return String::new();
    }
    format!("<nav class=\"guide-sections\" aria-label=\"On this page\">\n{}</nav>\n", links.concat())
}

/// The parser's own writer is a Cargo feature, and switching it on would recompile every crate that reads lessons.
fn html(events: &[Event], has_live_labs: bool) -> String {
    let mut html = String::new();
    let mut ends: Vec<String> = Vec::new();
    for (place, event) in events.iter().enumerate() {
        match event {
            Event::Start(tag) => {
                let text = text_until(&events[place..], tag.to_end());
                let is_in_head = ends.last().is_some_and(|end| end.contains("</thead>"));
                let element = element(tag, &text, is_in_head, has_live_labs);
                let (start, end) = element.split_once("{}").unwrap_or_default();
                html += start;
                ends.push(end.to_owned());
            }
            Event::End(_) => html.extend(ends.pop()),
            Event::Code(code) => html += &inline_code(code),
            Event::Text(text) | Event::Html(text) | Event::InlineHtml(text) => html += &escaped(text),
            _ => html.push('\n'),
        }
    }
    html
}

/// Keeps an option such as `--seed` on one line, because a browser would break it after the hyphens.
fn inline_code(code: &str) -> String {
    let kept =
        |word: &str| if word.starts_with('-') { format!("<span>{word}</span>") } else { word.to_owned() };
    format!("<code>{}</code>", escaped(code).split(' ').map(kept).collect::<Vec<_>>().join(" "))
}

/// Returns a tag's HTML, with `{}` in place of its contents. A box that can scroll takes the keyboard's focus.
fn element(tag: &Tag, text: &str, is_in_head: bool, has_live_labs: bool) -> String {
    let fixed = match tag {
        Tag::Heading { level, .. } => return format!("<{level} id=\"{}\">{{}}</{level}>\n", anchor(text)),
        Tag::List(Some(start)) => return format!("<ol start=\"{start}\">\n{{}}</ol>\n"),
        Tag::Link { dest_url, .. } => return link(&escaped(dest_url), text, has_live_labs),
        Tag::Image { dest_url, .. } => {
            let file = dest_url.rsplit('/').next().unwrap_or_default();
            return format!("<img src=\"{}\" alt=\"{{}}\">", escaped(file));
        }
        Tag::Paragraph => "<p>{}</p>\n",
        Tag::BlockQuote(_) => "<blockquote>{}</blockquote>\n",
        Tag::CodeBlock(_) => "<pre tabindex=\"0\">{}</pre>\n",
        Tag::List(None) => "<ul>\n{}</ul>\n",
        Tag::Item => "<li>{}</li>\n",
        Tag::Table(_) => "<div class=\"guide-table\" tabindex=\"0\"><table>\n{}</table></div>\n",
        Tag::TableHead => "<thead><tr>{}</tr></thead>\n",
        Tag::TableRow => "<tr>{}</tr>\n",
        Tag::TableCell if is_in_head && !text.is_empty() => "<th>{}</th>",
        Tag::TableCell => "<td>{}</td>",
        Tag::Emphasis => "<em>{}</em>",
        Tag::Strong => "<strong>{}</strong>",
        _ => "{}",
    };
    fixed.to_owned()
}

/// A file that the site lacks is linked in the repository. If the manifest names none, its path is shown.
fn link(target: &str, text: &str, has_live_labs: bool) -> String {
    let (file, fragment) = target.split_at(target.find('#').unwrap_or(target.len()));
    let guide = NAMES.split(' ').find(|name| file.strip_suffix(".md") == Some(name));
    let path = file.strip_prefix("../").map_or_else(|| format!("docs/{file}"), str::to_owned);
    let address = match (guide, crate::site::repository().as_str()) {
        (Some(name), _) => file_name(name) + fragment,
        _ if file.is_empty() || file.contains("://") => target.to_owned(),
        _ if crate::web::ESSAYS.contains(&path.as_str()) && has_live_labs => format!("{file}/"),
        (_, "") if text.contains(['.', '/']) && path.ends_with(text) => {
            return format!("<code>{}{{}}</code>", path.trim_end_matches(text));
        }
        (_, "") => return format!("{{}} (<code>{path}</code>)"),
        (_, repository) => format!("{repository}/blob/HEAD/{path}{fragment}"),
    };
    format!("<a href=\"{address}\">{{}}</a>")
}

fn text_until(events: &[Event], end: TagEnd) -> String {
    plain(events.iter().take_while(|event| **event != Event::End(end)))
}

/// Returns the words without their markup. Only a block of code has line breaks in its text, and is left out.
fn plain<'a>(events: impl Iterator<Item = &'a Event<'a>>) -> String {
    let words = |event: &'a Event| match event {
        Event::Text(text) | Event::Code(text) if !text.contains('\n') => &**text,
        Event::SoftBreak | Event::End(TagEnd::Paragraph | TagEnd::Item | TagEnd::TableCell) => " ",
        _ => "",
    };
    events.map(words).collect()
}

/// Follows GitHub's rule, so that the same links work in the repository and on the site.
fn anchor(heading: &str) -> String {
    heading.to_lowercase().replace(|c: char| !c.is_alphanumeric() && !" -_".contains(c), "").replace(' ', "-")
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs::read_to_string;

    #[test]
    fn every_link_in_the_guides_and_in_their_index_for_find_resolves() {
        let site = std::env::temp_dir().join(format!("netsplit-guides-{}", std::process::id()));
        assert!(crate::chapters::write_into(&site, true).is_ok(), "the pages are written");
        let read = |path: &str| read_to_string(site.join(path)).unwrap_or_default();
        let assert_resolves = |own: &str, link: &str| {
            let (file, id) = link.split_once('#').unwrap_or((link, ""));
            let path = format!("guides/{}", if file.is_empty() { own } else { file });
            assert!(site.join(&path).is_file(), "{own}: {link}");
            assert!(
                id.is_empty() || read(&path).matches(&format!(" id=\"{id}\"")).count() == 1,
                "{own}: {link}"
            );
        };
        for file in NAMES.split(' ').map(file_name) {
            assert!(read("guides/index.html").contains(&format!("{file}\"")), "docs/README.md lacks {file}");
            let html = read(&format!("guides/{file}")).replace(" src=\"", " href=\"");
            let links = html.split(" href=\"").skip(1).filter_map(|rest| rest.split('"').next());
            let is_elsewhere = |link: &str| {
                ["http", "../#/", "../?", "../icon", "../examples"]
                    .iter()
                    .any(|start| link.starts_with(start))
            };
            links.filter(|link| !is_elsewhere(link)).for_each(|link| assert_resolves(&file, link));
        }
        for line in read("chapters/search.txt").lines().filter_map(|line| line.strip_prefix("guides/")) {
            assert_resolves("search.txt", line.split('\t').next().unwrap_or_default());
        }
        let _ = std::fs::remove_dir_all(&site);
    }

    #[test]
    fn pictures_and_links_to_source_files_need_no_repository() {
        let events: Vec<Event> = Parser::new("![\"A\"](pictures/a.svg) [limit](../crates/a.rs)").collect();
        let html = html(&events, true);
        assert!(html.contains("<img src=\"a.svg\" alt=\"&quot;A&quot;\">"), "{html}");
        assert!(html.contains("crates/a.rs") && !html.contains("../"), "{html}");
    }
}
