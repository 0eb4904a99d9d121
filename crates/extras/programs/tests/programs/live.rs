//! A program's lab in free play: its work, properties and status, and what *Why?* answers.

use super::fakes::{central, gossip, isolated, kind, mute, program, send_once, sends_once};
use super::options;
use netsplit_engine::controls::Question;
use netsplit_engine::player::{Player, Setup};
use netsplit_engine::why::explain;
use netsplit_programs::Workload::{Broadcast, Echo, GCounter, Kafka, LinKv, TxnListAppend, TxnRwRegister};
use netsplit_programs::cluster::{Check, Command, Conditions};
use netsplit_programs::lab::{LabId, Module, ModuleHash};
use netsplit_programs::runtime::Program;
use netsplit_programs::{ConsistencyModel, Nemesis, Options, SECOND, Workload};
use netsplit_sim::ServiceState::{self, Blocked, Partial, Unknown, Violated, Working};
use netsplit_sim::{
    CommandCall, DelayDistribution, DelayRule, Input, MS, Micros, NodeId, NodeSet, PropertyStatus,
    RandomStream, Settings,
};
use serde_json::json;

const N2: NodeId = NodeId(2);
const C1: NodeId = NodeId(7);
const NO_RESEND: &str = "Because your program didn't resend a lost message.";
const IN_PROGRAM: &str = "The cause is in your program.";

struct Reader(Player);

fn install(program: Program, options: Options) -> LabId {
    let module = Module::install("fake".to_owned(), ModuleHash::of(b"fake"), program).hash;
    LabId::new(module, options)
}

impl Reader {
    fn opens(program: Program, options: Options) -> Self {
        let lab = install(program, Options { concurrency: 3, ..options }).open().expect("it is installed");
        let mut reader =
            Reader(Player::new(Setup::new(lab, Settings::new(), 1)).expect("there are no settings"));
        reader.0.timeline.start_work();
        reader.waits(2_100 * MS);
        reader
    }

    fn waits(&mut self, time: Micros) -> &mut Self {
        let end = self.0.current_instant().at + time;
        self.0.seek_time(end);
        assert_eq!(self.0.current_instant().at, end);
        self
    }

    fn does(&mut self, input: &Input) -> &mut Self {
        self.0.act(input).expect("the input is valid");
        self
    }

    fn ticks(&self) -> Vec<&'static str> {
        let verdicts = self.0.lab().verdicts(self.0.world()).into_iter();
        verdicts.filter(|it| it.standing == PropertyStatus::Holds).map(|it| it.property.label.id()).collect()
    }

    fn types(&mut self, line: &str) -> bool {
        let command = CommandCall::parse(line, &self.0.world().commands());
        command.is_ok_and(|command| self.0.act(&Input::Command { node: C1, command }).is_ok())
    }

    #[track_caller]
    fn sees(&mut self, state: ServiceState, words: &str) -> &mut Self {
        let status = self.0.status();
        assert!(
            status.state == state && format!("{} {}", status.text(), status.instruction).contains(words),
            "{}: {status:?}",
            self.0.lab().about.id
        );
        self
    }

    #[track_caller]
    fn learns(&mut self, cause: &str) -> &mut Self {
        let answer = explain(&self.0, Question::Status).expect("there is a status");
        assert_eq!(answer.headline, cause);
        self
    }
}

fn isolate_n2() -> Input {
    Input::Cut { sides: vec![vec![NodeId(0), NodeId(1)].into(), vec![N2].into()], one_way: false }
}

fn totally_available(workload: Workload) -> Options {
    Options { availability: Some(1.0), ..options(workload) }
}

#[test]
fn the_ongoing_work_tells_right_from_wrong() {
    for workload in Workload::ALL {
        let mut reader = Reader::opens(central(workload), options(workload));
        reader.waits(30 * SECOND).sees(Working, "Every node serves");
        assert_eq!(reader.ticks().len(), 2, "{workload}");
        let wrong = if workload == Echo {
            program(|node, _| node.reply(json!({ "echo": 1 })))
        } else {
            isolated(workload)
        };
        Reader::opens(wrong, options(workload)).waits(30 * SECOND).sees(Violated, "");
    }
}

