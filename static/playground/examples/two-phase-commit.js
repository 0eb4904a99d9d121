// Two-phase commit (Gray, 1978). The transaction manager, tm, commits a
// transaction if every participant votes Yes, and otherwise aborts it.
export const title = "Two-phase commit";
export const nodes = [{ name: "tm", kind: "manager" }, "p1", "p2", "p3"];
// If tm never restarts, a participant that voted Yes can block forever.
export const faults =
  ["crash", "restart", "pause", "partition", "network", "clock"];
export const settings = {
  timeout: { value: 200, unit: "ms", about: "Time to wait for a message" },
  refusals: { value: 10, about: "Probability of a No vote (%)" },
};

export function start(node) {
  node.timer("timeout", settings.timeout.value);
  if (node.id !== "tm") return;
  node.prepared = new Set();
  // After a restart, tm doesn't ask again. It times out and aborts.
  if (!node.disk.begun) node.broadcast("Prepare");
  node.disk.begun = true;
}

function decide(node, outcome) {
  if (node.disk.outcome) return;
  node.disk.outcome = outcome;
  if (node.id === "tm") node.broadcast("Decision", { outcome });
}

export const on = {
  Prepare(node) {
    if (node.disk.vote || node.disk.outcome) return;
    const refuses = node.random(1, 100) <= settings.refusals.value;
    node.disk.vote = refuses ? "No" : "Yes";
    node.say(`votes ${node.disk.vote}.`);
    node.send("tm", node.disk.vote);
    if (refuses) decide(node, "aborted");
  },
  Yes(node, message, from) {
    node.prepared.add(from);
    if (node.prepared.size === nodes.length - 1) decide(node, "committed");
  },
  No: (node) => decide(node, "aborted"),
  Decision: (node, { outcome }) => decide(node, outcome),
  timeout(node) {
    if (node.disk.outcome) return;
    node.say("times out.");
    // After voting Yes, a participant must not abort: tm might commit.
    if (node.disk.vote !== "Yes") return decide(node, "aborted");
    node.say("is blocked, so it asks tm for the decision.");
    node.send("tm", "Inquiry");
    node.timer("timeout", settings.timeout.value);
  },
  Inquiry(node, message, from) {
    const { outcome } = node.disk;
    if (outcome) node.send(from, "Decision", { outcome });
  },
};

export const properties = {
  "All nodes reach the same decision": (all, notes) =>
    all.every(({ disk: { outcome } }) => {
      notes.first ??= outcome;
      return !outcome || outcome === notes.first;
    }) || "One node has committed, and another has aborted.",
};

export const eventually = {
  "Every node decides": (all) => all.every((node) => node.disk.outcome),
};

export const look = ({ id, disk, prepared }) => ({
  role: disk.outcome ?? (id === "tm" ? "coordinator" : "waiting"),
  group: id === "tm" ? "Transaction manager" : "Participants",
  timeout: !disk.outcome && "timeout",
  rows: id === "tm" ? { decision: disk.outcome } : { vote: disk.vote },
  tally: prepared && { yes: prepared, of: 3, needed: 3, label: "voted Yes" },
});
