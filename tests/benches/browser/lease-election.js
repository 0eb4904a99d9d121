// A student's election with leases, for playground.mjs. It stores the time in every state, so the cache hardly helps.
export const title = "My election";
export const nodes = 5;
const LEASE = 300;

export function start(node) {
  node.role = "follower";
  node.leader = null;
  node.lastHeard = node.now;
  node.acks = {};
  node.leaseUntil = 0;
  node.timer("check", 50);
}
function fresh(node) {
  return 1 + Object.values(node.acks).filter((t) => node.now - t < LEASE).length;
}
export const on = {
  check(node) {
    if (node.role === "leader" && fresh(node) < 3) node.role = "follower";
    if (node.role === "candidate" && node.now - node.since > 150) node.role = "follower";
    if (node.role === "follower" && node.now - node.lastHeard > LEASE + node.random(0, 400)) {
      node.role = "candidate";
      node.since = node.now;
      node.acks = {};
    }
    if (node.role !== "follower") {
      node.leader = node.id;
      node.lastHeard = node.now;
      node.broadcast("Heartbeat", { sent: node.now });
    }
    node.timer("check", 50);
  },
  Heartbeat(node, msg, from) {
    if (node.leader !== null && node.leader !== from && node.now - node.lastHeard < LEASE) return;
    node.role = "follower";
    node.leader = from;
    node.lastHeard = node.now;
    node.send(from, "HeartbeatAck", { sent: msg.sent });
  },
  HeartbeatAck(node, msg, from) {
    node.acks[from] = Math.max(node.acks[from] ?? 0, msg.sent);
    if (node.role !== "follower" && fresh(node) >= 3) {
      node.role = "leader";
      node.leaseUntil = Object.values(node.acks).sort((a, b) => b - a)[1] + LEASE;
    }
  },
};

export const properties = {
  "At most one leader"(all) {
    const l = all.filter((n) => n.role === "leader" && n.now < n.leaseUntil);
    return l.length <= 1 || `${l.map((n) => n.id).join(" and ")} are both leader.`;
  },
};
export const eventually = {
  "There is a leader": (all) => all.some((n) => n.role === "leader"),
};
