//! Tests that the story says which messages a delay applies to.

use netsplit_engine::player::{Player, Setup};
use netsplit_engine::scenario::given_names::parse_inputs;
use netsplit_sim::Settings;
use netsplit_test_support::runs::lab;

/// Returns what the story says about the last of these rules, each of which delays its messages by 60 ms or more.
fn sentence(rules: &[&str]) -> String {
    let mut player = Player::new(Setup::new(lab("raft"), Settings::default(), 1)).unwrap();
    for rule in rules {
        let max = if rule.contains("max=") { "" } else { "max=60" };
        let line = format!("slow {rule} min=60 {max}");
        for input in parse_inputs(player.lab(), player.world(), &line).unwrap() {
            player.act(&input).unwrap();
        }
    }
    let told = player.trace().story.iter().rev().find(|told| told.line.id == "world.ruled").unwrap();
    told.line.plain_text(player.node_titles())
}

#[test]
fn a_delay_names_its_messages_and_their_time() {
    for (rule, messages) in [
        ("", "messages"),
        ("kind=RequestVote", "“RequestVote” messages"),
        ("from=n1", "messages from n1"),
        ("to=n1,n2", "messages to n1 and n2"),
        ("from=n1 to=n3", "messages from n1 to n3"),
        ("from=n1,n2,n3 to=n1,n2,n3", "messages between n1, n2 and n3"),
    ] {
        assert_eq!(sentence(&[rule]), format!("From now on, {messages} typically take 60 ms."));
    }
    assert_eq!(sentence(&["max=900"]), "From now on, messages typically take 60 ms to 900 ms.");
}

#[test]
fn a_delay_promises_no_time_for_messages_that_an_earlier_one_applies_to() {
    for earlier in ["from=n1 to=n3", "from=n1", "kind=RequestVote"] {
        assert_eq!(sentence(&[earlier, "from=n1 to=n3"]), "From now on, some messages have special delays.");
    }
    let back = sentence(&["from=n1 to=n3", "from=n3 to=n1"]);
    assert_eq!(back, "From now on, messages from n3 to n1 typically take 60 ms.");
}
