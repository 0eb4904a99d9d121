//! Plays a student against a model of Moodle's marking. An answer must earn full marks if and only if the key
//! accepts it, however the student types it. The model follows the importer of Moodle's question type
//! `multianswer` and the grading of `multichoice`.

use super::transcript::near_misses;
use netsplit_practice::draw::moodle;
use netsplit_practice::plan::{Item, Plan};
use netsplit_practice::{Answer, Exam, Form, Level, Part, kinds};
use netsplit_test_support::effort::effort;

/// A cloze field: its type, and its answers with whether each is right.
struct Field {
    kind: String,
    answers: Vec<(bool, String)>,
    /// For each answer, the percentage that the file gives it explicitly, if any.
    percentages: Vec<Option<f64>>,
}

/// Returns whether the text after an opening brace is a cloze field.
fn is_field(text: &str) -> bool {
    text.split_once(':').is_some_and(|(weight, _)| weight.parse::<u32>().is_ok())
}

fn decoded(html: &str) -> String {
    let entities = [("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&#39;", "'"), ("&amp;", "&")];
    entities.into_iter().fold(html.to_owned(), |text, (entity, plain)| text.replace(entity, plain))
}

impl Field {
    fn parse(text: &str) -> Field {
        let [_, kind, rest] = text.splitn(3, ':').collect::<Vec<_>>()[..] else { panic!("{text}") };
        let mut answers = vec![String::new()];
        let mut characters = rest.chars();
        loop {
            match characters.next().expect("the field is closed") {
                '}' => break,
                '~' => answers.push(String::new()),
                '#' => panic!("Moodle would treat the rest as feedback: {text}"),
                '\\' => answers.last_mut().unwrap().extend(characters.next()),
                other => answers.last_mut().unwrap().push(other),
            }
        }
        let take_percentage = |text: &mut String| {
            let (number, rest) = text.strip_prefix('%')?.split_once('%')?;
            let number: f64 = number.parse().unwrap();
            assert!(kind == "MULTIRESPONSE" && number < 0.0, "the model knows only penalties for ticks");
            *text = rest.to_owned();
            Some(number)
        };
        let percentages = answers.iter_mut().map(take_percentage).collect();
        let answer = |text: &String| (text.starts_with('='), decoded(text.strip_prefix('=').unwrap_or(text)));
        Field { kind: kind.to_owned(), answers: answers.iter().map(answer).collect(), percentages }
    }

    fn pick(&self, entry: &str) -> bool {
        let found: Vec<_> = self.answers.iter().filter(|(_, text)| text == entry).collect();
        assert_eq!(found.len(), 1, "the list must offer {entry:?} once: {:?}", self.answers);
        found[0].0
    }

    /// Returns the percentage that these ticks earn. The right boxes share 100%. A wrong box costs one share,
    /// unless some box has an explicit percentage. The sum is kept between 0% and 100%.
    fn credit(&self, entries: &[String]) -> u32 {
        let share = 100.0 / self.answers.iter().filter(|(is_right, _)| *is_right).count() as f64;
        let default = if self.percentages.iter().any(Option::is_some) { 0.0 } else { -share };
        let worth = |entry: &String| {
            let place = self.answers.iter().position(|(_, text)| text == entry).unwrap();
            if self.pick(entry) { share } else { self.percentages[place].unwrap_or(default) }
        };
        entries.iter().map(worth).sum::<f64>().clamp(0.0, 100.0).round() as u32
    }

    fn tick(&self, entries: &[String]) -> bool {
        self.credit(entries) == 100
    }

    fn enter(&self, number: u32) -> bool {
        self.answers.contains(&(true, format!("{number}:0")))
    }

    /// The first pattern that matches decides. Case and surrounding spaces are ignored.
    fn type_in(&self, text: &str) -> bool {
        let text = text.trim().to_lowercase();
        self.answers
            .iter()
            .find(|(_, pattern)| matches(&pattern.to_lowercase(), &text))
            .is_some_and(|it| it.0)
    }
}

fn matches(pattern: &str, text: &str) -> bool {
    let Some((head, tail)) = pattern.split_once('*') else { return pattern == text };
    let (middle, last) = tail.rsplit_once('*').unwrap_or(("", tail));
    let between = text.strip_prefix(head).and_then(|rest| rest.strip_suffix(last));
    between
        .and_then(|rest| middle.split('*').try_fold(rest, |rest, word| Some(rest.split_once(word)?.1)))
        .is_some()
}

/// A part as Moodle shows it.
struct Shown {
    fields: Vec<Field>,
    /// The number that the page prints before each option, if the options are numbered.
    numbers: Option<Vec<String>>,
    /// Whether the question asks for the smallest of its solutions.
    wants_smallest: bool,
}

