// Writes govector.log, govector-ts.log, jepsen.edn and maelstrom.edn in the formats of GoVector, Jepsen and Maelstrom.
// Those programs are not run: the clocks and the stores are simulated here.
import fs from "node:fs";
const P = {};
let ns = 1767225600000000137n;
const log = (p, text, from) => {
  const s = (P[p] ??= { vc: {}, log: [] });
  s.vc[p] = (s.vc[p] ?? 0) + 1;
  for (const k in from) s.vc[k] = Math.max(s.vc[k] ?? 0, from[k]);
  s.log.push([
    (ns += 412345n),
    `${p} {${Object.keys(s.vc)
      .sort()
      .map((k) => `"${k}":${s.vc[k]}`)
      .join(", ")}}\n${text}\n`,
  ]);
  return { ...s.vc };
};
const shards = ["shard-a", "shard-b"];
for (const p of ["coordinator", ...shards]) log(p, "Initialization Complete");
for (const tx of [1, 2]) {
  const asks = shards.map((s) => log("coordinator", `INFO Asking ${s} to prepare tx ${tx}`)),
    end = tx === 1 ? "commit" : "abort";
  const votes = shards.map((s, i) => {
    log(s, `INFO Got prepare for tx ${tx}`, asks[i]);
    const no = tx === 2 && i;
    if (no) log(s, "WARNING Row is locked");
    return log(s, `INFO Voting ${no ? "no" : "yes"} on tx ${tx}`);
  });
  for (const i of [1, 0]) log("coordinator", `INFO Got the vote of ${shards[i]}`, votes[i]);
  for (const s of shards) log(s, `INFO Got ${end} for tx ${tx}`, log("coordinator", `INFO Telling ${s} to ${end} tx ${tx}`));
  log("coordinator", `INFO Finished tx ${tx}`);
}
const all = Object.values(P).flatMap((s) => s.log),
  RE = String.raw`(?<host>\S*) (?<clock>{.*})\n(?<event>.*)`;
fs.writeFileSync("govector.log", `${RE}\n\n${all.map((e) => e[1]).join("")}`);
fs.writeFileSync("govector-ts.log", `(?<timestamp>\\d+) ${RE}\n\n${all.map((e) => e.join(" ")).join("")}`);

let t = 0;
const jepsen =
  `invoke write 1 0|invoke read nil 1|ok write 1 0|ok read 1 1|invoke cas [1_2] 2|invoke cas [1_3] 0|ok cas [1_2] 2|fail cas [1_3] 0|invoke read nil 1|ok read 2 1
info start nil :nemesis|info start [:isolated_{"n1"_#{"n2"_"n3"},_"n2"_#{"n1"},_"n3"_#{"n1"}}] :nemesis|invoke write 0 0|invoke write 4 1|ok write 4 1|info write 0 0 ,_:error_:timeout|invoke read nil 2|ok read 4 2
invoke read nil 3|ok read 2 3|invoke cas [4_3] 1|invoke read nil 3|ok cas [4_3] 1|fail read nil 3 ,_:error_[:unavailable_"no_leader,_try_\\"n2\\""]|info stop nil :nemesis
info stop nil :nemesis ,_:error_"indeterminate:_ssh_closed",_:exception_{:via_[{:type_java.io.IOException,_:message_"ssh_closed",_:at_[demo.net$heal_BANG__invoke_"net.clj"_41]}],_:trace_[[clojure.lang.AFn_run_"AFn.java"_22]],_:cause_"ssh_closed"}
info stop nil :nemesis|info stop :network-healed :nemesis|invoke read nil 2|ok read 0 2|invoke write 1 1|invoke read nil 3|ok write 1 1|ok read 1 3`.split(
    /[|\n]/,
  );
fs.writeFileSync(
  "jepsen.edn",
  jepsen
    .map((l, i) => {
      const [type, f, v, p, x = ""] = l.split(" ").map((w) => w.replace(/_(?!BANG|_)/g, " "));
      return `{:type :${type}, :f :${f}, :value ${v}, :time ${(t += 20000003 + ((i * 7919993) % 31000000))}, :process ${p}${x}, :index ${i}}\n`;
    })
    .join(""),
);

let seed = 7;
const int = (n) => (seed = (seed * 48271) % 2147483647) % n;
const store = {},
  open = [],
  lines = [],
  ids = [0, 1, 2, 3];
t = 0;
const put = (type, c, o, v, e) =>
  lines.push(
    `{:index ${lines.length}, :time ${(t += 1e6 + int(9e6))}, :type :${type}, :process ${ids[c]}, :f :${o.f}, :value [${c >> 1} ${v}]${e ? `, :error ${e}` : ""}}\n`,
  );
for (let left = 30; left || open.some(Boolean);) {
  // each operation takes effect at one step between its two lines
  const c = int(4),
    k = c >> 1,
    o = open[c];
  if (!o) {
    if (!left) continue;
    left--;
    const f = ["read", "write", "cas"][int(3)],
      a = int(3),
      b = int(3),
      n = (open[c] = { f, a, b, v: f === "read" ? "nil" : f === "write" ? a : `[${a} ${b}]` });
    put("invoke", c, n, n.v);
  } else if (!o.done) {
    o.done = true;
    if (o.f === "read") o.v = store[k] ?? "nil";
    else if (o.f === "write") store[k] = o.a;
    else if (!(k in store)) o.e = '[:key-does-not-exist "no such key"]';
    else if (store[k] !== o.a) o.e = `[:precondition-failed "wanted ${o.a}, found ${store[k]}"]`;
    else store[k] = o.b;
  } else {
    if (o.f !== "read" && int(7) === 0) {
      put("info", c, o, o.v, ":net-timeout");
      ids[c] += 4;
    } else put(o.e ? "fail" : "ok", c, o, o.v, o.e);
    open[c] = null;
  }
}
fs.writeFileSync("maelstrom.edn", lines.join(""));
