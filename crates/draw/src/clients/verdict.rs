//! Checks the clients' history for consistency, and presents the verdict as text and as points on the
//! operations' bars.

use super::bars::{answer_text, call_text};
use netsplit_checkers::clients::{Verdict, judge_operations, whole_history};
use netsplit_checkers::history::History;
use netsplit_checkers::linearizability::Judged;
use netsplit_checkers::sessions::GuaranteeVerdict;
use netsplit_checkers::{sequential, sessions};
use netsplit_kit::model::Model;
use netsplit_sim::{NodeId, Operation, PropertyStatus, SharedVec, Sim};
use netsplit_text::{msg, t, tn};

/// The maximum number of operations checked in the browser. Checking more would freeze the page.
pub const JUDGED_MAX: usize = 400;
/// The number of configurations to explore before the search gives up.
const LIMIT: u64 = 20_000;

#[derive(Debug, PartialEq)]
pub struct Judgement {
    /// The linearizability verdict, with the linearization points.
    pub verdict: Verdict,
    /// Each operation's 1-based position among the operations on the same key, indexed by operation number.
    pub places: Vec<Option<usize>>,
    pub weaker: Vec<WeakerVerdict>,
}

/// Whether a history keeps a guarantee that is weaker than linearizability.
#[derive(Clone, Debug, PartialEq)]
pub struct WeakerVerdict {
    pub name: &'static str,
    pub about: &'static str,
    pub status: PropertyStatus,
    /// The reason, if the status is undecided.
    pub why: Option<String>,
}

const SEQUENTIAL: &str = msg!(
    "One order of all operations explains every reply and keeps each client's own requests in order. That \
     order doesn't have to match real time."
);

/// Checks a history. Returns `None` if it is longer than [`JUDGED_MAX`].
pub fn judgement(history: &SharedVec<Operation>, model: Model) -> Option<Judgement> {
    if history.len() > JUDGED_MAX {
        return None;
    }
    let verdict = judge_operations(history, model, LIMIT);
    let weaker = History::of_run(history, model).map_or_default(|history| weaker(&history));
    let places = places(history, &verdict.points);
    Some(Judgement { verdict, places, weaker })
}

/// Checks the operations of a run's clients, which can read its starting values.
pub fn judgement_of_run(world: &dyn Sim, model: Model) -> Option<Judgement> {
    let (history, _) = whole_history(world);
    let given = world.given_writes().len();
    let Judgement { mut verdict, weaker, .. } = judgement(&history, model)?;
    verdict.points.drain(..given);
    verdict.unplaced =
        verdict.unplaced.iter().filter_map(|number| number.checked_sub(given as u32)).collect();
    Some(Judgement { places: places(world.client_operations(), &verdict.points), verdict, weaker })
}

fn weaker(history: &History) -> Vec<WeakerVerdict> {
    let (status, why) = match sequential::judge(history, LIMIT) {
        Judged::Linearizable(_) => (PropertyStatus::Holds, None),
        Judged::Not { .. } => (PropertyStatus::Violated, None),
        Judged::Unknown(looked) => {
            let why = tn!(
                looked,
                "The search for an order stopped after {looked} step.",
                "The search for an order stopped after {looked} steps.",
                looked
            );
            (PropertyStatus::Unknown, Some(why))
        }
    };
    let mut all =
        vec![WeakerVerdict { name: msg!("sequential consistency"), about: SEQUENTIAL, status, why }];
    for (guarantee, verdict) in sessions::judge(history, LIMIT) {
        let (status, why) = match verdict {
            GuaranteeVerdict::Holds => (PropertyStatus::Holds, None),
            GuaranteeVerdict::Violated(_) => (PropertyStatus::Violated, None),
            GuaranteeVerdict::Unknown(why) => (PropertyStatus::Unknown, Some(format!("{why}."))),
        };
        all.push(WeakerVerdict { name: guarantee.full_name(), about: guarantee.about(), status, why });
    }
    all
}

