//! Applies the same edits to our replicated note and to [automerge](https://automerge.org), an established
//! CRDT library. After every edit, both must show exactly the same content on each device.
//!
//! Both identify operations by a Lamport clock and a device, so they even agree on the order of words typed
//! concurrently at the same position.

use automerge::transaction::Transactable;
use automerge::{ActorId, AutoCommit, ObjId, ObjType, ROOT, ReadDoc, ScalarValue, Value};
use netsplit_replication::crdt::parameters::ReplicationMethod;
use netsplit_replication::crdt::{Config, Note, Replica};
use netsplit_sim::{CommandCall, Input, MS, Micros, NetworkConfig, NodeId, When, World};
use proptest::prelude::*;

const DEVICES: usize = 3;
/// How long the network runs undisturbed so that every change reaches every device, in µs.
const CALM: Micros = 500 * MS;
const THINGS: [&str; 3] = ["cups", "juice", "tea"];

/// An edit made on a device. Positions are reduced modulo the current length of the text.
#[derive(Clone, Debug)]
enum UserAction {
    Type(usize, String),
    Delete(usize, usize),
    Guests(i64),
    Title(u32),
    Add(usize),
    Remove(usize),
}

fn action() -> impl Strategy<Value = UserAction> {
    prop_oneof![
        6 => (0_usize..40, "[a-z ]{1,4}").prop_map(|(at, text)| UserAction::Type(at, text)),
        3 => (0_usize..40, 1_usize..5).prop_map(|(at, letters)| UserAction::Delete(at, letters)),
        1 => (-3_i64..4).prop_filter("a change", |by| *by != 0).prop_map(UserAction::Guests),
        1 => (0_u32..1_000_000).prop_map(UserAction::Title),
        1 => (0..THINGS.len()).prop_map(UserAction::Add),
        1 => (0..THINGS.len()).prop_map(UserAction::Remove),
    ]
}

/// A note in automerge.
struct Theirs {
    document: AutoCommit,
    text: ObjId,
    list: ObjId,
    /// The last value put in the list. Each put uses a fresh value, because repeating a value wouldn't count
    /// as a change.
    put: u64,
}

impl Theirs {
    /// Creates one identical replica per device.
    fn all() -> Vec<Theirs> {
        let mut first = AutoCommit::new().with_actor(ActorId::from([255]));
        let text = first.put_object(ROOT, "text", ObjType::Text).expect("a new document");
        let list = first.put_object(ROOT, "list", ObjType::Map).expect("a new document");
        first.put(ROOT, "guests", ScalarValue::counter(0)).expect("a new document");
        let copy = |device: usize| Theirs {
            document: first.fork().with_actor(ActorId::from([device as u8])),
            text: text.clone(),
            list: list.clone(),
            put: device as u64,
        };
        (0..DEVICES).map(copy).collect()
    }

    fn length(&self) -> usize {
        self.document.length(&self.text)
    }

    fn change(&mut self, action: &UserAction) -> Result<(), automerge::AutomergeError> {
        let length = self.length();
        let guests = self.shown().1;
        let document = &mut self.document;
        match action {
            UserAction::Type(at, text) => document.splice_text(&self.text, at % (length + 1), 0, text),
            UserAction::Delete(at, letters) => {
                let at = at % (length + 1);
                document.splice_text(&self.text, at, (*letters).min(length - at) as isize, "")
            }
            // Our app refuses to reduce a device's guest count below zero.
            UserAction::Guests(by) if *by < 0 && guests + by < 0 => Ok(()),
            UserAction::Guests(by) => document.increment(ROOT, "guests", *by),
            UserAction::Title(title) => document.put(ROOT, "title", title.to_string()),
            UserAction::Add(thing) => {
                self.put += DEVICES as u64;
                document.put(&self.list, THINGS[*thing], self.put)
            }
            UserAction::Remove(thing) => document.delete(&self.list, THINGS[*thing]),
        }?;
        self.document.commit();
        Ok(())
    }

    /// Returns the text, the guest count, the title and the list.
    fn shown(&self) -> (String, i64, Option<String>, Vec<String>) {
        let document = &self.document;
        let text = document.text(&self.text).expect("it has a text");
        let guests = document.get(ROOT, "guests").ok().flatten().and_then(|(value, _)| value.as_i64());
        let title = document.get(ROOT, "title").ok().flatten().map(|(value, _)| match value {
            Value::Scalar(value) => value.as_str().unwrap_or_default().to_owned(),
            Value::Object(_) => String::new(),
        });
        (text, guests.unwrap_or_default(), title, document.keys(&self.list).collect())
    }
}

