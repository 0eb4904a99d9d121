//! The sentences that the protocol adds to the story.

netsplit_sim::story! {
    all STORY;
    SENDS "bit.sends" "{0} sends message {1}, with the bit {2}.";
    SENDS_AGAIN "bit.sends-again" "{0} has no acknowledgement of message {1} and sends it again, with the same bit {2}." => "sent again";
    DELIVERS "bit.delivers" "{0} delivers message {1} and acknowledges it.";
    KNOWS "bit.knows" "{0} sees bit {1} again, so the message is a duplicate. It only acknowledges it.";
    OVERTAKEN "bit.overtaken" "One message overtook another, but the protocol assumes that messages stay in order.";
    OUT_OF_ORDER "bit.out-of-order" "{0} has delivered message {1} as number {2}.";
}