impl Shown {
    fn parse(html: &str) -> Shown {
        let number = |item: &str| Some(item.strip_prefix('(')?.split_once(')')?.0.to_owned());
        let numbers: Option<Vec<_>> = html.split("<li>").skip(1).map(number).collect();
        let fields = html.split('{').skip(1).filter(|text| is_field(text)).map(Field::parse).collect();
        Shown {
            fields,
            numbers: numbers.filter(|numbers| !numbers.is_empty()),
            wants_smallest: html.contains("the smallest first number"),
        }
    }

    /// Returns whether the answer earns full marks, for each way of entering it.
    fn enter(&self, form: &Form, answer: &Answer) -> Vec<(String, bool)> {
        let field = &self.fields[0];
        let options = form.options();
        let each = || self.fields.iter().zip(answer);
        let is_right = match field.kind.as_str() {
            "SHORTANSWER" => {
                return self
                    .ways_to_type(form, answer)
                    .into_iter()
                    .map(|text| (text.clone(), field.type_in(&text)))
                    .collect();
            }
            "NUMERICAL" => each().all(|(field, number)| field.enter(*number)),
            "MULTIRESPONSE" if answer.is_empty() => field.tick(&[form.describe(answer)]),
            "MULTIRESPONSE" => field.tick(&chosen(&options, answer)),
            _ if self.fields.len() > 1 => each().all(|(field, item)| field.pick(&options[*item as usize])),
            _ if answer.is_empty() => field.pick(&form.describe(answer)),
            _ => field.pick(&chosen(self.numbers.as_ref().unwrap_or(&options), answer).join(", ")),
        };
        vec![(form.describe(answer), is_right)]
    }

    fn ways_to_type(&self, form: &Form, answer: &Answer) -> Vec<String> {
        if answer.is_empty() {
            return vec![" 0 ".to_owned()];
        }
        let spellings = [Some(form.options()), self.numbers.clone()];
        let mut lists: Vec<Vec<String>> = spellings.iter().flatten().map(|it| chosen(it, answer)).collect();
        if matches!(form, Form::Many(_) | Form::Arrows(_)) {
            lists.extend(lists.clone().into_iter().map(|list| list.into_iter().rev().collect()));
        }
        let mut ways = vec![form.describe(answer)];
        for list in lists {
            let uneven =
                list.iter().zip([",", " , ", "  "].iter().cycle()).map(|(item, gap)| item.clone() + gap);
            ways.extend([list.join(",").to_uppercase(), list.join(" → ").to_lowercase(), uneven.collect()]);
            ways.push(format!(" ({}). ", list.join("; ")));
        }
        ways
    }
}

fn chosen(names: &[String], answer: &Answer) -> Vec<String> {
    answer.iter().map(|index| names[*index as usize].clone()).collect()
}

/// Tries every right answer, the near misses, and up to `others` other answers.
fn check(part: &Part, level: Level, shown: &Shown, others: u64) {
    let Part { form, accepted, question, .. } = part;
    let step = (form.answer_count().min(5_000) / others).max(1) as usize;
    let answers =
        accepted.iter().cloned().chain(near_misses(part)).chain(form.answers().take(5_000).step_by(step));
    for answer in answers.filter(|answer| level.allows_none() || !answer.is_empty()) {
        let is_wanted = accepted.contains(&answer)
            && (!shown.wants_smallest || accepted.iter().all(|other| answer <= *other));
        for (way, is_right) in shown.enter(form, &answer) {
            assert_eq!(is_right, is_wanted, "{way:?} for {question} {form:?} {accepted:?}");
        }
    }
    if let Form::Numbers { labels, .. } = form {
        let kinds: Vec<&str> = shown.fields.iter().map(|field| field.kind.as_str()).collect();
        assert_eq!(kinds, vec!["NUMERICAL"; labels.len()], "{question}");
        assert!(
            shown.enter(form, part.model_answer())[0].1,
            "the feedback explains another answer: {question}"
        );
    }
    if shown.fields[0].kind == "SHORTANSWER" {
        let everything = |names: Vec<String>| (names.join(", ") + ", ").repeat(12);
        let digits = (0..30).map(|number| number.to_string()).collect();
        for text in [String::new(), "*".to_owned(), everything(digits), everything(form.options())] {
            let is_full_set =
                matches!(form, Form::Many(all) if accepted.iter().any(|it| it.len() == all.len()));
            assert!(is_full_set || !shown.fields[0].type_in(&text), "{text:?} for {question}");
        }
    }
}

