use crate::swarm::Message;
use netsplit_sim::{InspectorField, Label, MessageRole, MessageStyle, Tone, Value, label};
use netsplit_text::{msg, t};

impl netsplit_sim::Message for Message {
    fn style(&self) -> MessageStyle {
        let (kind, form, tone) = match self {
            Message::Have { .. } => (Label::untranslated("have"), MessageRole::Request, Tone::Follow),
            Message::Choke { unchoke: true } => {
                (Label::untranslated("unchoke"), MessageRole::Request, Tone::Good)
            }
            Message::Choke { unchoke: false } => {
                (Label::untranslated("choke"), MessageRole::Rejection, Tone::Bad)
            }
            Message::Request { .. } => (Label::untranslated("request"), MessageRole::Request, Tone::Client),
            Message::Piece { .. } => (Label::untranslated("piece"), MessageRole::Reply, Tone::Lead),
            Message::Describe => (label!("Describe" => "metainfo"), MessageRole::Request, Tone::Follow),
            Message::Described(_) => (Label::untranslated("torrent"), MessageRole::Reply, Tone::Candidate),
        };
        // Only a peer's first piece is worth following individually; later pieces are routine.
        let routine = !matches!(self, Message::Piece { sent: ..=1, .. } | Message::Described(_));
        MessageStyle { kind, form, tone, routine }
    }

    fn label(&self) -> String {
        match self {
            Message::Have { .. } => "have".to_owned(),
            Message::Choke { unchoke: true } => "unchoke".to_owned(),
            Message::Choke { unchoke: false } => "choke".to_owned(),
            Message::Request { piece, .. } => t!("request piece {piece}", piece = piece + 1),
            Message::Piece { piece, .. } => t!("piece {piece}", piece = piece + 1),
            Message::Describe => t!("which file?").to_owned(),
            Message::Described(_) => t!("new torrent").to_owned(),
        }
    }

    fn fields(&self) -> Vec<InspectorField> {
        let number = |piece: &u8| Value::from(u32::from(*piece) + 1);
        let pairs: Vec<(&'static str, Value)> = match self {
            Message::Have { pieces, .. } => {
                vec![(msg!("pieces"), Value::List(pieces.iter().map(number).collect()))]
            }
            Message::Request { piece, .. } => vec![(msg!("piece"), number(piece))],
            Message::Piece { piece, text, .. } => {
                vec![(msg!("piece"), number(piece)), (msg!("text"), text.clone().into())]
            }
            Message::Described(torrent) => vec![(msg!("pieces"), (torrent.count() as u64).into())],
            Message::Choke { .. } | Message::Describe => Vec::new(),
        };
        pairs.into_iter().map(|(name, value)| InspectorField { name, value, disk: false }).collect()
    }
}