#[test]
fn a_broadcast_that_never_retries_stays_behind_after_a_partition() {
    let mut reader = Reader::opens(gossip(None), options(Broadcast));
    // This pause does no harm, and must not be blamed.
    reader.does(&Input::Pause(NodeId(0))).does(&Input::Resume(NodeId(0))).waits(SECOND);
    reader.does(&isolate_n2()).sees(Unknown, "n2 can't exchange messages with n0 and n1.");
    reader.sees(Unknown, "Not confirmed yet.");
    reader.waits(SECOND / 2).sees(Partial, "the acknowledged value").learns("Because you split the network.");
    reader.does(&Input::HealAll).sees(Partial, "Not converged yet.");
    reader.waits(19 * SECOND).sees(Partial, "Not converged yet.");
    reader.learns("Because your program hasn't resent a lost message yet.");
    reader.waits(8 * SECOND).sees(Violated, "is missing").learns(NO_RESEND);
    let answer = explain(&reader.0, Question::Status).expect("there is a status");
    assert!(answer.detail.starts_with("The message that carried 4 from n0 to n2 was lost"), "{answer:?}");
    let mut steps = answer.steps.iter();
    for words in
        ["You cut n2 off", "c1 asks n0 to broadcast 4.", "from n0 to n2 is lost: gossip", "is missing"]
    {
        assert!(steps.any(|step| step.text.contains(words)), "{words}: {answer:?}");
    }
}

fn loses_a_value(reader: &mut Reader) -> &mut Reader {
    reader.does(&isolate_n2()).waits(SECOND / 2).does(&Input::HealAll).waits(30 * SECOND).sees(Violated, "")
}

#[test]
fn a_program_is_blamed_only_for_faults_that_its_test_allows() {
    let loss = |value| Input::Set { key: "peer_loss".to_owned(), value };
    for (nemeses, is_allowed) in [(vec![Nemesis::Loss], true), (Vec::new(), false)] {
        let mut reader = Reader::opens(sends_once(), Options { nemeses, ..options(Broadcast) });
        reader.does(&loss(10_000)).waits(SECOND / 2).does(&loss(0)).waits(30 * SECOND).sees(Violated, "");
        let answer = explain(&reader.0, Question::Status).expect("there is a status");
        assert_eq!(answer.headline == NO_RESEND, is_allowed, "{answer:?}");
        assert_eq!(answer.text().contains("program"), is_allowed, "{answer:?}");
    }
}

#[test]
fn a_program_is_not_blamed_while_its_links_are_slow() {
    let delay = DelayDistribution::Uniform { min: 400 * MS, max: 400 * MS };
    let slow = DelayRule { from: vec![N2].into(), to: NodeSet::default(), kind: None, delay };
    let back = DelayRule { from: NodeSet::default(), to: vec![N2].into(), ..slow.clone() };
    let mut reader = Reader::opens(central(Echo), options(Echo));
    reader.does(&Input::Rule(slow)).does(&Input::Rule(back)).waits(3 * SECOND).sees(Partial, "waiting");
    let answer = explain(&reader.0, Question::Status).expect("there is a status");
    assert!(!answer.text().contains("program"), "{answer:?}");
}

#[test]
fn a_program_that_resends_is_not_said_to_have_sent_nothing() {
    let ignores_repeats = program(|node, body| {
        match kind(body) {
            "again" => return,
            "timer" => {
                let again = json!({ "type": "again", "values": node.list(&json!(null)) });
                node.peers.clone().iter().for_each(|peer| node.send(peer, &again));
                node.wake_at = Some(node.now + SECOND);
                return;
            }
            _ => node.wake_at = node.wake_at.or(Some(node.now + SECOND)),
        }
        send_once(node, body);
    });
    loses_a_value(&mut Reader::opens(ignores_repeats, options(Broadcast))).learns(IN_PROGRAM);
}

#[test]
fn a_program_that_is_wrong_without_faults_is_blamed_too() {
    let mut reader = Reader::opens(isolated(Broadcast), options(Broadcast));
    loses_a_value(&mut reader).learns(IN_PROGRAM);
}

