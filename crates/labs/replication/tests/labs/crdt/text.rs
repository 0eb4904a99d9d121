//! Tests the text's searches, which skip whole chunks of tombstones.

use netsplit_kit::dotted_versions::Dot;
use netsplit_replication::crdt::{Run, Stamp, Text};
use netsplit_sim::NodeId;

#[test]
fn letters_among_many_tombstones_are_found_read_and_restored() {
    let stamp = |count| Stamp { count, node: NodeId(0) };
    let deletion = Dot { node: NodeId(0), count: 1 };
    let mut text = Text::default();
    text.insert(None, stamp(1), &format!("a{}z", "-".repeat(500)), true);
    text.delete(&[Run { first: stamp(2), length: 500 }], deletion, true);
    assert_eq!(text.read(), "az");

    // Both letters follow the last tombstone of a chunk, and the older one arrives last.
    let mut other = text.clone();
    other.insert(Some(stamp(128)), stamp(601), "b", true);
    other.insert(Some(stamp(128)), stamp(600), "c", true);
    assert_eq!(other.read(), "abcz");
    other.restore(deletion);
    let whole = format!("a{}bc{}z", "-".repeat(127), "-".repeat(373));
    assert_eq!(other.read(), whole);
    text.merge(&other, true);
    assert_eq!(text.read(), whole);
}
