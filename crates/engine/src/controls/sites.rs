//! What the reader can do to a whole site.

use crate::scenario::given_names::nodes_beyond;
use netsplit_sim::{Frame, Health, Input, NodeSet, Sim, Site};

/// Returns the inputs that restart a site if it is down, and otherwise kill it.
pub fn kill_or_restart(site: &Site, frame: &Frame) -> Vec<Input> {
    let is_down = site.nodes.iter().all(|node| frame.nodes[node.index()].health == Health::Crashed);
    site.inputs(if is_down { Input::Restart } else { Input::Crash })
}

/// Returns the input that cuts a site off, or `None` if there is nothing to cut it off from.
pub fn isolate(site: &Site, world: &dyn Sim) -> Option<Input> {
    let others: NodeSet = nodes_beyond(site, world).collect();
    (!others.is_empty()).then(|| Input::Cut { sides: vec![site.nodes.clone(), others], one_way: false })
}

/// Returns the site that `inputs` kill or restart, if that is all they do.
pub(super) fn struck_by<'a>(inputs: &[Input], world: &'a dyn Sim) -> Option<&'a Site> {
    world
        .sites()
        .iter()
        .find(|site| site.inputs(Input::Crash) == inputs || site.inputs(Input::Restart) == inputs)
}
