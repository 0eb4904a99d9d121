// Logical clocks (Lamport, 1978). If one event happened before another,
// it has the lower timestamp. The converse isn't true.
export const title = "Lamport clock";
export const nodes = 3;
// The clock is on disk and ignores real time, so faults don't affect it.
export const faults =
  ["crash", "restart", "pause", "partition", "network", "clock"];

// The nodes send at different rates, so a slower node's clock falls behind.
// It jumps ahead when a message with a higher timestamp arrives.
const intervals = { n1: 70, n2: 190, n3: 310 };

export function start(node) {
  node.disk.clock ??= 0;
  // Only the properties read `events` and `lastMessage`.
  node.events = 0;
  node.timer("sendNext", intervals[node.id]);
  if (node.id === "n1") node.timer("work", 20);
}

function tick(node) {
  node.disk.clock += 1;
  node.events += 1;
}

function work(node) {
  tick(node);
  node.say(`has a local event at time ${node.disk.clock}.`);
}

function send(node) {
  tick(node);
  const to = node.others[node.disk.clock % node.others.length];
  node.send(to, "Message", { timestamp: node.disk.clock });
}

export const commands = { work, send };

export const on = {
  work,
  sendNext(node) {
    send(node);
    node.timer("sendNext", intervals[node.id]);
  },
  Message(node, { timestamp }) {
    const before = node.disk.clock;
    node.disk.clock = Math.max(before, timestamp);
    tick(node);
    node.lastMessage = { sent: timestamp, received: node.disk.clock };
    if (timestamp <= before) return;
    node.say(`jumps from time ${before} to ${node.disk.clock}.`);
  },
};

// Together, these two properties make up Lamport's clock condition.
export const properties = {
  "Every event advances its node's clock": (all, notes) =>
    all.every(({ id, events, disk: { clock } }) => {
      const last = notes[id] ?? { events, clock };
      notes[id] = { events, clock };
      return clock >= last.clock + (events > last.events ? 1 : 0);
    }) || "A clock has stood still or gone backwards.",
  "Receiving has a later timestamp than sending": (all) =>
    all.every(({ lastMessage }) =>
      !lastMessage || lastMessage.sent < lastMessage.received),
};

export const look = ({ disk }) => ({ icon: "clock", value: disk.clock });
export const carries = ({ timestamp }) => `timestamp ${timestamp}`;
export const figure = () => ({ spaceTime: true });