/// Returns the text, the guest count, the title and the list of our own note.
fn shown(note: &Note) -> (String, i64, Option<String>, Vec<String>) {
    let list = note.list.elements().map(str::to_owned).collect();
    (note.text.read(), note.guests.value(), note.title.value().map(str::to_owned), list)
}

/// Converts an action into a command for our implementation.
fn command(action: &UserAction, length: usize) -> CommandCall {
    let at = |at: usize| (at % (length + 1)).to_string();
    match action {
        UserAction::Type(place, text) => CommandCall::new("insert", &[("at", &at(*place)), ("text", text)]),
        UserAction::Delete(place, letters) => {
            CommandCall::new("delete", &[("at", &at(*place)), ("letters", &letters.to_string())])
        }
        UserAction::Guests(by) => CommandCall::new("guests", &[("guests", &by.to_string())]),
        UserAction::Title(title) => CommandCall::new("title", &[("title", &title.to_string())]),
        UserAction::Add(thing) => CommandCall::new("add", &[("thing", THINGS[*thing])]),
        UserAction::Remove(thing) => CommandCall::new("remove", &[("thing", THINGS[*thing])]),
    }
}

/// Advances the simulation by `time`.
fn pass(ours: &mut World<Replica>, time: Micros) {
    let at = ours.when().at + time;
    ours.run(When::after_all_events_at(at), None);
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 48, failure_persistence: None, ..ProptestConfig::default() })]

    /// In each round, either one device or all devices are disconnected while editing continues, and then the
    /// network heals. Half of the runs use state-based replication.
    #[test]
    fn our_crdts_match_automerge_after_random_edits_and_partitions(whole in any::<bool>(), rounds in prop::collection::vec((0..=DEVICES, prop::collection::vec((0..DEVICES, action()), 1..8)), 1..12)) {
        let config = Config { rate: 0, sends: if whole { ReplicationMethod::State } else { ReplicationMethod::Operations }, catch_up: 50 * MS, ..Config::default() };
        let mut ours: World<Replica> = World::new(config, NetworkConfig::default(), 1);
        pass(&mut ours, 0);
        let mut theirs = Theirs::all();
        for (away, actions) in rounds {
            let sides = |alone: usize| (0..DEVICES).partition::<Vec<usize>, _>(|device| *device == alone);
            let (alone, others) = sides(away);
            let set = |side: &[usize]| side.iter().map(|device| NodeId::from(*device)).collect();
            let apart = if alone.is_empty() {
                (0..DEVICES).map(|device| set(&[device])).collect()
            } else {
                vec![set(&alone), set(&others)]
            };
            ours.apply_input(&Input::Cut { sides: apart, one_way: false }, None).expect("a cut");
            for (device, action) in actions {
                let command = command(&action, theirs[device].length());
                ours.apply_input(&Input::Command { node: NodeId::from(device), command }, None).expect("a change");
                theirs[device].change(&action).expect("a change");
                prop_assert_eq!(shown(&ours.nodes()[device].disk.note), theirs[device].shown(), "{:?} on {}", action, device);
                if !alone.is_empty() {
                    // The connected devices receive each change before the next edit.
                    pass(&mut ours, CALM);
                    exchange(&mut theirs, &others);
                }
            }
            ours.apply_input(&Input::HealAll, None).expect("it heals");
            pass(&mut ours, CALM);
            exchange(&mut theirs, &[0, 1, 2]);
            for (slot, theirs) in ours.nodes().iter().zip(&theirs) {
                prop_assert_eq!(shown(&slot.disk.note), theirs.shown());
            }
        }
    }
}

/// Merges the documents of the devices in `who`, so that each has all their changes.
fn exchange(all: &mut [Theirs], who: &[usize]) {
    let mut whole = all[who[0]].document.fork();
    for device in &who[1..] {
        whole.merge(&mut all[*device].document).expect("changes that fit");
    }
    for device in who {
        all[*device].document.merge(&mut whole).expect("changes that fit");
    }
}
