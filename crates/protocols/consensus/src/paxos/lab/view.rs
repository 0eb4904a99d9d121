//! How nodes are displayed: glyphs, inspector fields and the panel of proposals.

use super::commands::COMMANDS;
use crate::paxos::{Config, Disk, Kind, Monitors, Paxos, Proposer, Step, Timer};
use netsplit_kit::ballot::number;
use netsplit_kit::quorum::{Tally, vote_dots};
use netsplit_sim::{
    CommandParser, CommandSpec, FormattedMs, Glyph, GlyphShape, NetworkConfig, NodeContext, NodeState,
    NodeView, Panel, ProtocolView, Tone, Value, label,
};
use netsplit_text::{msg, t};
use std::rc::Rc;

/// The number of rows in the panel of proposals.
const ROWS: usize = 20;

impl ProtocolView for Paxos {
    const COMMANDS: &'static [(CommandSpec, CommandParser<Self>)] = COMMANDS;

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Propose => msg!("next attempt"),
            Timer::Patience | Timer::Query => msg!("timeout"),
        }
    }

    fn glyph(node: &NodeContext<Self>) -> Glyph {
        let (role, shape, tone, n) = match node.kind {
            Kind::Proposer => (label!("proposer"), GlyphShape::Star, Tone::Candidate, node.disk.highest),
            Kind::Acceptor => (label!("acceptor"), GlyphShape::Plain, Tone::Follow, node.disk.max_bal),
            Kind::Learner => (label!("learner"), GlyphShape::Square, Tone::Client, 0),
        };
        Glyph { role, shape, tone, epoch: (n > 0).then(|| number(n)) }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        match node.kind {
            Kind::Proposer => {
                if let Some(Paxos::Proposer(proposer)) = node.state {
                    view_proposer(proposer, node.config, out);
                }
                out.add_disk_field(msg!("own value"), &*node.disk.wish);
                out.add_disk_field(msg!("highest number"), node.disk.highest);
                out.add_badge(t!("wants {value}", value = node.disk.wish), Tone::Candidate);
            }
            Kind::Acceptor => view_acceptor(node.disk, out),
            Kind::Learner => {
                let learned = node.disk.learned.as_ref().map(|learned| &*learned.v);
                out.add_disk_field(msg!("learned"), learned);
                match learned {
                    Some(value) => out.add_badge(value, Tone::Good),
                    None => out.add_badge(t!("nothing learned"), Tone::Client),
                }
            }
        }
    }

    fn panels(_: &[NodeState<Self>], monitors: &Monitors, config: &Config) -> Vec<Panel> {
        let row = |((n, v), votes): &((u64, Rc<str>), Tally)| {
            let status = if votes.is_majority(config.acceptors) { t!("chosen") } else { t!("not chosen") };
            vec![Value::Epoch(number(*n)), (&**v).into(), (*votes).into(), status.into()]
        };
        let head = vec![msg!("number"), msg!("value"), msg!("accepted by"), msg!("status")];
        let rows = monitors.ballots.iter().rev().take(ROWS).map(row).collect();
        vec![Panel::Table { title: msg!("Proposals"), head, rows }]
    }

    fn setting_warnings(config: &Config, network: &NetworkConfig) -> Vec<String> {
        warnings(config, network)
    }
}

fn view_proposer(proposer: &Proposer, config: &Config, out: &mut NodeView) {
    let all = config.acceptors;
    let of = |tally: Tally| (vote_dots(tally.count(), all), tally.count());
    let (step, caption) = match &proposer.step {
        Step::Waits => (msg!("waiting"), None),
        Step::Prepares { promises, .. } => {
            let (places, count) = of(*promises);
            (msg!("phase 1"), Some(t!("{places} {count} of {all} promised", places, count, all)))
        }
        Step::Proposes { proposal, accepted } => {
            out.add_memory_field(msg!("proposes"), &*proposal.v);
            let (places, count) = of(*accepted);
            (msg!("phase 2"), Some(t!("{places} {count} of {all} accepted", places, count, all)))
        }
        Step::Done(proposal) => (msg!("done"), Some(t!("{value} is chosen", value = proposal.v))),
        Step::GivesWay => (msg!("has given way"), Some(t!("has given way").to_owned())),
    };
    out.add_memory_field(msg!("step"), netsplit_text::tr(step));
    out.caption = caption;
}

fn view_acceptor(disk: &Disk, out: &mut NodeView) {
    let accepted = disk.accepted.as_ref();
    out.add_disk_field("maxBal", Value::Epoch(number(disk.max_bal)));
    out.add_disk_field("maxVBal", accepted.map(|accepted| Value::Epoch(number(accepted.n))));
    out.add_disk_field("maxVal", accepted.map(|accepted| &*accepted.v));
    match accepted {
        Some(accepted) => out.add_badge(format!("#{} {}", accepted.n, accepted.v), Tone::Good),
        None => out.add_badge(t!("nothing yet"), Tone::Follow),
    }
}

/// Warns if a proposer's timeout can expire within a normal round trip.
pub fn warnings(config: &Config, network: &NetworkConfig) -> Vec<String> {
    let needed = 2 * network.delay_max;
    let needless = config.timeout <= needed;
    let warning = t!(
        "A reply can take {needed}, but a proposer only waits {timeout}. The proposer might start again \
         while replies are still on their way.",
        needed = FormattedMs(needed),
        timeout = FormattedMs(config.timeout),
    );
    needless.then_some(warning).into_iter().collect()
}
