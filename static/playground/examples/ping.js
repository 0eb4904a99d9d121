// n1 pings the other nodes and counts their replies.
// Change any line, and the run replays with your code.
export const title = "Ping";
export const nodes = 3;

// Runs when a node boots, and again after every restart.
export function start(node) {
  node.pongs = 0;
  if (node.id === "n1") node.timer("tick", 50);
}

// One handler for each timer and each type of message.
export const on = {
  tick(node) {
    node.broadcast("Ping");
    node.timer("tick", 200);
  },
  Ping(node, message, from) {
    node.send(from, "Pong");
  },
  Pong(node) {
    node.pongs += 1;
  },
};

// What the stage shows beside a node.
export const look = (node) => ({
  badge: node.id === "n1" && `${node.pongs} pongs`,
});
