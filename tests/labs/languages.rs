//! Checks that the language never affects a simulation, and that translated scenes contain no English.

use netsplit_catalogue::languages;
use netsplit_engine::lab::Lab;
use netsplit_engine::scenario::transcript;
use netsplit_kit::lab::Scene;
use netsplit_sim::{Frame, InspectorField};
use netsplit_test_support::runs::{self, Played};

/// Common English words that shouldn't appear in translated text.
const ENGLISH: &[&str] = &[
    "the", "of", "and", "is", "are", "not", "with", "from", "this", "that", "has", "to", "for", "event",
    "events", "lost", "holds", "boots",
];

/// Terms and property names that other languages leave untranslated.
const TERMS: &[&str] =
    &["Proof of Work", "Proof of Stake", "Tit-for-Tat", "Every Peer Gets the File", "Expand and Contract"];

/// The final state of a scene: its digest, story, transcript and frame.
struct End {
    digest: u64,
    run_hash: u32,
    ids: Vec<&'static str>,
    told: Vec<String>,
    transcript: String,
    frame: Frame,
}

fn play(lab: &'static Lab, scene: &'static Scene) -> End {
    let Played { world, trace, .. } = runs::play(lab, scene);
    let names = world.node_names();
    End {
        digest: world.digest(),
        run_hash: world.run_hash(),
        ids: trace.story.iter().map(|told| told.line.id).collect(),
        // Skip lines about external inputs, which the transcript reports separately.
        told: trace
            .story
            .iter()
            .filter(|told| told.event.is_some())
            .map(|told| told.line.plain_text(names))
            .collect(),
        transcript: transcript::print(lab, &trace, &*world),
        frame: world.frame(),
    }
}

/// Returns all user-visible text on the nodes in `frame`.
fn words(frame: &Frame) -> Vec<String> {
    let node = |view: &netsplit_sim::NodeView| {
        view.fields.iter().map(|InspectorField { value, .. }| value.display_text(&[])).collect::<Vec<_>>()
    };
    frame.nodes.iter().flat_map(|slot| node(&slot.view)).collect()
}

/// Returns a transcript's lines except for the headings, which use the untranslated input syntax.
fn lines(transcript: &str) -> impl Iterator<Item = String> {
    let next = transcript.lines().skip(1).chain([""]);
    transcript.lines().zip(next).filter(|(_, next)| *next != "----").map(|(line, _)| line.to_owned())
}

/// Returns whether `text` contains English words. Quoted text is ignored, because it is user data.
fn is_english(text: &str) -> bool {
    let ours: String = text.split('“').map(|piece| piece.rsplit('”').next().unwrap_or_default()).collect();
    let ours = TERMS.iter().fold(ours, |text, term| text.replace(term, ""));
    // The key of a pair such as `(the, 1)` is data too.
    let ours = ENGLISH.iter().fold(ours, |text, word| text.replace(&format!("({word}, "), ""));
    ours.split(|letter: char| !letter.is_alphanumeric()).any(|word| ENGLISH.contains(&word))
}

/// Returns whether a scene's transcript contains every story line, in order.
fn tells_all(End { transcript, told, .. }: &End) -> bool {
    told.iter().try_fold(transcript.as_str(), |rest, line| Some(rest.split_once(line)?.1)).is_some()
}

pub fn every_scene_runs_the_same_in_every_language_with_no_common_english_words(lab: &'static Lab) {
    let english: Vec<End> = lab.about.scenes.iter().map(|scene| play(lab, scene)).collect();
    for (code, _) in languages::names().skip(1) {
        languages::switch_to_bundled(code);
        let mut complaints = Vec::new();
        for (scene, wanted) in lab.about.scenes.iter().zip(&english) {
            let name = format!("{code}: {} {}", lab.about.id, scene.id);
            let played = play(lab, scene);
            assert!(tells_all(&played) && tells_all(wanted), "{name}");
            assert_eq!((played.digest, played.run_hash), (wanted.digest, wanted.run_hash), "{name}");
            assert_eq!(played.ids, wanted.ids, "{name}");
            let wrong = |text: &String| text.contains('{') || is_english(text);
            let said = played.told.iter().cloned().chain(words(&played.frame)).filter(wrong);
            let printed = lines(&played.transcript).filter(|line| is_english(line));
            complaints.extend(said.chain(printed).map(|text| format!("{name}: {text:?}")));
        }
        complaints.sort();
        complaints.dedup();
        assert!(complaints.is_empty(), "\n{}\n", complaints.join("\n"));
    }
}
