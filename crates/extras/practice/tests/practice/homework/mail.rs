//! Hand-ins as mail programs save them.

use super::class::{hand_in, mark};
use super::{WEEK_3, homework};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use netsplit_practice::homework::Refusal;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

const REAL: &str = include_str!("../../cases/homework/real.txt");
const ELECTIONS: &str = "kinds=elections:2&seed=7";

/// Returns the ID and the points of each hand-in, and the reason for each refusal.
fn marks(query: &str, text: &str) -> (Vec<String>, Vec<Refusal>) {
    let marking = mark(&homework(query), [("mail".to_owned(), text.as_bytes().to_vec())]);
    let marked =
        marking.marked().iter().map(|it| format!("{} {}", it.hand_in.student, it.marks.total().number()));
    (marked.collect(), marking.refused().iter().map(|it| it.why.clone()).collect())
}

fn wrapped(text: &str, width: usize, between: &str) -> String {
    let lines: Vec<_> = text.as_bytes().chunks(width).map(String::from_utf8_lossy).collect();
    lines.join(between)
}

/// Writes a mail with a text part and an HTML part, in quoted-printable or in base64.
fn mime(text: &str, html: &str, encoding: &str) -> String {
    let part = |kind: &str, body: &str| {
        let body = if encoding == "base64" {
            wrapped(&STANDARD.encode(body), 76, "\r\n")
        } else {
            let lines: Vec<_> = body.lines().map(|line| wrapped(line, 61, "\0")).collect();
            lines.join("\r\n").replace('=', "=3D").replace('\0', "=\r\n")
        };
        format!("--b\r\nContent-Type: text/{kind}\r\nContent-Transfer-Encoding: {encoding}\r\n\r\n{body}\r\n")
    };
    let header = "Subject: My hand-in\r\nContent-Type: multipart/alternative; boundary=b\r\n\r\n";
    format!("{header}{}{}--b--\r\n", part("plain", text), part("html", html))
}

#[test]
fn a_wrapped_hand_in_keeps_its_marks() {
    let text = include_str!("../../cases/homework/wrapped.txt");
    assert_eq!(marks(WEEK_3, text), (vec!["00123 22".to_owned()], vec![]));
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 96, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn no_mail_program_changes_a_mark(
        width in 20..100_usize,
        between in select(&["\n", "\r\n", "\n> ", "\r\n>> ", " \n", "\n\n", "\n    ", " ", "\u{200b}"][..]),
        in_html in select(&["<wbr>", "<br>\n", "<br />&gt; ", "</p><p class=MsoNormal>"][..]),
        around in select(&[("", ""), ("<", ">"), ("", "\nAnn"), ("My link (", ")."), ("\"", "\"")][..]),
        encoding in select(&["", "html", "quoted-printable", "base64"][..]),
    ) {
        let link = REAL.trim();
        let text = format!("Dear Professor,\n\n{}{}{}\n", around.0, wrapped(link, width, between), around.1);
        let shown = wrapped(link, width, "\0").replace('&', "&amp;").replace('\0', in_html);
        let html = format!("<p><a href=\"{}\">{shown}</a></p><p>Ann</p>", link.replace('&', "&amp;"));
        let mail = match encoding {
            "" => text,
            "html" => format!("<div>{shown}</div><div>Ann</div>"),
            _ => mime(&text.replace('\u{200b}', "\n"), &html, encoding),
        };
        prop_assert_eq!(marks(ELECTIONS, &mail), (vec!["00123 6".to_owned()], vec![]), "{}", mail);
    }
}

#[test]
fn a_mailbox_loses_no_hand_in_and_names_the_one_that_was_cut() {
    let it = homework("kinds=elections:1&seed=7");
    let link = |id| format!("https://example.org/{}", it.hand_in_address(&hand_in(&it, id, |_, _| true)));
    let scanned =
        format!("https://scan.example/?url={}", link("dan").replace('=', "%3D").replace('#', "%23"));
    let eve = link("eve");
    let mails = [
        mime(&link("ann"), "", "quoted-printable"),
        mime("See the attachment.", &link("bob"), "base64"),
        wrapped(&link("cy"), 72, "\n"),
        scanned,
        wrapped(&eve[..eve.len() - 20], 72, "\n"),
    ];
    let (marked, refused) = marks("kinds=elections:1&seed=7", &mails.join("\nFrom a student\n"));
    let ids: Vec<_> = marked.iter().filter_map(|mark| mark.split(' ').next()).collect();
    assert_eq!((ids, refused), (vec!["ann", "bob", "cy", "dan"], vec![Refusal::Damaged]));
}
