//! Saved failures of people's own programs.

use crate::stored::samples::{assert_meanings_hold, list};
use netsplit_programs::{FaultKind, Plan};
use netsplit_sim::{NodeId, NodeSet};

#[test]
fn saved_failures_keep_their_options_their_faults_and_their_requests() {
    assert_meanings_hold("failures", |text| {
        let plan = Plan::from_json(text)?;
        let options = serde_json::to_value(&plan.options)?;
        let options = options.as_object().ok_or("the options have no names")?;
        let mut settings: Vec<_> = options.iter().map(|(key, value)| format!("{key}={value}")).collect();
        settings.sort();
        let mut lines = vec![list("settings", settings), format!("seed: {}", plan.seed)];
        for fault in &plan.faults {
            lines.push(format!(
                "fault from {} to {} µs: {}",
                fault.from_us,
                fault.until_us,
                kind(&fault.kind)
            ));
        }
        for timed in &plan.requests {
            let request = serde_json::to_string(&timed.request)?;
            lines.push(format!("request at {} µs from client {}: {request}", timed.at_us, timed.client));
        }
        Ok(lines)
    });
}

fn kind(kind: &FaultKind) -> String {
    let numbers = |side: &NodeSet| side.iter().map(NodeId::index).collect::<Vec<_>>();
    match kind {
        FaultKind::Partition { sides: [left, right], one_way } => {
            let verb = if *one_way { "cut one way" } else { "cut" };
            format!("{verb} {:?} from {:?}", numbers(left), numbers(right))
        }
        FaultKind::Kill(node) => format!("kill {}", node.index()),
        FaultKind::Pause(node) => format!("pause {}", node.index()),
        FaultKind::Loss { percent } => format!("lose {percent}%"),
    }
}
