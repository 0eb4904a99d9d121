// Mutual exclusion with a token (Suzuki and Kasami, 1985). Only the node
// that holds the token can enter the critical section.
export const title = "Token mutex";
export const nodes = 3;
// A crash could lose the token. The network could lose or duplicate it.
export const faults = ["pause", "clock"];
export const settings = {
  work: { value: 60, unit: "ms", about: "Time in the critical section" },
};

export function start(node) {
  node.state = "idle";
  // In the paper, `requested` is called RN and `served` is called LN.
  node.requested = { [node.id]: 0 };
  node.token = node.id === "n1" ? { served: {}, queue: [] } : null;
  if (!node.token) request(node);
}

function request(node) {
  if (node.state !== "idle") return;
  if (node.token) return enter(node);
  node.state = "waiting";
  node.requested[node.id] += 1;
  node.say("requests the token.");
  node.broadcast("Request", { number: node.requested[node.id] });
}

function enter(node) {
  node.state = "critical";
  node.say("enters the critical section.");
  node.timer("leave", settings.work.value);
}

function passToken(node) {
  const { served, queue } = node.token;
  for (const id of node.others) {
    // Sequence numbers distinguish new requests from those already served.
    const isWaiting = node.requested[id] === (served[id] ?? 0) + 1;
    if (isWaiting && !queue.includes(id)) queue.push(id);
  }
  if (queue.length === 0) return;
  const next = queue.shift();
  node.send(next, "Token", { served, queue });
  node.token = null;
}

export const commands = { request };

export const on = {
  Request(node, { number }, from) {
    node.requested[from] = Math.max(node.requested[from] ?? 0, number);
    if (node.token && node.state === "idle") passToken(node);
  },
  Token(node, token) {
    node.token = token;
    enter(node);
  },
  leave(node) {
    node.state = "idle";
    node.say("leaves the critical section.");
    node.token.served[node.id] = node.requested[node.id];
    passToken(node);
  },
};

export const properties = {
  "At most one node is in the critical section": (all) =>
    all.filter((node) => node.state === "critical").length <= 1,
};
export const eventually = {
  "Every request is granted": (all) =>
    all.every((node) => node.state !== "waiting"),
};
export const look = ({ token, state }) =>
  ({ role: token ? "holder" : state, badge: token && state });
