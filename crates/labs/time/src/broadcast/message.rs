use netsplit_sim::NodeId;
use serde::Serialize;

/// What travels over a link.
#[derive(Clone, Debug, Serialize)]
pub enum Packet {
    Data { serial: u32, message: Message, purpose: Purpose },
    Ack { serial: u32 },
}

/// Why a message is sent. The receiver doesn't care, but the stage leaves spare copies out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Purpose {
    Original,
    Relay,
    Retransmission,
}

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    Post(Post),
    /// The sequencer gives a post its number.
    Order {
        id: PostId,
        place: Place,
    },
    /// A member proposes a priority to the post's sender.
    Propose {
        id: PostId,
        place: Place,
    },
    /// The sender announces the highest proposal.
    Agreed {
        id: PostId,
        place: Place,
    },
}

/// A message of the application, as opposed to the messages that carry and order it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Post {
    pub id: PostId,
    pub text: String,
    /// VT(m): how many posts the sender had delivered from each member, counting this one. It is empty unless
    /// the order is causal.
    pub vector: Vec<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct PostId {
    pub sender: NodeId,
    /// The sender's sequence number, starting at 1.
    pub number: u32,
}

/// A position in the total order: a sequencer's number, or a priority. The node that chose it breaks ties.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Place {
    pub number: u32,
    pub by: NodeId,
}
