// Reliable broadcast (Hadzilacos and Toueg, 1994). Every node relays each
// new message, so the message spreads even if its sender crashes.
export const title = "Reliable broadcast";
export const nodes = 3;
// The links must be reliable, because a lost message is never resent.
export const faults = ["crash", "pause", "clock"];
export const settings = {
  relay: {
    value: true,
    about: "With this rule off, only the original sender sends a message.",
  },
};

export function start(node) {
  node.sequence = 0;
  node.delivered = [];
  node.outbox = [];
  if (node.id === "n1") broadcast(node);
}

function broadcast(node) {
  node.sequence += 1;
  const id = `${node.id}#${node.sequence}`;
  node.say(`broadcasts ${id}.`);
  enqueue(node, node.others, id);
  node.delivered.push(id);
}

// Messages leave one by one, so that a node can crash between two sends.
function enqueue(node, receivers, id) {
  if (node.outbox.length === 0) node.timer("sendNext", 15);
  for (const to of receivers) node.outbox.push({ to, id });
}

export const commands = { broadcast };

export const on = {
  sendNext(node) {
    const { to, id } = node.outbox.shift();
    node.send(to, "Message", { id });
    if (node.outbox.length > 0) node.timer("sendNext", 15);
  },
  Message(node, { id }, from) {
    if (node.delivered.includes(id)) return;
    const rest = node.others.filter((other) => other !== from);
    if (settings.relay.value) enqueue(node, rest, id);
    node.delivered.push(id);
    node.say(`delivers ${id}, which it received from ${from}.`);
  },
};

export const properties = {
  "No node delivers a message twice": (all) =>
    all.every(({ delivered }) =>
      new Set(delivered).size === delivered.length),
};

// If one running node delivers a message, every running node must
// eventually deliver it too. This property is called agreement.
export const eventually = {
  "All nodes deliver the same messages": (all) => {
    const ids = new Set(all.flatMap((node) => node.delivered));
    return all.every((node) => new Set(node.delivered).size === ids.size);
  },
};

export const look = (node) => ({
  badge: `${node.delivered.length} delivered`,
});