#[test]
fn a_program_that_crashes_in_a_partition_is_blamed() {
    let gives_up = program(|node, body| match kind(body) {
        "timer" => node.lines.push("no answer".to_owned()),
        "pong" => node.wake_at = None,
        "ping" => node.send(&node.message["src"].clone(), &json!({ "type": "pong" })),
        _ => {
            node.reply(json!({ "echo": body["echo"] }));
            node.send(&json!("n0"), &json!({ "type": "ping" }));
            node.wake_at = Some(node.now + 100 * MS);
        }
    });
    let mut reader = Reader::opens(gives_up, options(Echo));
    reader.does(&isolate_n2()).0.seek_time(5 * SECOND);
    reader.sees(Blocked, "Stopped.").learns("Because your program failed on n2.");
}

#[test]
fn slow_gossip_causes_no_flicker_and_recovers_from_a_partition() {
    let slow = Options { latency_us: 400 * MS, ..options(Broadcast) };
    let mut reader = Reader::opens(gossip(Some(5)), slow);
    for _ in 0..40 {
        reader.waits(250 * MS).sees(Working, "");
    }
    reader.does(&isolate_n2()).waits(40 * SECOND).sees(Partial, "Heal the network.");
    reader.does(&Input::HealAll).waits(10 * SECOND).sees(Working, "No earlier write is missing.");
    reader.learns("Because you healed the partition.");
}

#[test]
fn a_kill_shows_immediately_and_lost_memory_is_a_broken_assumption() {
    let mut reader = Reader::opens(central(GCounter), options(GCounter));
    reader.does(&Input::Crash(NodeId(0))).sees(Partial, "c1 has no node to talk to. Restart n0.");
    reader.waits(2 * SECOND).sees(Blocked, "n1 and n2 keep their clients waiting. Restart n0.");
    reader.learns("Because you killed n0.");
    reader.does(&Input::Restart(NodeId(0))).waits(SECOND).sees(Partial, "returned 0 instead of 3");
    reader
        .waits(30 * SECOND)
        .sees(Violated, "Convergence")
        .learns("Because you killed n0 and you restarted n0.");
    assert_eq!(reader.0.world().broken_assumptions()[0].id, "program.restarted");
}

#[test]
fn a_partition_costs_availability_or_freshness() {
    let weak = Options {
        consistency_models: vec![ConsistencyModel::ReadCommitted],
        ..totally_available(TxnRwRegister)
    };
    let mut reader = Reader::opens(central(TxnRwRegister), weak.clone());
    reader.does(&isolate_n2()).waits(SECOND).sees(Partial, "n2 keeps its client waiting.");
    reader.waits(6 * SECOND).sees(Violated, "Total availability").learns(IN_PROGRAM);
    Reader::opens(isolated(TxnRwRegister), weak)
        .does(&isolate_n2())
        .waits(9 * SECOND)
        .sees(Working, "Some reads miss");
}

#[test]
fn a_program_for_another_workload_gets_a_hint() {
    let refusing = program(|node, _| node.reply(json!({ "code": 10 })));
    Reader::opens(refusing, options(Kafka)).sees(Blocked, "error 10. Is your program meant for");
}

#[test]
fn a_program_that_never_answers_init_is_blocked_and_gets_no_tick() {
    let mut reader = Reader::opens(mute(), totally_available(LinKv));
    assert!(reader.waits(2 * SECOND).sees(Blocked, "“init”").ticks().is_empty());
}

#[test]
fn a_tick_takes_evidence() {
    let refusing = |workload, refused: &'static str, by: &'static str| {
        program(move |node, body| {
            if kind(body) == refused && node.id == by {
                node.reply(json!({ "code": 11 }));
            } else if node.id == "n0" {
                let reply = node.execute(workload, body);
                node.reply(reply);
            } else {
                node.forward("n0");
            }
        })
    };
    let forgetful = program(|node, _| node.reply(json!({ "offset": node.now, "msgs": {} })));
    for (program, options) in [
        (refusing(LinKv, "write", "n0"), options(LinKv)),
        (refusing(LinKv, "read", "n0"), Options { availability: Some(0.9), ..options(LinKv) }),
        (refusing(Broadcast, "read", "n2"), options(Broadcast)),
        (forgetful, options(Kafka)),
    ] {
        assert_eq!(Reader::opens(program, options).waits(30 * SECOND).ticks(), ["Reply format"]);
    }
}

