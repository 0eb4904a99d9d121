//! Tests that an example gives the same run and captions however it is typed, or else an error that names the line.

use netsplit_engine::scenario::Scenario;
use netsplit_lesson_format::{Action, Block, Inline, Lesson};
use netsplit_lessons::check::Finding;
use netsplit_lessons::example::{Content, Example, Playthrough, read_lesson, run_of};
use netsplit_lessons::figure::InlineExample;
use netsplit_lessons::transcript;
use netsplit_sim::{Input, NodeId, RandomStream};
use netsplit_test_support::effort::{effort, first_seed};
use netsplit_test_support::runs::player_of;

const CRASH: &str = include_str!("../cases/examples/leader-crash.md");

/// Has the directives that [`CRASH`] lacks.
const TOUR: &str = "---
lab: raft
settings: servers=3 rate=0 noop=off
stage: 700x400 outline
---

# A tour

```netsplit
given n1 role=leader term=1 log=1,1 site=\"Le Mans\"
given n2 site=Dublin
do slow from=\"Le Mans\" to=Dublin min=11 max=13
call {leader} the old leader
hide diagram
do set loss 1
ask Who  leads?
- [x] {leader} | Yes.
- [ ] Nobody | No.
```

## Alone

```netsplit
do cut {the old leader} | {others}
wait for leader elected within 2 s, otherwise It is Stuck.
focus {all followers}
task Stop it.
goal status blocked within 300 ms
solution kill {leader}
```

It's {leader} now.
";

#[derive(Debug, PartialEq)]
struct Meaning {
    /// What the reader is told, and when.
    transcript: String,
    /// The inputs, and the state and the names of the nodes, after each step.
    ends: Vec<String>,
    captions: Vec<Block>,
}

fn describe(end: &Scenario) -> String {
    let player = player_of(end);
    format!("{:?} {} {:?}", end.inputs, player.world().digest(), player.node_titles())
}

fn captions(lesson: &Lesson) -> Vec<Block> {
    let actions = lesson.steps.iter().flat_map(|step| &step.moves).map(|one| &one.what);
    actions
        .filter_map(|what| if let Action::Say(block) = what { Some(block.clone()) } else { None })
        .collect()
}

fn meaning(text: &str) -> Result<Meaning, Finding> {
    let lesson = read_lesson(text).map_err(|mut mistakes| mistakes.remove(0))?;
    let mut playthrough = Playthrough::new(lesson.clone())?;
    while !playthrough.advance()? {}
    let player = netsplit_lessons::player(&lesson).expect("it has just been played");
    let ends = playthrough.ends().runs().map(|end| describe(&end)).collect();
    Ok(Meaning { captions: captions(&lesson), transcript: transcript::print(lesson, player), ends })
}

/// The page must not lose anything either when it edits the text.
fn assert_means(text: &str, wanted: &Meaning) {
    assert_eq!(meaning(text).as_ref(), Ok(wanted), "{text}");
    let edited = Example::read(text).expect("it has just been played").text();
    assert_eq!(meaning(&edited).as_ref(), Ok(wanted), "{text}\nbecame\n{edited}");
}

fn changed(text: &str, old: &str, new: &str) -> String {
    assert!(text.contains(old), "{old}");
    text.replace(old, new)
}

#[test]
fn slips_of_the_hand_change_nothing() {
    let wanted = meaning(CRASH).unwrap();
    assert_eq!((wanted.ends.len(), wanted.captions.len()), (3, 3));
    for (old, new) in [
        ("---\nlab", "\n---\nlab"),
        ("---\nlab", "\u{feff}--- \nLab"),
        ("lab: raft", "lab : \"Raft\""),
        ("seed: 7", "seed: 7\nseed: '7'"),
        ("servers=3 rate=0", "“servers = 3, rate= 0”"),
        ("```netsplit", "```Netsplit"),
        ("```netsplit", "``` {netsplit}"),
        ("```", "~~~~"),
        ("\n\n---", "\n---"),
        ("\n", "\r"),
        ("\n", "\n    "),
        ("# The leader's crash", "#The leader's crash"),
        ("# The leader's crash", "The leader's crash\n======"),
        ("The network", "\tThe network"),
        ("name=\"New York\"", "name=“New York”"),
        ("name=Oslo", "name='Oslo'"),
        ("do kill n1", "do\tkill\tn1"),
        ("do kill n1", "Do Kill „New York“"),
        ("do kill n1", "do kill {Leader}"),
        ("key=x value=1", "Key=x, value = 1"),
        ("n2 | n3", "Oslo|n3"),
        ("100 ms", "100MS"),
        ("0.5 s", "0.5 seconds"),
        ("leader elected", "“Leader Elected”"),
    ] {
        assert_means(&changed(CRASH, old, new), &wanted);
    }
}