/// Ticks every box, with and without the box for none of them, in Moodle and in Netsplit's own marking.
fn check_ticking_everything(part: &Part, field: &Field) {
    let Part { form, accepted, question, .. } = part;
    let everything: Answer = (0..form.options().len() as u32).collect();
    let is_right = accepted.contains(&everything);
    assert_eq!(part.mark(&everything).unwrap().is_right, is_right, "{question}");
    if field.kind == "MULTIRESPONSE" {
        let boxes: Vec<String> = field.answers.iter().map(|(_, text)| text.clone()).collect();
        assert_eq!(field.credit(&boxes), 0, "{question}");
        assert_eq!(field.credit(&form.options()), if is_right { 100 } else { 0 }, "{question}");
    }
}

#[test]
fn the_model_gives_the_credit_that_moodle_gives_for_ticks_without_penalties() {
    let boxes = ["a", "b", "c", "d", "e"].map(String::from);
    assert_eq!(Field::parse("1:MULTIRESPONSE:=a~=b~=c~=d~e}").credit(&boxes), 75);
}

/// Returns the parts of each variant of an exam with one exercise.
fn shown_parts(exam: &Exam) -> Vec<Vec<Shown>> {
    let xml = moodle(exam, "");
    let document = roxmltree::Document::parse(&xml).unwrap();
    let parts = |body: roxmltree::Node| {
        let mut text = body.first_element_child().unwrap().text().unwrap();
        let mut parts = Vec::new();
        for index in (0..exam.variants[0][0].points.len()).rev() {
            let (before, part) =
                text.rsplit_once(&format!("<p>({}) ", char::from(b'a' + index as u8))).unwrap();
            parts.insert(0, Shown::parse(part));
            text = before;
        }
        parts
    };
    document.descendants().filter(|node| node.has_tag_name("questiontext")).map(parts).collect()
}

fn exam_of(item: Item, variants: u32) -> Exam {
    Exam::of(&Plan { items: vec![item], variants, seed: 1, ..Plan::default() }).unwrap()
}

#[test]
#[ignore = "slow: `cargo xtask test --extras` runs it"]
fn moodle_gives_full_marks_to_exactly_the_right_answers_of_every_kind() {
    for (kind, level) in kinds::ALL.iter().flat_map(|kind| Level::ALL.map(|level| (*kind, level))) {
        let exam = exam_of(Item { kind, level, points: None }, effort(4, 12));
        for (problems, shown) in exam.variants.iter().zip(shown_parts(&exam)) {
            for (part, shown) in problems[0].exercise.parts.iter().zip(&shown) {
                check(part, level, shown, effort(40, 200));
                if matches!(part.form, Form::Many(_) | Form::Arrows(_)) {
                    check_ticking_everything(part, &shown.fields[0]);
                }
            }
        }
    }
}

/// Exports a part with the given form and key, which need not come from any kind.
fn made_up(form: Form, accepted: &[&[u32]]) -> Shown {
    let mut exam = exam_of(Item { kind: kinds::ALL[0], level: Level::Apply, points: None }, 1);
    let part = &mut exam.variants[0][0].exercise.parts[0];
    part.form = form;
    part.accepted = accepted.iter().map(|answer| answer.to_vec()).collect();
    let shown = shown_parts(&exam).remove(0).remove(0);
    assert_eq!(shown.fields[0].kind, "SHORTANSWER");
    check(&exam.variants[0][0].exercise.parts[0], Level::Apply, &shown, 1_000);
    shown
}

#[test]
fn text_fields_cope_with_long_lists_and_nested_sets() {
    let names = |count: u32| (1..=count).map(|number| format!("n{number}")).collect::<Vec<_>>();
    let nested = made_up(Form::Many(names(9)), &[&[0], &[0, 1, 4], &[1, 8], &[]]);
    assert!(nested.fields[0].type_in("5 1,2") && !nested.fields[0].type_in("1,2"));
    let order = made_up(Form::Order(names(6)), &[&[5, 4, 3, 2, 1, 0], &[1, 0, 2, 3, 4, 5]]);
    assert!(order.fields[0].type_in("2,1, 3 4,5,6") && !order.fields[0].type_in("2,1,3,4,5"));
    let long = (1..=12).map(|number| format!("event {number:02}")).collect();
    made_up(Form::Many(long), &[&[0, 11], &[1, 9, 10]]);
}

#[test]
fn each_number_has_its_own_field_even_if_several_combinations_are_right() {
    for kind in ["merges", "high-watermark"] {
        let exam = Exam::of(&Plan::parse(&format!("kinds={kind}:3&variants=3"), 42).unwrap()).unwrap();
        for (problems, shown) in exam.variants.iter().zip(shown_parts(&exam)) {
            assert!(shown.iter().any(|part| part.wants_smallest), "{kind}");
            for (part, shown) in problems[0].exercise.parts.iter().zip(&shown) {
                check(part, Level::Construct, shown, 1_000);
            }
        }
    }
}
