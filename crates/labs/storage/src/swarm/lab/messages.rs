use crate::swarm::Message;
use netsplit_sim::prelude::*;

// Only a peer's first piece is worth following individually; later pieces are routine.
messages! {
    for Message;
    Message::Have { pieces, .. } => request("have", Tone::Follow).routine(),
        fields: [msg!("pieces") => Value::list(pieces.iter().copied().map(number))];
    Message::Choke { unchoke: true } => request("unchoke", Tone::Good).routine();
    Message::Choke { unchoke: false } => rejection("choke", Tone::Bad).routine();
    Message::Request { piece, .. } => request("request", Tone::Client).routine(),
        label: t!("request piece {piece}", piece = piece + 1),
        fields: [msg!("piece") => number(*piece)];
    Message::Piece { piece, text, sent, .. } => reply("piece", Tone::Lead).routine_if(*sent > 1),
        label: t!("piece {piece}", piece = piece + 1),
        fields: [msg!("piece") => number(*piece), msg!("text") => text.as_str()];
    Message::Describe => request(label!("Describe" => "metainfo"), Tone::Follow).routine(),
        label: t!("which file?");
    Message::Described(torrent) => reply("torrent", Tone::Candidate),
        label: t!("new torrent"),
        fields: [msg!("pieces") => torrent.count()];
}

fn number(piece: u8) -> u32 {
    u32::from(piece) + 1
}
