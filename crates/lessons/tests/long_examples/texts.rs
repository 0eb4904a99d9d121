//! Examples of any length, for this test and for `tests/benches/examples.rs`.

/// Each kind of example has a name, a lab, and two scripts that its steps take in turns.
pub const KINDS: [(&str, &str, [&str; 2]); 5] = [
    ("crashes", "raft", ["do kill n1\nwait 50 ms", "do restart n1\nwait 50 ms"]),
    ("partitions", "raft", ["do cut n1 | n2 n3 n4 n5\nwait 100 ms", "do heal\nwait 100 ms"]),
    ("writes", "raft", ["do c1 write key=x value=1\nwait 100 ms", "do c2 read key=x\nwait 100 ms"]),
    ("questions", "quorum", ["do c1 write key=x value=1", "ask Safe?\n- [x] Yes\n- [ ] No\nwait 100 ms"]),
    ("messages", "clocks", ["do A send to=B\nwait 20 ms", "do B send to=C\nwait 20 ms"]),
];

pub fn example(lab: &str, scripts: [&str; 2], steps: usize) -> String {
    let step = |number: usize| format!("```netsplit\n{}\n```\n\nStep {number}.\n", scripts[number % 2]);
    let steps: Vec<String> = (0..steps).map(step).collect();
    format!("---\nlab: {lab}\n---\n\n# Long\n\n{}", steps.join("\n---\n\n"))
}
