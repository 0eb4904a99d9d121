// Raft's leader election (Ongaro and Ousterhout, 2014), without the log.
// A leader needs a majority, and a node votes at most once per term.
export const title = "Raft election";
export const nodes = 3;
export const faults =
  ["crash", "restart", "pause", "partition", "network", "clock"];

export function start(node) {
  node.disk.term ??= 0;
  node.role = "follower";
  // Random timeouts make split votes rare. The first timeout is shorter.
  node.timeout = node.random(150, 300);
  node.timer("election", node.timeout / (node.disk.term > 0 ? 1 : 4));
}

// A node that sees a higher term adopts it and becomes a follower.
function observe(node, term) {
  if (term <= node.disk.term) return;
  node.disk = { term, votedFor: null };
  node.role = "follower";
}

export const on = {
  election(node) {
    node.timeout = node.random(150, 300);
    node.timer("election", node.timeout);
    node.disk = { term: node.disk.term + 1, votedFor: node.id };
    node.role = "candidate";
    node.votes = new Set([node.id]);
    node.say(`starts an election for term ${node.disk.term}.`);
    node.broadcast("RequestVote", { term: node.disk.term });
  },
  RequestVote(node, { term }, from) {
    observe(node, term);
    const isFree = (node.disk.votedFor ?? from) === from;
    const granted = term === node.disk.term && isFree;
    node.send(from, "Vote", { term: node.disk.term, granted });
    if (!granted) return;
    node.disk.votedFor = from;
    node.timer("election", node.timeout);
  },
  Vote(node, { term, granted }, from) {
    observe(node, term);
    if (node.role !== "candidate" || term !== node.disk.term) return;
    if (granted) node.votes.add(from);
    if (node.votes.size <= nodes / 2) return;
    node.role = "leader";
    node.say(`wins term ${term} with ${node.votes.size} votes.`);
    on.heartbeat(node);
  },
  heartbeat(node) {
    if (node.role !== "leader") return;
    node.broadcast("Heartbeat", { term: node.disk.term });
    node.timer("heartbeat", 75);
    node.timer("election", node.timeout);
  },
  Heartbeat(node, { term }, from) {
    observe(node, term);
    const ownTerm = node.disk.term;
    if (term < ownTerm) return node.send(from, "Stale", { term: ownTerm });
    node.role = "follower";
    node.timer("election", node.timeout);
  },
  Stale: (node, { term }) => observe(node, term),
};

export const properties = {
  "At most one leader per term"(all, notes) {
    for (const { id, role, disk: { term } } of all) {
      if (role !== "leader" || (notes[term] ??= id) === id) continue;
      return `${notes[term]} and ${id} have both won term ${term}.`;
    }
    return true;
  },
};
export const eventually = {
  "A leader is elected": (all) => all.some(({ role }) => role === "leader"),
};

export const look = ({ role, disk, votes }) => ({
  role,
  term: disk.term,
  timeout: role !== "leader" && "election",
  rows: { "voted for": disk.votedFor ?? "–" },
  tally: role === "candidate" && { yes: votes, of: nodes, label: "votes" },
});
export const carries = ({ granted }, type) =>
  type === "Vote" && (granted ? "vote granted" : "vote refused");
