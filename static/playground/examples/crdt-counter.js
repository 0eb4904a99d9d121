// A grow-only counter, a state-based CRDT (Shapiro et al., 2011). Replicas
// accept increments even during a network partition, and converge later.
export const title = "CRDT counter";
export const nodes = 3;
export const faults =
  ["crash", "restart", "pause", "partition", "network", "clock"];
export const settings = {
  gossip: { value: 250, unit: "ms", about: "Time between gossip rounds" },
};

const sum = (counts) => Object.values(counts).reduce((a, b) => a + b, 0);
const valueOf = (node) => sum(node.disk.counts);

export function start(node) {
  node.timer("gossip", 50);
  if (node.disk.counts) return;
  // Each replica has its own entry, so increments never conflict.
  node.disk.counts = { [node.id]: 0 };
  // This count is used only to check the properties below.
  node.disk.increments = 0;
  if (node.id !== "n3") increment(node);
}

function increment(node) {
  node.disk.counts[node.id] += 1;
  node.disk.increments += 1;
  node.say(`increments its counter to ${valueOf(node)}.`);
}

export const commands = { increment };

export const on = {
  gossip(node) {
    node.broadcast("State", node.disk.counts);
    node.timer("gossip", settings.gossip.value);
  },
  // The merge is commutative, associative and idempotent, so it doesn't
  // matter how often, or in what order, the replicas' states arrive.
  State(node, theirs, from) {
    const { counts } = node.disk;
    const before = valueOf(node);
    for (const [id, count] of Object.entries(theirs)) {
      counts[id] = Math.max(counts[id] ?? 0, count);
    }
    if (valueOf(node) === before) return;
    node.say(`merges the state of ${from} and now reads ${valueOf(node)}.`);
  },
};

// `all` leaves out crashed replicas, so `notes` remembers how many
// increments each replica made before it crashed.
function totalIncrements(all, notes) {
  for (const node of all) notes[node.id] = node.disk.increments;
  return sum(notes);
}

export const properties = {
  "No increment is counted twice": (all, notes) => {
    const total = totalIncrements(all, notes);
    const wrong = all.find((node) => valueOf(node) > total);
    return !wrong || `${wrong.id} reads ${valueOf(wrong)}, not ${total}.`;
  },
};

export const eventually = {
  "Every replica counts every increment": (all, notes) => {
    const total = totalIncrements(all, notes);
    return all.every((node) => valueOf(node) === total);
  },
};

export const look = (node) => ({
  vectorClock: node.disk.counts,
  rows: { value: valueOf(node) },
});
export const carries = (counts) => ({ vectorClock: counts });