/// Describes the verdict in a sentence. `name` returns a client's name.
pub fn in_words(
    verdict: &Verdict,
    history: &SharedVec<Operation>,
    name: impl Fn(NodeId) -> String,
) -> String {
    match verdict.standing {
        PropertyStatus::Holds | PropertyStatus::Pending => {
            t!("Linearizable: a single copy of the data could have given all these replies.").to_owned()
        }
        PropertyStatus::Unknown => t!("Undecided: the search for an order took too long.").to_owned(),
        PropertyStatus::Violated => {
            let first = verdict.unplaced.first().and_then(|number| history.get(*number as usize));
            let Some(operation) = first else {
                return t!("Not linearizable: no order explains every reply.").to_owned();
            };
            t!(
                "Not linearizable: no order explains {asked} {answered} by {client}. No matter when this \
                 operation took effect, a single copy of the data would have replied differently.",
                asked = call_text(operation),
                answered = answer_text(operation),
                client = name(operation.client),
            )
        }
    }
}

/// Returns a hash that changes whenever an operation starts or ends.
pub fn fingerprint(history: &SharedVec<Operation>) -> u64 {
    history.iter().fold(history.len() as u64, |sum, operation| {
        let (begun, ended) = operation.events;
        sum.wrapping_mul(31).wrapping_add(begun).wrapping_mul(31).wrapping_add(ended)
    })
}

/// Returns each operation's 1-based position among the operations on the same key, ordered by `points`.
fn places(history: &SharedVec<Operation>, points: &[Option<f64>]) -> Vec<Option<usize>> {
    let earlier = |number: usize, at: f64| {
        let key = history.get(number).map(|operation| &operation.key);
        let same = history.iter().zip(points).filter(|(other, _)| Some(&other.key) == key);
        same.filter(|(_, point)| point.is_some_and(|point| point < at)).count()
    };
    points.iter().enumerate().map(|(number, point)| Some(1 + earlier(number, (*point)?))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::Outcome;

    fn operation(client: u16, value: Option<&str>, span: (u64, u64), reply: Option<&str>) -> Operation {
        Operation {
            expected: None,
            client: NodeId(client),
            f: if value.is_some() { "write" } else { "read" },
            key: "x".into(),
            value: value.map(str::to_owned),
            invoked: span.0,
            ended: Some((span.1, Outcome::Ok(reply.map(str::to_owned)))),
            events: span,
        }
    }

    #[test]
    fn a_stale_read_is_reported_as_not_linearizable() {
        let run = |reply| {
            [
                operation(5, Some("1"), (10, 20), None),
                operation(5, Some("2"), (30, 40), None),
                operation(6, None, (50, 60), Some(reply)),
            ]
            .into_iter()
            .collect::<SharedVec<Operation>>()
        };
        let model = Model::KeyValue;
        let fresh = run("2");
        let stale = run("1");
        let judged = judgement(&fresh, model).expect("it is short");
        assert_eq!(judged.verdict.standing, PropertyStatus::Holds);
        assert_eq!(places(&fresh, &judged.verdict.points), [Some(1), Some(2), Some(3)]);
        let judged = judgement(&stale, model).expect("it is short");
        assert_eq!(
            (judged.verdict.standing, &judged.verdict.unplaced[..]),
            (PropertyStatus::Violated, &[2][..])
        );
        let words = in_words(&judged.verdict, &stale, |client| format!("c{}", client.0 - 4));
        assert!(words.starts_with("Not linearizable") && words.contains("read(x) → 1 by c2"), "{words}");
        assert!(
            judged.weaker.iter().all(|weaker| weaker.status == PropertyStatus::Holds),
            "{:?}",
            judged.weaker
        );
        assert_ne!(fingerprint(&fresh), fingerprint(&fresh.iter().take(2).cloned().collect()));
    }
}
