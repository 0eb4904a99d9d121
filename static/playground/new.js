export const title = "My protocol";
export const nodes = 3;

// Runs when a node boots, and again after every restart.
// Only `node.disk` survives a crash.
export function start(node) {
  node.timer("tick", node.random(50, 100));
}

// One handler for each timer and each type of message.
export const on = {
  tick(node) {
    node.broadcast("Hello", { number: 1 });
  },
  Hello(node, { number }, from) {},
};

// Checked after every event: return true, or a sentence about the problem.
export const properties = {
  // "Nothing bad happens": (all) => true,
};

// These must become true once the faults have ended.
export const eventually = {
  // "Something good happens": (all) => true,
};