#[test]
fn what_cannot_be_meant_is_refused_with_its_line() {
    for (old, new, line, cause) in [
        ("servers=3 rate=0", "servers=3\nsettings: rate=0", 4, "`settings` is given twice"),
        ("servers=3", "servers=3 Servers=5", 3, "`Servers` is given twice"),
        ("given n2", "given n1", 11, "`n1 name` is given twice"),
        ("value=1", "value=1 value=2", 19, "`value` is given twice"),
        ("\n\n---", "\n\n—", 17, "`—` isn't `---`"),
        ("\n\n---", "\n--", 16, "`--` isn't `---`"),
        ("---\nlab", "–-\nlab", 1, "isn't `---`"),
        ("```netsplit\ndo cut", "```\ndo cut", 27, "won't run"),
        ("```netsplit\ndo cut", "```netslpit\ndo cut", 27, "won't run"),
        ("```netsplit\ndo cut", "´´´netsplit\ndo cut", 27, "won't run"),
        (
            "```netsplit\ndo cut n2 | n3\nwait 300 ms\n```",
            "do cut n2 | n3\nwait 300 ms",
            27,
            "won't run here",
        ),
        ("wait 300 ms\n```", "```\nwait 300 ms", 30, "won't run here"),
        ("100 ms\n```", "100 ms", 9, "never ends"),
        ("now.\n\n---", "now. ---", 15, "a line of its own"),
        ("seed: 7\n---", "---\nseed: 7", 5, "belongs in the front matter"),
        ("name=Oslo", "name=“Oslo", 11, "write `given n2"),
        ("write to=", "write too=", 19, "no argument called `too`"),
        ("cut n2 | n3", "slow form=n2 min=1 max=2", 28, "no argument called `form`"),
        ("cut n2 | n3", "hold n2", 28, "nothing after"),
    ] {
        let mistake = meaning(&changed(CRASH, old, new)).expect_err(new);
        assert!(mistake.place.line == line && mistake.why.contains(cause), "{new}: {mistake:?}");
    }
}

#[test]
fn an_exact_name_wins_over_our_words() {
    let start = "---\nlab: raft\n---\n```netsplit\ngiven n1 role=leader term=1\ngiven n2 name=Leader\ngiven c1 name=Kill\n";
    let input = |line: &str| run_of(&format!("{start}do {line}\n```")).unwrap().inputs.remove(0).input;
    assert_eq!(input("kill {leader}"), Input::Crash(NodeId(0)));
    assert_eq!(input("kill {Leader}"), Input::Crash(NodeId(1)));
    assert!(matches!(input("Kill write key=x value=1"), Input::Command { node: NodeId(5), .. }));
}

#[test]
fn captions_code_and_long_underlines_are_untouched() {
    let body = "wait 100 ms\n\n“A”  b = c\n\n```\ndo forever:\n  ---\n```\n\nNext\n----\nText.";
    let lesson = read_lesson(&format!("---\nlab: raft\n---\n# T\n\n{body}")).unwrap();
    let paragraph = |text: &str| Block::Paragraph(vec![Inline::Text(text.to_owned())]);
    let code = Block::Code("do forever:\n  ---".to_owned());
    assert_eq!(
        captions(&lesson),
        [paragraph("wait 100 ms"), paragraph("“A”  b = c"), code, paragraph("Text.")]
    );
    assert_eq!(lesson.steps[1].heading.as_deref(), Some("Next"));
}

#[test]
fn what_the_page_writes_is_not_taken_for_a_slip() {
    let mut example = Example::read(CRASH).unwrap();
    example.steps[1].set_content(Content::caption("—"));
    assert_eq!(Example::read(&example.text()).unwrap().steps[1].label(), "—");
    for value in ["“a”", "'a'", "a,"] {
        let line = format!("c1 write value={} key=x", netsplit_sim::quote_argument(value));
        let run = run_of(&format!("---\nlab: raft\nseed: 1\n---\n# T\n```netsplit\ndo {line}\n```")).unwrap();
        assert!(
            matches!(&run.inputs[0].input, Input::Command { command, .. } if command.arg("value") == Some(value))
        );
    }
}

#[test]
fn an_embedded_task_with_an_unknown_goal_gets_the_error_of_check() {
    let text = changed(TOUR, "status blocked within 300 ms", "rebalanced within 3 s");
    let embedded = InlineExample::read(&text, "#/raft").unwrap();
    let refusal = netsplit_lessons::player(&embedded.lesson).err().expect("no run can reach that goal");
    let found = netsplit_lessons::check::findings(&text, netsplit_draw::stage::static_figure::texts);
    assert!(refusal.to_string().contains("no milestone or sentence `rebalanced`"));
    assert!(found.contains(&Finding::error(refusal.place, refusal.to_string())), "{found:?}");
}

