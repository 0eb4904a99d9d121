//! What the engine needs besides the handlers: commands and appearances.

use super::{Cluster, Command, Node, Timer};
use crate::display::{self, gist, inspector};
use crate::message::Message;
use netsplit_sim::{
    CommandCall, CommandError, Glyph, Input, NodeContext, NodeId, NodeView, Payload, PayloadContent, Picture,
    PictureContext, ProtocolView, SWARM_THRESHOLD,
};
use netsplit_text::msg;

const PILL_LETTERS_MAX: usize = 24;

impl Command {
    /// Returns the input that gives this command to `node`.
    pub fn at(&self, node: NodeId) -> Input {
        let command = match self {
            Command::Request(request) => {
                let body = serde_json::to_string(request).expect("a request is plain data");
                CommandCall::new("request", &[("body", &body)])
            }
            Command::Collect => CommandCall::new("collect", &[]),
        };
        Input::Command { node, command }
    }
}

impl ProtocolView for Node {
    fn parse_command(_: &Cluster, call: &CommandCall, _: &[String]) -> Result<Command, CommandError> {
        match call.name.as_str() {
            "request" => serde_json::from_str(call.arg("body").unwrap_or_default())
                .map(Command::Request)
                .map_err(|_| call.invalid_argument_error("body", "JSON")),
            "collect" => Ok(Command::Collect),
            _ => Err(CommandError::Unknown(call.name.clone())),
        }
    }

    fn glyph(node: &NodeContext<Self>) -> Glyph {
        display::glyph(node)
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Spawn => msg!("process start"),
            Timer::Wake => msg!("program's timer"),
            Timer::Timeout => msg!("request timeout"),
        }
    }

    fn fill_node_view(node: &NodeContext<Self>, out: &mut NodeView) {
        inspector::fill_node_view(node, out);
    }

    fn picture(world: &PictureContext<Self>) -> Option<Picture> {
        (world.nodes.len() <= SWARM_THRESHOLD).then(|| display::picture(world))
    }

    fn payload(message: &Message, _: (NodeId, NodeId), _: &PictureContext<Self>) -> Option<Payload> {
        Some(PayloadContent::Text(gist::of_message(message, PILL_LETTERS_MAX)).into())
    }
}
