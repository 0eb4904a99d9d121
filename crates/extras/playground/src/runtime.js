// Runs inside the sandbox, beside the protocol: it provides `node` and turns a request into a call of a handler.
// The sandbox resets these variables before every request. The protocol can tamper with anything here, so the Rust side
// trusts no reply; the checks below exist because only they can name the line of a mistake.
(readNow, readSeed, readVariables, toJson, fieldsToJson, copy) => {
  const { stringify } = JSON;
  const { keys, entries, values, freeze, getPrototypeOf, setPrototypeOf, defineProperty } = Object;
  const { isArray } = Array;

  // mistake.rs has the sentence for each code. `culprit` is the function to blame if no line of the protocol is running.
  let culprit;
  const fail = (code, ...details) => {
    throw new Error(`netsplit:${stringify([culprit?.lineNumber ?? 0, code, details.map(shown)])}`);
  };
  const shown = (value) => (typeof value === "object" ? stringify(value) ?? "" : String(value)).slice(0, 120).toWellFormed();
  const isRecord = (value) => typeof value === "object" && value !== null && getPrototypeOf(value) === Object.prototype;

  // vendor/state.h writes and reads the JSON of states and messages.
  const refuse = (key) => fail("not-data", key);
  const encode = (value) => toJson(value, refuse);

  let effects, seed, settingValues, nextOperation;
  const emit = (kind, fields) => {
    if (!effects) fail("outside-handler", kind);
    effects.push(`{"${kind}":[${fields}]}`);
  };
  const asList = (key, value) => (value instanceof Set || value instanceof Map ? [...value] : value);
  const say = (...words) => {
    const sentence = words.map((word) => (typeof word === "object" ? stringify(word, asList) : String(word))).join(" ");
    emit("say", encode(sentence.slice(0, 300).toWellFormed()));
  };

  // Mulberry32.
  function nextRandom() {
    seed = ((seed ?? readSeed()) + 0x6d2b79f5) | 0;
    let bits = Math.imul(seed ^ (seed >>> 15), seed | 1);
    bits ^= bits + Math.imul(bits ^ (bits >>> 7), bits | 61);
    return ((bits ^ (bits >>> 14)) >>> 0) / 2 ** 32;
  }

  for (const name of ["Promise", "queueMicrotask", "BigInt"]) delete globalThis[name];
  Math.random = () => fail("math-random");
  const log = (...words) => effects && say(...words);
  globalThis.console = { log, info: log, warn: log, error: log };
  globalThis.structuredClone = (value) => copy(value, refuse);

  // A change to a value outside `node` would be gone by the next event, so it's better refused.
  function freezeDeeply(value) {
    if (typeof value !== "object" || value === null || Object.isFrozen(value)) return;
    const isCollection = value instanceof Set || value instanceof Map;
    if (isCollection) for (const name of ["add", "set", "delete", "clear"]) defineProperty(value, name, { value: () => fail("shared-value") });
    freeze(value);
    for (const part of isCollection ? value.values() : values(value)) freezeDeeply(part);
  }

  const EXPORTS = ["title", "nodes", "settings", "start", "on", "commands", "properties", "eventually", "faults", "look"];

  function readNodes(nodes) {
    const isCount = Number.isInteger(nodes) && nodes >= 1 && nodes <= 32;
    const list = isCount ? Array.from({ length: nodes }, (_, index) => `n${index + 1}`) : nodes;
    if (!isArray(list)) fail("nodes");
    return list.map((node) => ({ name: String(node?.name ?? node), kind: String(node?.kind ?? "node") }));
  }

  // The names and defaults in a command's second parameter: `{ key = "x", value }`.
  function readArguments(command) {
    const pattern = String(command).split(")")[0].split("{")[1]?.split("}")[0] ?? "";
    return pattern.split(",").filter((part) => part.trim()).map((part) => {
      const [name, preset = "1"] = part.split("=").map((side) => side.trim());
      return [name.split(":")[0].trim(), "\"'`".includes(preset[0]) ? preset.slice(1, -1) : preset];
    });
  }

  // Each fault becomes its name and its bound, if it has one: `{ jumpMs: 50 }` is `["jumpMs", 50]`.
  const readFault = (fault) =>
    isRecord(fault) ? entries(fault).map(([name, bound]) => [name, Number.isFinite(bound) ? bound : -1]) : [[String(fault), null]];

  return (protocol) => {
    const { title = "", settings = {}, start, on = {}, commands = {}, properties = {}, eventually = {}, faults, look } = protocol;
    const { channels = "unreliable", measurements = {} } = protocol;
    const variables = readVariables(true);
    for (const name of EXPORTS) if (name in variables && !(name in protocol)) fail("not-exported", name);
    // A program can have variables of its own with these two names, so only a value that suits the export counts.
    if (variables.channels === "fifo" && !("channels" in protocol)) fail("not-exported", "channels");
    const isTable = isRecord(variables.measurements) && typeof values(variables.measurements)[0] === "function";
    if (isTable && !("measurements" in protocol)) fail("not-exported", "measurements");
    if (channels !== "fifo" && channels !== "unreliable") fail("channels");
    const nodes = readNodes(protocol.nodes);
    const names = nodes.map(({ name }) => name);
    const handlerNames = keys(on);
    for (const [name, table] of entries({ on, commands, properties, eventually, measurements })) {
      if (!isRecord(table) || values(table).some((entry) => typeof entry !== "function")) fail("not-functions", name);
    }
    for (const [name, entry] of entries({ start, look })) if (entry !== undefined && typeof entry !== "function") fail("not-function", name);
    if (faults !== undefined && !isArray(faults)) fail("faults");

    const describeSetting = ([name, setting], index) => {
      const { value, unit = "", about = "" } = setting ?? {};
      const scale = unit === "ms" ? 1000 : 1;
      const isSwitch = typeof value === "boolean";
      const stored = isSwitch || typeof value === "number" ? value * scale : NaN;
      if (!Number.isSafeInteger(stored) || stored < 0) fail("setting", name);
      settingValues.push(stored);
      defineProperty(setting, "value", { get: () => (isSwitch ? settingValues[index] > 0 : settingValues[index] / scale) });
      return [name, stored, isSwitch ? "switch" : String(unit), String(about)];
    };
    const describeFunction = ([name, code]) => [name, code.lineNumber ?? 0, String(code).split("\n").length];
    settingValues = [];
    const manifest = stringify([
      String(title),
      nodes.map(({ name, kind }) => [name, kind]),
      entries(settings).map(describeSetting),
      start ? describeFunction(["start", start]) : null,
      ...[on, commands, properties, eventually].map((table) => entries(table).map(describeFunction)),
      values(commands).map(readArguments),
      faults?.flatMap(readFault) ?? null,
      channels === "fifo",
      entries(measurements).map(describeFunction),
    ]);
    values(variables).forEach(freezeDeeply);
    const reassignable = entries(readVariables(false)).filter(([, value]) => typeof value !== "function");

    const handlerIndex = (method, name) => {
      const index = handlerNames.indexOf(name);
      return index < 0 ? fail("no-handler", method, name, handlerNames.join(", ")) : index;
    };
    const send = (method, receivers, name, message = {}) => {
      const indices = receivers.map((to) => (names.includes(to) ? names.indexOf(to) : fail("no-node", to, names.join(", "))));
      emit("send", `[${indices.join()}],${handlerIndex(method, name)},${encode(message)}`);
    };
    // In `retry:n2`, the handler is `retry` and the key is `n2`.
    const timerFields = (method, name) => {
      const colon = typeof name === "string" && !handlerNames.includes(name) ? name.indexOf(":") : -1;
      if (colon < 0) return `${handlerIndex(method, name)},null`;
      return `${handlerIndex(method, name.slice(0, colon))},${encode(name.slice(colon + 1).toWellFormed())}`;
    };
    const asText = (value) => (value === undefined || value === null ? "null" : encode(typeof value === "string" ? value : encode(value)));

    const handlers = { start: [start], on: values(on), command: values(commands) };
    const conditions = [...entries(properties), ...entries(eventually)];
    // Every call starts by copying the heap, so the nodes share all that they can.
    const disks = [];
    let running = 0;
    const othersOf = (index) => names.filter((other) => other !== names[index]);
    const methods = {
      send: (to, name, message) => send("send", isArray(to) ? to : [to], name, message),
      broadcast: (name, message) => send("broadcast", othersOf(running), name, message),
      timer(name, ms, data = {}) {
        const timer = timerFields("timer", name);
        if (typeof ms !== "number" || !(ms >= 0 && ms <= 1e9)) fail("delay", ms);
        emit("timer", `${timer},${Math.round(ms * 1000)},${encode(data)}`);
      },
      cancel: (name) => emit("cancel", timerFields("cancel", name)),
      random(low, high) {
        if (!effects) fail("outside-handler", "random");
        if (!Number.isInteger(low) || !Number.isInteger(high) || low > high) fail("range", low, high);
        return low + Math.floor(nextRandom() * (high - low + 1));
      },
      say,
      invoke(operation, key, value) {
        const isCas = operation === "cas";
        if (operation !== "read" && operation !== "write" && !isCas) fail("operation", operation);
        if (isCas && !(isArray(value) && value.length === 2)) fail("cas", value);
        emit("invoke", `"${operation}",${encode(String(key))},${asText(isCas ? value[1] : value)},${asText(isCas ? value[0] : null)}`);
        return nextOperation++;
      },
      respond(number, value) {
        if (!Number.isInteger(number) || number < 1 || number >= nextOperation) fail("respond", number);
        emit("respond", `${number},${asText(value)}`);
      },
    };
    const builtIn = (object, name, get) => defineProperty(object, name, { get, set: () => fail("reserved", name) });
    const common = {};
    // A handler is given its node's time. Code that sees all the nodes is given the true time, and for each skewed clock
    // the time at which it was set, its reading then and its drift. The sum must round as `SkewedClock::local_time` does.
    let clocks;
    function readClock(index) {
      const clock = clocks?.[index];
      if (!clock) return readNow();
      const passed = Math.round(readNow() * 1000) - clock[0];
      return Math.max(0, clock[1] + passed + Math.trunc((passed * clock[2]) / 1e6)) / 1000;
    }
    const run = builtIn({}, "now", readNow);
    for (const [name, method] of entries(methods)) builtIn(common, name, () => method);
    const prototypes = nodes.map(({ name, kind }, index) => {
      const prototype = Object.create(common);
      builtIn(prototype, "id", () => name);
      builtIn(prototype, "now", () => readClock(index));
      builtIn(prototype, "kind", () => kind);
      builtIn(prototype, "others", () => othersOf(index));
      const set = (disk) => (disks[index] = isRecord(disk) ? disk : fail("reserved", "disk"));
      return defineProperty(prototype, "disk", { get: () => disks[index], set });
    });

    // While `look` or a property runs, this notices a field that no code ever sets. missing_field.rs defines `unassigned`.
    let missing = null;
    const watcher = {};
    for (const name of unassigned) {
      const get = () => void (missing ??= `${name} ${parseInt(new Error().stack.split("protocol.js:")[1])}`);
      const set = function (value) {
        defineProperty(this, name, { value, writable: true, enumerable: true, configurable: true });
      };
      if (!(name in watcher)) defineProperty(watcher, name, { get, set });
    }

    const asNode = (index, memory, disk) => {
      disks[index] = disk;
      return setPrototypeOf(memory, prototypes[index]);
    };

    // What follows runs for every event, so it avoids spreading and destructuring arrays, which are slow in QuickJS.
    function describeLook(node) {
      if (look) setPrototypeOf(common, watcher);
      const { role, badge, term } = (look ? (culprit = look)(node) : { role: node.role, term: node.term ?? node.disk.term }) ?? {};
      const isShown = (text) => text || text === 0;
      const badges = isArray(badge) ? badge.filter(isShown).map(shown) : isShown(badge) ? [shown(badge)] : [];
      return encode([role ? shown(role) : null, badges, term >= 0 && Number.isSafeInteger(term) ? term : null]);
    }

    function handle(currentSettings, table, number, index, operation, memory, disk, payload, from) {
      settingValues = currentSettings;
      const node = asNode(index, memory, disk);
      effects = [];
      running = index;
      nextOperation = operation;
      culprit = handlers[table][number];
      if (culprit?.(node, payload, names[from])?.then) fail("async");
      if (reassignable.length > 0) {
        const now = readVariables(false);
        for (const [name, value] of reassignable) if (!Object.is(now[name], value)) fail("shared-variable", name);
      }
      const reply = `[${fieldsToJson(node, refuse)},${encode(disks[index])},[${effects.join()}],`;
      effects = undefined;
      return `${reply}${describeLook(node)},${encode(missing)}]`;
    }

    // `states` has three entries for each node that is up: its index, its memory and its disk.
    function readStates(states, skewedClocks) {
      clocks = skewedClocks;
      const all = [];
      for (let at = 0; at < states.length; at += 3) {
        const memory = states[at + 1];
        // A solution could hide these behind fields of its own, to deceive its examiner.
        delete memory.id, delete memory.kind, delete memory.disk, delete memory.others, delete memory.now;
        all.push(asNode(states[at], memory, states[at + 2]));
      }
      return all;
    }

    function check(currentSettings, states, notes, skewedClocks) {
      settingValues = currentSettings;
      setPrototypeOf(common, watcher);
      const all = readStates(states, skewedClocks);
      const judge = (condition) => {
        culprit = condition[1];
        const verdict = culprit(all.slice(), notes, run);
        if (typeof verdict === "string") return verdict.slice(0, 300).toWellFormed();
        return verdict === true ? null : verdict === false ? "" : fail("verdict", condition[0], verdict);
      };
      return `[${encode(conditions.map(judge))},${encode(notes)},${encode(missing)}]`;
    }

    function measure(currentSettings, states, notes, skewedClocks, messages, operations, number) {
      settingValues = currentSettings;
      const measurement = entries(measurements)[number];
      const value = (culprit = measurement[1])(readStates(states, skewedClocks), notes, { now: readNow(), messages, operations });
      if (typeof value === "number") return encode(isFinite(value) ? String(Number(value.toPrecision(Math.abs(value) < 1000 ? 4 : 15))) : null);
      return encode(typeof value === "string" ? shown(value) : value === undefined || value === null ? null : fail("measurement", value));
    }

    // What follows runs only when the stage is drawn (picture/mod.rs). `undefined` becomes `null`, so that its field keeps its room.
    const asPlainData = (key, value) => {
      if (value instanceof Set) return [...value];
      if (value instanceof Map) return Object.fromEntries(value);
      const isText = typeof value === "string" || typeof value === "function" || (typeof value === "number" && !isFinite(value));
      return isText ? String(value).toWellFormed() : value ?? null;
    };
    const drawn = (value) => stringify(value, asPlainData);
    const drawing = (describe) => (currentSettings, ...rest) => {
      settingValues = currentSettings;
      return drawn(describe(...rest));
    };
    const optional = (name) => {
      if (typeof variables[name] === "function" && !(name in protocol)) fail("not-exported", name);
      if (name in protocol && typeof protocol[name] !== "function") fail("picture-function", name);
      return protocol[name];
    };
    const lookAt = (node) => {
      const result = look?.(node);
      return result === node ? null : result;
    };
    const started = (index) => {
      const node = {};
      handle(settingValues, "start", 0, index, 1, node, {}, {}, -1);
      return node;
    };
    const shared = (one, other, merge) => Object.fromEntries(entries(one).map(([key, value]) => [key, merge(value, other?.[key], key)]));
    const ifEqual = (one, other) => (drawn(one) === drawn(other) ? one : null);
    // A crashed node has no memory, so it shows only what is the same with and without any.
    function crashedLook(index, disk) {
      const [some, none] = [started(index), {}].map((memory) => lookAt(asNode(index, memory, disk)));
      const merge = (one, other, key) => (key === "rows" && isRecord(one) ? shared(one, other, ifEqual) : ifEqual(one, other));
      return shared(none ?? {}, some, (one, other, key) => (key === "dial" ? null : merge(one, other, key)));
    }
    const pictures = {
      firstLook: drawing((index) => look && lookAt(started(index))),
      liveLook: drawing((index, disk, memory) => lookAt(asNode(index, memory, disk))),
      crashedLook: drawing(crashedLook),
      firstFigure: drawing(() => optional("figure")?.(names.map((_, index) => started(index)), {}, run)),
      liveFigure: drawing((states, notes, skewedClocks) => optional("figure")?.(readStates(states, skewedClocks), notes, run)),
      status: drawing((states, notes, skewedClocks) => optional("status")?.(readStates(states, skewedClocks), notes, run)),
      hasCarries: drawing(() => optional("carries") !== undefined),
      carried: drawing((message, type) => optional("carries")?.(message, type)),
    };

    // QuickJS creates a built-in method when it's first used. Doing that now puts it in the snapshot.
    for (const name of ["map", "filter", "slice", "join", "push", "indexOf", "includes", "some", "every", "find"]) Array.prototype[name];
    "".slice(0).toWellFormed(Number.isSafeInteger, Math.round, Math.floor, Math.max);

    return { describe: () => manifest, handle, check, measure, ...pictures };
  };
};