#[test]
fn a_given_leader_keeps_the_first_entry_for_a_write_with_noop_off() {
    let text = include_str!("../cases/files/given-leader.md");
    let story = |text: &str| {
        let player = player_of(&run_of(text).unwrap());
        netsplit_engine::scenario::transcript::print(player.lab(), player.trace(), player.world())
    };
    let [now, upgraded] =
        [text.to_owned(), changed(text, "clients=1", "clients=1 noop=off")].map(|it| story(&it));
    assert!(now.contains("appends x←1 at index 2"), "{now}");
    assert!(upgraded.contains("appends x←1 at index 1"), "{upgraded}");
}

/// Types an example again, with a random choice wherever people differ.
struct Typist(RandomStream);

impl Typist {
    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.0.random_in_range(0, choices.len() as u64 - 1) as usize]
    }

    fn space(&mut self) -> &'static str {
        self.pick(&[" ", " ", "  ", "\t", "\u{a0}", "\u{202f}", "\u{3000}", " \u{200b}"])
    }

    fn maybe_space(&mut self) -> &'static str {
        if self.pick(&[true, false]) { self.space() } else { "" }
    }

    fn capitals(&mut self, word: &str) -> String {
        let length = self.pick(&[0, 1, word.len()]).min(word.len());
        word[..length].to_uppercase() + &word[length..]
    }

    fn quoted(&mut self, text: &str) -> String {
        let (open, close) =
            self.pick(&[('"', '"'), ('“', '”'), ('„', '“'), ('\'', '\''), ('‘', '’'), ('«', '»')]);
        format!("{open}{text}{close}")
    }

    /// Only names and values have to keep their capitals.
    fn word(&mut self, word: &str) -> String {
        if let Some((key, value)) = word.split_once('=') {
            let value = match value {
                "leader" | "off" => self.capitals(value),
                _ => value.to_owned(),
            };
            let is_quoted = value.starts_with('"') || self.pick(&[true, false]);
            let value =
                if is_quoted { self.quoted(&value.trim_matches('"').replace('_', " ")) } else { value };
            return [&self.capitals(key), self.maybe_space(), "=", self.maybe_space(), &value].concat();
        }
        let is_name = word.contains(|letter: char| letter.is_ascii_digit())
            || word.contains(['{', '}'])
            || word == "old";
        if is_name { word.to_owned() } else { self.capitals(word) }
    }

    fn words(&mut self, text: &str) -> String {
        let text = text.replace("New York", "New_York").replace("Le Mans", "Le_Mans");
        text.split(' ').map(|word| self.word(word) + self.space()).collect()
    }

    fn directive(&mut self, line: &str) -> String {
        if let Some(text) = line.strip_prefix("- [x]") {
            return self.pick(&["- [X]", "-[x]", "* [ x ]"]).to_owned() + text;
        }
        let ends =
            ["ask ", "task ", "otherwise ", "call "].map(|word| line.find(word).map(|at| at + word.len()));
        match ends.into_iter().flatten().next() {
            _ if line.starts_with('-') => line.to_owned(),
            Some(end) => self.words(line[..end].trim_end()) + &line[end..],
            None => self.words(line),
        }
    }

    fn field(&mut self, name: &str, value: &str) -> String {
        let value = match name {
            "settings" => self.words(value),
            _ if self.pick(&[true, false]) => self.quoted(value),
            _ => self.capitals(value),
        };
        [&self.capitals(name), self.maybe_space(), ":", self.maybe_space(), &value].concat()
    }

    fn retype(&mut self, text: &str) -> String {
        let line_end = self.pick(&["\n", "\r\n", "\r"]);
        let margin = self.pick(&["", "", "  ", "    ", "\t"]);
        let fence = self.pick(&["```", "~~~", "````"]);
        let mut typed = self.pick(&["", "\u{feff}"]).to_owned();
        let mut is_in_block = false;
        for line in text.lines().filter(|line| !line.is_empty()) {
            for _ in 0..self.pick(&[0, 0, 1, 2]) {
                typed.extend([self.maybe_space(), line_end]);
            }
            let line = if let Some(info) = line.strip_prefix("```") {
                is_in_block = !is_in_block;
                [self.maybe_space(), fence, self.maybe_space(), &self.capitals(info)].concat()
            } else if is_in_block {
                self.maybe_space().to_owned() + &self.directive(line)
            } else if let Some((name, value)) = line.split_once(": ") {
                self.field(name, value)
            } else if line.starts_with('#') {
                line.replacen(' ', self.space(), 1)
            } else {
                line.to_owned()
            };
            typed.extend([margin, &line, self.maybe_space(), line_end]);
        }
        typed
    }
}

#[test]
fn an_example_means_the_same_in_any_spelling() {
    for text in [CRASH, TOUR] {
        let wanted = meaning(text).unwrap();
        for seed in first_seed()..first_seed() + effort(25, 1_000) {
            assert_means(&Typist(RandomStream::new(seed, NodeId(0))).retype(text), &wanted);
        }
    }
}
