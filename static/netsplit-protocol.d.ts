// Types for a protocol in Netsplit's playground (docs/playground.md). Put this file next to your protocol, and name the
// type of each export in a comment:
//
//   // @ts-check
//   /** @type {import("./netsplit-protocol").Handlers} */
//   export const on = { Ping(node, message, from) { node.send(from, "Pong"); } };
//
// To have your own fields checked too, describe the node's memory and its disk:
//
//   /** @typedef {{ acked: string[] }} State */
//   /** @typedef {{ latest: number }} Disk */
//   /** @type {import("./netsplit-protocol").Start<State, Disk>} */
//   export function start(node) { node.acked = []; node.disk.latest ??= 0; }

/** Fields of any name and type. Use only numbers, strings, booleans, `null`, arrays, plain objects, sets and maps. */
export type Fields = Record<string, any>;

/** What `look` and the properties can read, besides the node's memory. */
export interface NodeInfo<Disk = Fields> {
  /** The node's name, such as `n1`. */
  readonly id: string;
  /** The kind that `nodes` gives it, or `node`. */
  readonly kind: string;
  /** The names of all other nodes, including clients and crashed nodes. */
  readonly others: string[];
  /** The time on this node's own clock, in milliseconds. In a property, it's the true time of the event. */
  readonly now: number;
  /** The data that survives a crash. It starts as `{}`. */
  disk: Disk;
}

/** What only `start`, handlers and commands can use. */
export interface NodeActions {
  /** Sends a copy of `message` to one node or several. `type` must be a key of `on`. */
  send(to: string | readonly string[], type: string, message?: unknown): void;
  /** Sends a message to every node in `others`. A crash can't interrupt it; to model that, send one message per timer event. */
  broadcast(type: string, message?: unknown): void;
  /** Runs `on[name]` once, after `ms` milliseconds. Setting a timer again replaces it, and a crash cancels it. */
  timer(name: string, ms: number): void;
  /** Cancels the timer with this name, if it's set. */
  cancel(name: string): void;
  /** Returns a whole number from `low` to `high`, inclusive. The same seed gives the same numbers. */
  random(low: number, high: number): number;
  /** Adds a sentence to the story, after the node's name: `node.say("votes for n2.")`. A change of role is always added too. */
  say(...words: unknown[]): void;
  /**
   * Records the start of a client's operation for the linearizability check, and returns its number.
   * The verdict becomes "unknown" if more than 8 operations are open on one key, or more than 64 in all.
   */
  invoke(operation: "read" | "write", key: string | number, value?: unknown): number;
  /** Records the end of an operation that this node has invoked. For a read, pass the value that was read. */
  respond(number: number, value?: unknown): void;
}

/** A node as its handlers see it. `State` is its memory, which a crash erases. */
export type Node<State = Fields, Disk = Fields> = State & NodeInfo<Disk> & NodeActions;

/** A node as `look` and the properties see it: they can read its state, but can't make it act. */
export type NodeView<State = Fields, Disk = Fields> = Readonly<State & NodeInfo<Disk>>;

/** `title`: the protocol's name in the page. */
export type Title = string;

/** `nodes`: a number from 1 to 16 (for n1, n2, …) or a list of nodes. The search never crashes one of the kind `client`. */
export type Nodes = number | readonly (string | { name: string; kind?: string })[];

/** One entry of `settings`. */
export interface Setting {
  /** A whole number from 0, or a boolean. `true` makes it a rule that readers can switch off. */
  readonly value: number | boolean;
  /** Marks the number as a time in milliseconds. */
  unit?: "ms";
  /** The explanation that the page shows. */
  about?: string;
}

/** `settings`, read as `settings.timeout.value`. Annotate it with `@satisfies`, so that each value keeps its own type. */
export type Settings = Record<string, Setting>;

/** `start`: runs when a node boots, and again after every restart. */
export type Start<State = Fields, Disk = Fields> = (node: Node<State, Disk>) => void;

/** `on`: one handler for each timer and each type of message. A timer's handler needs only `node`. */
export type Handlers<State = Fields, Disk = Fields> = Record<string, (node: Node<State, Disk>, message: any, from: string) => void>;

/** `commands`: buttons on a node. Write the second parameter as `{ key = "x", value }`, because the page reads its inputs from there. */
export type Commands<State = Fields, Disk = Fields> = Record<string, (node: Node<State, Disk>, args: Fields) => void>;

/**
 * Returns `true` if the property holds, and otherwise `false` or a sentence that says what is wrong.
 * `all` has the nodes that aren't crashed. `notes` starts as `{}`, is shared by all properties and is kept between events.
 * Properties run only after events, never between them.
 */
export type Property<State = Fields, Disk = Fields, Notes = Fields> = (all: NodeView<State, Disk>[], notes: Notes) => boolean | string;

/** `properties`: safety properties by name. Each must hold after every event. */
export type Properties<State = Fields, Disk = Fields, Notes = Fields> = Record<string, Property<State, Disk, Notes>>;

/** `eventually`: liveness properties by name. Each is violated if it stays false for 2 seconds without a fault; a sentence that it returns is shown. */
export type Eventually<State = Fields, Disk = Fields, Notes = Fields> = Properties<State, Disk, Notes>;

