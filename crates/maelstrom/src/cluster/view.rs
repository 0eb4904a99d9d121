//! What the engine needs besides the handlers: commands and appearances.

use super::{Cluster, Command, Kind, Node};
use netsplit_sim::{
    CommandCall, CommandError, Glyph, GlyphShape, Input, Label, NodeContext, NodeId, ProtocolView, Tone,
};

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
        let (role, shape, tone) = match node.kind {
            Kind::Server => ("node", GlyphShape::Plain, Tone::Follow),
            Kind::Service(_) => ("service", GlyphShape::Square, Tone::Good),
            Kind::Client => ("client", GlyphShape::Square, Tone::Client),
        };
        Glyph { role: Label::untranslated(role), shape, tone, epoch: None }
    }
}
