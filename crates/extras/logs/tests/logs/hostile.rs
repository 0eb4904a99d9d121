//! Tests with damaged, enormous and hostile files. Each must either be rejected or produce a run that can be
//! searched and drawn.

use super::file;
use netsplit_draw::export::{FigureContent, FigureOptions};
use netsplit_logs::{Cone, EXAMPLES, ImportError, Pattern, counterpart};
use netsplit_logs_draw::stage;
use netsplit_logs_draw::waterfall::waterfall;
use netsplit_sim::{NodeId, RandomStream};
use netsplit_test_support::effort::{effort, first_seed};

/// Imports `text`, then queries and draws the result as the page would.
fn exercise(text: &str) {
    let Ok(log) = netsplit_logs::read(text, None) else { return };
    assert!(!log.runs.is_empty());
    for run in log.runs.iter().take(3) {
        let last = run.events.len() as u32 - 1;
        assert!(
            run.events.is_sorted_by_key(|event| event.at) && run.spans.is_sorted_by_key(|span| span.event)
        );
        assert!(
            run.arrows
                .iter()
                .all(|arrow| arrow.sent.zip(arrow.received).is_none_or(|(sent, received)| sent < received))
        );
        assert!(
            run.findings
                .iter()
                .all(|finding| finding.at <= last && !run.lines_of(&finding.events).is_empty())
        );
        let _ = (Cone::of(run, last), counterpart(run, last), waterfall(run, last));
        let what = if stage::has_stage(run) { FigureContent::Both } else { FigureContent::Diagram };
        let how = FigureOptions {
            what,
            size: (600.0, 300.0),
            scale: 1.0,
            dark: false,
            big: false,
            is_outline: false,
            span: None,
        };
        let svg = netsplit_logs_draw::own_run_svg(run, &run.title, last, &how).unwrap().svg;
        let picture = roxmltree::Document::parse(&svg).unwrap_or_else(|why| panic!("{why}"));
        assert!(!picture.descendants().any(|element| element.has_tag_name("script")));
    }
}

#[test]
#[ignore = "slow: `cargo xtask test --extras` runs it"]
fn randomly_damaged_files_cause_no_panic() {
    const PIECES: [&str; 16] = [
        "{",
        "}",
        "[",
        "\"",
        "\\",
        "\n",
        "#",
        "é",
        "\u{0}",
        "\u{1b}[",
        "-1",
        "18446744073709551615",
        "1e999",
        "<script>",
        " S99 -> S1 ",
        "null",
    ];
    let others = [
        "jaeger.json",
        "notes-only.html",
        "counter-eventual.txt",
        "broadcast-lost.txt",
        "kafka.txt",
        "cases/fault-intervals.edn",
        "cases/flat-cas-triple.edn",
        "cases/etcd-panic.log",
        "cases/joined-files-hide-two-leaders.log",
    ];
    for name in EXAMPLES.map(|(_, _, name)| name).into_iter().chain(others) {
        let whole = file(name).into_bytes();
        for seed in first_seed()..first_seed() + effort(30, 300) {
            let mut random = RandomStream::new(seed, NodeId(0));
            let mut bytes = whole.clone();
            let mut draw = |most: usize| random.random_in_range(0, most as u64) as usize;
            for _ in 0..=draw(12) {
                let at = draw(bytes.len());
                let piece = PIECES[draw(PIECES.len() - 1)];
                let end =
                    if draw(30) == 0 { bytes.len() } else { (at + draw(1) * draw(30)).min(bytes.len()) };
                bytes.splice(at..end, piece.bytes());
            }
            let text = String::from_utf8_lossy(&bytes);
            assert!(std::panic::catch_unwind(|| exercise(&text)).is_ok(), "{name}, seed {seed}");
        }
    }
}