/** `faults`: what the search can do to the protocol. The default is everything except `clock`. */
export type Faults = readonly ("crash" | "restart" | "pause" | "partition" | "network" | "clock")[];

/** The roles that have a look of their own. */
export type Role =
  | "leader" | "primary" | "coordinator" | "candidate" | "waiting" | "holder" | "sender"
  | "done" | "committed" | "failed" | "aborted" | "client";

/** Up to 16 characters beside a node. `false`, `null`, `undefined` and `""` show nothing. */
export type Badge = string | number | false | null | undefined;

/** A part that is absent stays blank and keeps its room, so you can write `condition && value`. */
export type Blank = false | null | undefined;

/** A few words, optionally in a colour. */
export type Words = string | number | { text: string | number; tone?: "good" | "warning" | "bad" | Blank };

/** A piece of data. An object without `text` shows its other values. */
export type Cell = string | number | {
  text?: string | number;
  /** Shown above the text in a log. It also selects the colour. */
  term?: number;
  /** A whole number that selects one of six colours; 0 is white. */
  colour?: number;
  pending?: boolean;
  lost?: boolean;
  /** On a message, the position in the logs between which the cell travels, counting from 1. */
  index?: number;
  [other: string]: unknown;
};

/** A number of voters, or the voters themselves. */
export type Voters = number | readonly unknown[] | ReadonlySet<unknown>;

/** One whole number per node, in the order of `nodes` or by name. */
export type VectorClock = readonly number[] | Record<string, number>;

export type Icon =
  | "server" | "database" | "crown" | "hand" | "star" | "tick" | "bank" | "gear" | "pickaxe" | "fork" | "document" | "clock" | "eye" | "flag";

/** How the stage draws a node. The parts of its card appear in the order in which you write them. */
export interface Appearance {
  /** Any word of up to 16 characters; a `Role` also changes the node's symbol or colour. */
  role?: Role | (string & {}) | false | null;
  /** One badge, or up to three. */
  badge?: Badge | readonly Badge[];
  /** The node's term or epoch, a whole number from 0. */
  term?: number | null;
  /** Replaces the role and term in the card's header. */
  status?: string | Blank;
  icon?: Icon | Blank;
  /** Nodes with the same group share a labelled region. */
  group?: string | Blank;
  /** The name of a timer, shown as a bar under the header. */
  timeout?: string | Blank;
  /** The `node.now` at which each waiting request arrived. A request is red after `tooLong` ms, or 1,000 by default. */
  queue?: readonly number[] | { arrivals: readonly number[]; tooLong?: number } | Blank;
  /** What a client says. The default is its latest `node.invoke`. */
  bubble?: Words | Blank;
  /** The whole log, oldest entry first. The card shows its end, and a blank entry is a hole. */
  log?: readonly (Cell | Blank)[] | Blank;
  /** How many entries of `log` are committed. */
  commit?: number | Blank;
  cells?: readonly Cell[] | ReadonlySet<Cell> | Blank;
  /** Up to 8 names with their values. A value can be `Words`, or `{ text, locked: true }` for a padlock. */
  rows?: Record<string, unknown> | ReadonlyMap<string, unknown> | Blank;
  /** One value in large type. */
  value?: Words | Blank;
  note?: Words | Blank;
  /** One dot per voter, below the card. `needed` defaults to a majority. */
  tally?: { yes?: Voters; no?: Voters; of: Voters; needed?: number; label?: string } | Blank;
  /** A bar: a share from 0 to 1, or `value` out of `of`. */
  gauge?: number | { value: number; of?: number; label?: string } | Blank;
  /** A clock face with its error, given the clock's reading in ms, such as `node.now + node.offset`. */
  dial?: number | Blank;
  /** For each of up to 64 pieces of a whole, whether the node has it. */
  pieces?: readonly boolean[] | Blank;
  vectorClock?: VectorClock | Blank;
}

/** `look`: runs after each of a node's events. Without it, the stage uses `node.role` and either `node.term` or `node.disk.term`. */
export type Look<State = Fields, Disk = Fields> = (node: NodeView<State, Disk>) => Appearance | undefined;

/** `carries`: what a message shows while it travels. If it returns nothing, the message shows its type. */
export type Carries = (message: any, type: string) =>
  | string | number | Blank | void
  | { text?: string; cells?: readonly Cell[] | Blank; vectorClock?: VectorClock | Blank; dot?: boolean; minor?: boolean; hidden?: boolean };

/** The parts of the picture that belong to no single node. */
export interface Figures {
  note?: Words | Blank;
  /** Up to 4 named curves of `[x, y]` points, with `y` from 0 upwards. `x` and `y` name the axes. */
  chart?: { x?: string; y?: string; curves: Record<string, readonly (readonly number[])[]> } | Blank;
  /** A tree of blocks, parents first. `nodes` are the nodes that build on a block. */
  blocks?: readonly { id: string | number; parent?: string | number | null; text?: string; nodes?: readonly string[] }[] | Blank;
  /** The space-time diagram, with the cards at the head of its lanes. */
  spaceTime?: boolean;
  /** A shared line between two rows of cards. All messages travel along it. */
  bus?: boolean;
}

/** `figure`: takes the same arguments as a property, but its changes to `notes` aren't kept. */
export type Figure<State = Fields, Disk = Fields, Notes = Fields> = (all: NodeView<State, Disk>[], notes: Notes) => Figures | undefined;
