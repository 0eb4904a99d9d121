use netsplit_sim::{NodeId, Unit};

netsplit_sim::choices! {
    pub enum Order {
        Unordered "unordered",
        Fifo "FIFO",
        Causal "causal",
        Sequencer "total by sequencer",
        Agreed "total by agreement",
    }
}

netsplit_sim::config! {
    pub struct Config {
        order: Order = Order::Causal, restart, "Delivery order",
            "FIFO order keeps each sender's messages in order. Causal order also ensures that an answer \
             comes after its question. Total order gives every member the same sequence, chosen by a \
             sequencer or by agreed priorities.";
        members: u64 = 3, 2..=5, Unit::Count, restart, "Members", "Number of members in the group chat.";
        rate: u64 = 300, 0..=1_000, Unit::PerSecond, restart, "Broadcasts per member",
            "How many messages each member broadcasts per second. If this is 0, the lab lets the \
             members take turns instead.";
        relay: bool = true, rule, "Relay every new message",
            "A member that receives a message for the first time sends it on to all the others. With this \
             rule off, the broadcast is only best-effort: if the sender crashes, some members might never \
             get the message.";
        vector: bool = true, rule, "Wait for a message's causes",
            "In causal broadcast, a member holds a message back until it has delivered all the earlier \
             messages that the vector timestamp refers to. With this rule off, an answer can be delivered \
             before its question.";
        sequence: bool = true, rule, "Wait for the sender's earlier messages",
            "In FIFO and causal broadcast, a member delivers each sender's messages in the order of their \
             sequence numbers. With this rule off, a message that overtakes an earlier one is delivered \
             first.";
        wait: bool = true, rule, "Wait for the final position",
            "In total order broadcast, a member holds a message back until the sequence number or agreed \
             priority shows that this message is next. With this rule off, members deliver messages as they \
             arrive, so their delivery orders differ.";
        discard: bool = true, rule, "Discard further copies",
            "A member remembers which messages it has received. With this rule off, the member delivers a \
             message again whenever another copy arrives.";
        resend: bool = true, rule, "Resend until acknowledged",
            "A node resends each message until the receiver acknowledges it, which makes the links reliable. \
             With this rule off, a member might never get a message, even though no member crashes.";
    }
    pub mod param;
}

impl Order {
    pub fn is_total(self) -> bool {
        matches!(self, Order::Sequencer | Order::Agreed)
    }
}

impl Config {
    pub fn members(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.members as u16).map(NodeId)
    }

    pub fn sequencer(&self) -> Option<NodeId> {
        (self.order == Order::Sequencer).then_some(NodeId(self.members as u16))
    }
}