#[test]
fn a_link_cannot_declare_an_early_read_final() {
    let slow = Options { latency_us: 2 * SECOND, ..options(Broadcast) };
    let end = Command::Check(Check { conditions: Conditions::Final, since: 0 }).at(NodeId(6));
    assert_eq!(Reader::opens(gossip(Some(5)), slow).does(&end).0.world().violation_count(), 0);
}

#[test]
fn typed_requests_are_refused_or_judged_fairly() {
    let mut reader = Reader::opens(central(GCounter), options(GCounter));
    assert!(!reader.types("add -1") && !reader.types("broadcast 1") && reader.types("add 7"));
    let mut reader = Reader::opens(central(TxnListAppend), options(TxnListAppend));
    assert!(!reader.types("txn w 1 9") && reader.types("txn append 1 1, r 1"));
    reader.waits(SECOND).sees(Working, "");
    assert_eq!(reader.0.world().verdicts()[0].standing, PropertyStatus::Unknown);
}

/// Does anything but duplicate a message or kill the first `spared` nodes, whose memory the program needs.
fn act_at_random(reader: &mut Reader, spared: u64, random: &mut RandomStream) {
    let mut below = |bound: u64| random.random_in_range(0, bound - 1);
    let node = NodeId(below(10) as u16);
    let mortal = NodeId((spared + below(10 - spared)) as u16);
    let set = |key: &str, value: u64| Input::Set { key: key.to_owned(), value: value as i64 };
    let flight = reader.0.timeline.messages_in_flight(0).first().map(|(_, message)| message.name);
    let rest = (0..10).map(NodeId).filter(|other| *other != node).collect();
    let input = match (below(16), flight) {
        (0, _) => Input::Crash(mortal),
        (1, _) => Input::Wipe(mortal),
        (2, _) => Input::Pause(node),
        (3, _) => Input::Stall(node),
        (4, _) => Input::Cut { sides: vec![vec![node].into(), rest], one_way: below(2) == 0 },
        (5, _) => set("peer_loss", below(10_001)),
        (6, _) => set("delay_max", MS + below(8 * SECOND)),
        (7, _) => Input::Hold(true),
        (8, Some(message)) => Input::Drop(message),
        (9, Some(message)) => Input::Postpone(message, below(40 * SECOND)),
        (10, _) if below(4) == 0 => Input::Skew { node, offset: -1_000_000, drift: 400_000 },
        (11..=13, _) => {
            let commands = reader.0.world().commands();
            let spec = commands[below(commands.len() as u64) as usize];
            let defaults: Vec<_> = spec.arguments.iter().map(|it| (it.name, it.default)).collect();
            Input::Command { node, command: CommandCall::new(spec.name, &defaults) }
        }
        _ => return repair(reader),
    };
    reader.does(&input);
}

fn repair(reader: &mut Reader) {
    let revivals =
        (0..10).map(NodeId).flat_map(|it| [Input::Unstall(it), Input::Resume(it), Input::Restart(it)]);
    let settings =
        [("peer_loss", 0), ("delay_max", 500)].map(|(key, value)| Input::Set { key: key.to_owned(), value });
    let held = reader.0.world().held_messages().into_iter().map(Input::Deliver);
    for input in [Input::HealAll, Input::Hold(false)].into_iter().chain(settings).chain(revivals).chain(held)
    {
        reader.does(&input);
    }
}

#[test]
fn nothing_that_a_reader_does_gets_a_correct_program_blamed() {
    for (seed, workload) in (0..30).zip(Workload::ALL.into_iter().cycle()) {
        let mut reader = match workload {
            Echo => Reader::opens(isolated(Echo), totally_available(Echo)),
            Broadcast => Reader::opens(gossip(Some(5)), totally_available(Broadcast)),
            _ => Reader::opens(central(workload), options(workload)),
        };
        let mut random = RandomStream::new(seed, C1);
        // From now on, each action comes while the requests of the ongoing work are in flight.
        reader.waits(150 * MS + 50);
        for _ in 0..16 {
            act_at_random(&mut reader, if workload == Broadcast { 3 } else { 1 }, &mut random);
            reader.waits(random.random_in_range(0, 12) * 250 * MS);
            assert_ne!(reader.0.status().state, Violated, "seed {seed}: {}", reader.0.status().text());
        }
        repair(&mut reader);
        reader.waits(30 * SECOND).sees(Working, "");
    }
}