#[test]
#[ignore = "slow: `cargo xtask test --extras` runs it"]
fn hostile_files_are_refused_or_drawn_without_crashing() {
    let invoke = "{:process 0 :type :invoke :f :write :value ";
    let circle = r#"{"spanId":"1","parentSpanId":"1","name":"</text><script>","startTimeUnixNano":0,"endTimeUnixNano":18446744073709551615}"#;
    let unknown_writes: String = (0..3_000)
        .map(|process| format!("{process} :invoke :write {}\n", process % 50))
        .collect::<Vec<_>>()
        .concat();
    for text in [
        format!("{invoke}{}", "[".repeat(200_000)),
        format!("{invoke}{}{}}}", "[".repeat(100_000), "]".repeat(100_000)),
        format!("{invoke}{} 1}}", "#a ".repeat(100_000)),
        format!("{invoke}1}}{}", "{}".repeat(100_000)),
        format!("{{\"resourceSpans\":{}", "[".repeat(200_000)),
        format!("{{\"resourceSpans\":[{{\"scopeSpans\":[{{\"spans\":[{circle}]}}]}}]}}"),
        format!("(?<host>(a*)*b) (?<clock>{{.*}})\n\n{}", "a".repeat(500_000)),
        format!("(?<host>(.{{999}}){{999}})(?<clock>)\n\n{}", "a\n".repeat(1_000)),
        format!("000001 INFO S0 {}", "apply cmd {".repeat(100_000)),
        format!("a {{\"a\":4294967295}}\n{}", "{".repeat(200_000)),
        "const data = [{\"History\":[{\"Start\":-9223372036854775808,\"End\":9223372036854775807}],\"PartialLinearizations\":[[{\"Index\":9}]]}]".to_owned(),
        unknown_writes,
        format!("{invoke}[\"\n\" {}{}]}}", "[".repeat(50_000), "]".repeat(50_000)),
        format!("{invoke}#{{{0}1{1} {0}2{1}}}}}", "[".repeat(50_000), "]".repeat(50_000)),
        "=== RUN Test\nS0 started\n".repeat(20_000),
        format!("{invoke}1}}\n{}", "{:process :nemesis :type :info :f :kill}\n{:process :nemesis :type :info :f :start}\n".repeat(5_000)),
        "S0 waits\nS1 waits\nS2 waits\npartition [0 1] [2]\nheal é, disconnect\n".repeat(5_000),
    ] {
        exercise(&text);
    }
}

#[test]
fn unreadable_files_are_refused_with_the_right_error() {
    let many_nodes: String =
        (0..2_000).map(|node| format!("000001 INFO S{node} hello\n")).collect::<Vec<_>>().concat();
    let refusal = |text: &str| netsplit_logs::read(text, None).unwrap_err();
    assert_eq!(refusal(" \n"), ImportError::Empty);
    assert_eq!(refusal("Dear S1,\nthis is a letter.\n{\"json\": true}\n"), ImportError::Unrecognised);
    assert_eq!(refusal(&"\n".repeat(netsplit_logs::LINES_MAX + 1)), ImportError::TooLarge);
    assert_eq!(refusal(&many_nodes), ImportError::TooManyNodes);
    assert!(matches!(refusal("{\"resourceSpans\": [{\"resou"), ImportError::Damaged(..)));
    assert_eq!(
        netsplit_logs::read("text", Some(&Pattern::new("(?<node>S.)").unwrap())).unwrap_err(),
        ImportError::NoMatch
    );
}

#[test]
fn long_files_are_read_in_slices_with_growing_progress() {
    for line in ["000001 INFO S0 waits\n", "0 :invoke :read nil\n", "a {\"a\":1} waits\n"] {
        let text = line.repeat(5_000);
        let progress = netsplit_logs::Progress::default();
        let mut reader = std::pin::pin!(netsplit_logs::read_in_slices(&text, &[], None, &progress));
        let mut percents = Vec::new();
        while netsplit_logs::advance(reader.as_mut()).is_none() {
            percents.push(progress.percent());
        }
        assert!(percents.len() >= 10 && percents.is_sorted(), "{line}: {percents:?}");
        assert!(percents[0] < 20 && (60..=100).contains(&progress.percent()), "{line}: {percents:?}");
    }
}

#[test]
fn the_checks_after_the_last_line_pause_too() {
    let repeated = |line: fn(u32) -> String| (0..5_000).map(line).collect::<String>();
    let span = |i| {
        format!(r#"{{"traceId":"1","id":"{i}","timestamp":{i},"localEndpoint":{{"serviceName":"web"}}}}"#)
            + "\n"
    };
    let texts = [
        repeated(|i| format!("a {{\"a\":{}}} waits\n", i + 1)),
        repeated(|i| format!("0 :invoke :write {i}\n0 :ok :write {i}\n")),
        repeated(|i| format!("0 :invoke :txn [[:append {i} 1]]\n0 :ok :txn [[:append {i} 1]]\n")),
        repeated(span),
    ];
    for (text, least) in texts.iter().zip([25, 30, 100, 10]) {
        let progress = netsplit_logs::Progress::default();
        let mut reader = std::pin::pin!(netsplit_logs::read_in_slices(text, &[], None, &progress));
        let mut percents = Vec::new();
        while netsplit_logs::advance(reader.as_mut()).is_none() {
            percents.push(progress.percent());
        }
        let late = percents.iter().filter(|percent| **percent == progress.percent()).count();
        assert!(late >= least, "{late} pauses for {}", &text[..40]);
    }
}
