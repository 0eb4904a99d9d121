// Leader election in a ring (Chang and Roberts, 1979). IDs travel around
// the ring, and only the highest gets all the way back to its owner.
export const title = "Ring election";
// This is the order of the ring. Reorder it and count the messages.
export const nodes = ["n1", "n4", "n2", "n5", "n3"];
// A single crash or lost message can stop the election for good.
export const faults = ["pause", "clock"];

const idOf = (name) => Number(name.slice(1));
const next = (node) => nodes[(nodes.indexOf(node.id) + 1) % nodes.length];

export function start(node) {
  node.role = "follower";
  node.leader = null;
  // Any number of nodes can start the election at the same time.
  if (node.id === "n1" || node.id === "n2") nominate(node);
}

function nominate(node) {
  node.role = "candidate";
  node.say(`sends its own ID to ${next(node)}.`);
  node.send(next(node), "Election", { candidate: node.id });
}

export const on = {
  Election(node, { candidate }) {
    if (candidate === node.id) {
      node.role = "leader";
      node.leader = node.id;
      node.say("gets its own ID back, so no other ID is higher.");
      node.send(next(node), "Elected", { leader: node.id });
    } else if (idOf(candidate) > idOf(node.id)) {
      node.role = "defeated";
      node.send(next(node), "Election", { candidate });
    } else {
      node.say(`discards the ID of ${candidate}: its own is higher.`);
      if (node.role === "follower") nominate(node);
    }
  },
  Elected(node, { leader }) {
    if (leader === node.id) return;
    node.role = "follower";
    node.leader = leader;
    node.send(next(node), "Elected", { leader });
  },
};

export const properties = {
  "Only the highest ID is elected": (all) => {
    const highest = Math.max(...nodes.map(idOf));
    const wrong = all.find(({ leader }) =>
      leader && idOf(leader) < highest);
    return !wrong || `${wrong.leader} has won instead of n${highest}.`;
  },
};

export const eventually = {
  "Every node knows the leader": (all) => all.every((node) => node.leader),
};

export const look = (node) => ({
  role: node.role,
  badge: node.leader && `leader: ${node.leader}`,
});
