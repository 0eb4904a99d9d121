// The ABD register (Attiya, Bar-Noy and Dolev, 1995) with multiple writers.
// An operation queries a majority, then stores a value on a majority.
export const title = "Quorum register";
const replicas = ["r1", "r2", "r3"];
const client = (name) => ({ name, kind: "client" });
export const nodes = [...replicas, client("c1"), client("c2")];
export const faults =
  ["crash", "restart", "pause", "partition", "network", "clock"];
export const settings = {
  writeBack: { value: true, about: "If off, a read can be stale." },
};

// If two writes have the same timestamp, their IDs break the tie.
const isNewer = (a, b) =>
  a.time > b.time || (a.time === b.time && a.id > b.id);

export function start(node) {
  if (node.kind !== "client") node.disk.entry ??= { time: 0 };
  else begin(node, node.id === "c1" ? "write" : "read", 1);
}

function begin(node, type, value) {
  if (node.op) return node.say("is still busy with its last operation.");
  node.op = { number: node.invoke(type, "x", value), type, value };
  startPhase(node, "Query", { time: 0 });
}

function startPhase(node, phase, entry) {
  node.op = { ...node.op, phase, entry, replied: new Set() };
  on.request(node);
}

export const commands = {
  read: (node) => begin(node, "read"),
  write: (node, { value = 2 }) => begin(node, "write", value),
};

export const on = {
  request(node) {
    const { number, phase, entry } = node.op;
    node.send(replicas, phase, { number, entry });
    node.timer("request", 400);
  },
  Query(node, { number }, from) {
    const { entry } = node.disk;
    node.send(from, "Reply", { number, phase: "Query", entry });
  },
  Store(node, { number, entry }, from) {
    if (isNewer(entry, node.disk.entry)) node.disk.entry = entry;
    node.send(from, "Reply", { number, phase: "Store" });
  },
  Reply(node, { number, phase, entry }, from) {
    const { op } = node;
    if (op?.number !== number || op.phase !== phase) return;
    if (entry && isNewer(entry, op.entry)) op.entry = entry;
    if (op.replied.add(from).size <= replicas.length / 2) return;
    if (phase === "Query" && op.type === "write") {
      const [time, id] = [op.entry.time + 1, `${node.id}#${number}`];
      startPhase(node, "Store", { value: op.value, time, id });
    } else if (phase === "Query" && settings.writeBack.value) {
      startPhase(node, "Store", op.entry);
    } else {
      node.respond(number, op.entry.value);
      node.say(`completes a ${op.type} of ${op.entry.value ?? "null"}.`);
      node.cancel("request");
      node.op = null;
    }
  },
};

export const eventually = {
  "Every operation completes": (all) => all.every((node) => !node.op),
};

export function look({ kind, op, disk: { entry } }) {
  if (kind === "client") {
    return { tally: op && { yes: op.replied, of: replicas.length } };
  }
  const rows = { x: entry.value ?? "–", timestamp: entry.time };
  return { icon: "database", group: "Replicas", rows };
}
export const carries = ({ entry }) => entry?.time > 0 &&
  { cells: [{ text: `x=${entry.value}`, colour: entry.time }] };
