// A small seeded Raft that prints a course log, with bugs to switch on.
//   node raft.mjs ok|two-leaders|commit-back|figure8 [SEED] > raft-NAME.log
// What is really wrong, and in which lines, goes to stderr.
import { pathToFileURL } from "node:url";
const pad = (n, w) => String(n).padStart(w, "0");
const ents = (es) => `[${es.map((e) => `{${e.cmd} ${e.term}}`).join(" ")}]`;
const TOPIC = {
  boot: "PERS",
  cand: "TIMR",
  ask: "VOTE",
  grant: "VOTE",
  deny: "VOTE",
  got: "VOTE",
  lead: "LEAD",
  down: "TERM",
  start: "CLNT",
  send: "LOG1",
  take: "LOG2",
  refuse: "DROP",
  ack: "LOG1",
  commit: "CMIT",
  apply: "CMIT",
  test: "TEST",
};
// Four students. s is the node that prints, p its peer, m a message.
export const STYLES = {
  arrows: {
    head: (t, k, s) => `${pad(t, 6)} ${k} S${s.id} `,
    boot: (s) => `Up at T${s.term}, VF:${s.vote}, ${s.log.length - 1} entries`,
    cand: (s) => `Election timer fired, converting to Candidate for T${s.term}`,
    ask: (s, p) => `-> S${p} Asking for vote at T${s.term}`,
    grant: (s, p) => `Giving vote to S${p} at T${s.term}`,
    deny: (s, p, why) => `No vote for S${p} at T${s.term}: ${why}`,
    got: (_s, p, m) => `<- S${p} Vote arrived (T${m.asked})`,
    lead: (s) => `Has a majority for T${s.term} (${s.votes.size}), converting to Leader`,
    down: (s, old) => `Saw a newer term (${s.term} > ${old}), converting to Follower`,
    start: (s, c, i) => `New command ${c} at index ${i}, T${s.term}`,
    send: (_s, p, m) => `-> S${p} AppendEntries T:${m.term} PLI:${m.prev} PLT:${m.prevTerm} LC:${m.commit} ${ents(m.es)}`,
    take: (s, p, m) => `<- S${p} Took ${m.es.length} entries after ${m.prev}, last index now ${s.log.length - 1}`,
    refuse: (_s, p, why) => `<- S${p} Refusing AppendEntries: ${why}`,
    ack: (s, p, m) => `<- S${p} Append ${m.ok ? "ok" : "refused"}, NI:${s.next[p]} MI:${s.match[p]}`,
    commit: (s) => `Advancing commitIndex to ${s.commit}`,
    apply: (_s, i, c) => `Applying command ${c} at index ${i}`,
    test: (_s, w) => w,
  },
  termColumn: {
    head: (t, k, s) => `${pad(t, 6)} T${pad(s.term, 4)} ${k} S${s.id} `,
    topic: { apply: "APLY", cand: "VOTE", down: "LOG1" },
    boot: (s) => `Loaded state, VotedFor=${s.vote}, LastIdx=${s.log.length - 1}`,
    cand: (s, was) => `${was}->Candidate, going for T${s.term}`,
    ask: (s, p) => `-> S${p}, RequestVote, Last=[${s.log.length - 1}]T${s.log.at(-1).term}`,
    grant: (_s, p) => `-> S${p}, Vote given`,
    deny: (_s, p, why) => `-> S${p}, Vote refused, ${why}`,
    got: (_s, p, m) => `<- S${p}, RequestVote reply, T${m.term}, granted=true`,
    lead: (s) => `Now Leader in T${s.term}`,
    down: (s, old, was) => `${was}->Follower, T${old}->T${s.term}`,
    start: (s, c, i) => `Leader takes cmd ${c} as [${i}]T${s.term}`,
    send: (_s, p, m) => `-> S${p}, Append, Prev=[${m.prev}]T${m.prevTerm}, Len=${m.es.length}, LeaderCommit=${m.commit}`,
    take: (s, p, m) => `<- S${p}, Stored (${m.prev}, ${m.prev + m.es.length}], LastIdx=${s.log.length - 1}`,
    refuse: (_s, p, why) => `<- S${p}, Append refused, ${why}`,
    ack: (s, p, m) => `<- S${p}, Append reply, ok=${m.ok}, Next=${s.next[p]}`,
    commit: (s, old) => `${s.role} moves the commit index ${old}->${s.commit}`,
    apply: (_s, i, c) => `Apply [${i}], cmd=${c}`,
    test: (_s, w) => `tester: ${w}`,
  },
  nodeFirst: {
    head: (t, k, s) => `${pad(t, 6)} S${s.id} ${k} `,
    boot: (s) => `started, term=${s.term} votedFor=${s.vote}`,
    cand: (s) => `timed out, starting election for term ${s.term}`,
    ask: (s, p) => `sending RequestVote to S${p} term=${s.term}`,
    grant: (s, p) => `voted for S${p} in term ${s.term}`,
    deny: (_s, p, why) => `won't vote for S${p} (${why})`,
    got: (_s, p) => `received vote from S${p}`,
    lead: (s) => `won the election, became leader term=${s.term}`,
    down: (s, old) => `steps down to follower, term ${old} -> ${s.term}`,
    start: (_s, c, i) => `Start(${c}) index=${i}`,
    send: (_s, p, m) => `sending ${m.es.length ? "AppendEntries" : "heartbeat"} to S${p} prevLogIndex=${m.prev} n=${m.es.length} leaderCommit=${m.commit}`,
    take: (_s, p, m) => `received AppendEntries from S${p} prevLogIndex=${m.prev} n=${m.es.length} leaderCommit=${m.commit}`,
    refuse: (_s, p, why) => `rejected AppendEntries from S${p} (${why})`,
    ack: (s, p, m) => `reply from S${p} success=${m.ok} nextIndex=${s.next[p]}`,
    commit: (s) => `set commitIndex=${s.commit}`,
    apply: (_s, i, c) => `applied index=${i} command=${c}`,
    test: (_s, w) => w,
  },
  roleTag: {
    head: (t, k, s) => `${pad(t, 6)} ${k} S${s.id} [${s.role} T${s.term}] `,
    topic: { cand: "ROLE", lead: "ROLE", down: "ROLE", boot: "INFO" },
    boot: (s) => `boot with log ${ents(s.log.slice(1).slice(-4))}`,
    cand: () => `no word from a leader, campaigning`,
    ask: (_s, p) => `ask S${p} for a vote`,
    grant: (_s, p) => `grant vote to S${p}`,
    deny: (_s, p, why) => `deny S${p}, ${why}`,
    got: (_s, p) => `got a yes from S${p}`,
    lead: (s) => `elected with ${s.votes.size} votes`,
    down: (_s, old) => `back to follower, my term was ${old}`,
    start: (_s, c, i) => `client gave me ${c}, goes to slot ${i}`,
    send: (_s, p, m) => `send AE to S${p} prev ${m.prev}/${m.prevTerm} entries ${ents(m.es)}`,
    take: (s, p, _m) => `recv AE from S${p}, log has ${s.log.length - 1} entries`,
    refuse: (_s, p, why) => `recv AE from S${p}, bad: ${why}`,
    ack: (s, p, m) => `AE reply from S${p} {${m.term} ${m.ok}} match ${s.match[p]}`,
    commit: (s, old) => `commit index from ${old} to ${s.commit} (entry of term ${s.log[s.commit].term})`,
    apply: (_s, i, c) => `apply idx ${i} cmd ${c}`,
    test: (_s, w) => w,
  },
};
export function run({ seed, style, bug, tests, max = 600 }) {
  const rnd = () => {
    seed = (seed + 0x6d2b79f5) | 0;
    let t = Math.imul(seed ^ (seed >>> 15), 1 | seed);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) / 2 ** 32;
  };
  const int = (a, b) => a + Math.floor(rnd() * (b - a + 1)),
    ms = (a, b) => int(a * 10, b * 10);
  const W = STYLES[style],
    out = [],
    found = [];
  let now = 30,
    failed = false;
  for (const test of tests) {
    const N = test.n,
      began = now,
      queue = [],
      nodes = [],
      leaders = new Map(),
      applied = new Map();
    let rpcs = 0,
      error,
      done = false;
    const at = (d, f) => {
      const t = now + d;
      let i = queue.length;
      while (i && queue[i - 1].t > t) i--;
      queue.splice(i, 0, { t, f });
    };
    const say = (s, k, ...a) => out.push(W.head(now, W.topic?.[k] ?? TOPIC[k], s) + W[k](s, ...a));
    const peers = (s) => nodes.map((n) => n.id).filter((p) => p !== s.id);
    const send = (s, p, m) => {
      if (m.k === "ask" || m.k === "append") rpcs++;
      if (!s.linked || rnd() < (test.loss ?? 0)) return;
      at(rnd() < (test.late ?? 0) ? ms(60, test.latest ?? 250) : ms(0.3, test.delay ?? 3), () => {
        const r = nodes[p];
        if (r.up && r.linked) receive(r, s.id, m);
      });
    };
    const arm = (s) => {
      const mine = ++s.timer;
      at(ms(300, 500), () => {
        if (s.up && s.timer === mine && s.role !== "Leader") campaign(s);
      });
    };
    const boot = (id) => {
      const old = nodes[id],
        s = (nodes[id] = {
          id,
          up: true,
          linked: true,
          role: "Follower",
          timer: 0,
          commit: 0,
          applied: 0,
          term: old?.term ?? 0,
          log: old?.log ?? [{ term: 0 }],
          vote: bug === "forget-vote" ? -1 : (old?.vote ?? -1),
        });
      say(s, "boot");
      arm(s);
    };
    const campaign = (s) => {
      const was = s.role;
      s.term++;
      s.role = "Candidate";
      s.vote = s.id;
      s.votes = new Set([s.id]);
      say(s, "cand", was);
      arm(s);
      for (const p of peers(s)) {
        say(s, "ask", p);
        send(s, p, { k: "ask", term: s.term, last: s.log.length - 1, lastTerm: s.log.at(-1).term });
      }
    };
    const replicate = (s) => {
      for (const p of peers(s)) {
        const prev = s.next[p] - 1,
          m = { k: "append", term: s.term, prev, prevTerm: s.log[prev].term, es: s.log.slice(prev + 1), commit: s.commit };
        say(s, "send", p, m);
        send(s, p, m);
      }
    };
    const beat = (s, term) => {
      if (s.up && s.role === "Leader" && s.term === term) {
        replicate(s);
        at(ms(150, 152), () => beat(s, term));
      }
    };
    const commit = (s, to) => {
      const old = s.commit;
      if (to === old) return;
      s.commit = to;
      say(s, "commit", old);
      if (to < old)
        found.push({
          kind: "commit-back",
          lines: [s.commitLine, out.length],
          text: `S${s.id}'s commit index goes from ${old} to ${to}`,
        });
      s.commitLine = out.length;
      while (s.applied < s.commit && !error) {
        const i = ++s.applied,
          c = s.log[i].cmd;
        say(s, "apply", i, c);
        const first = applied.get(i);
        if (!first) applied.set(i, { c, id: s.id, line: out.length });
        else if (first.c !== c) {
          found.push({
            kind: "apply",
            lines: [first.line, out.length],
            text: `index ${i}: S${first.id} applies ${first.c}, S${s.id} applies ${c}`,
          });
          error = `apply error: commit index=${i} server=${s.id} ${c} != server=${first.id} ${first.c}`;
        }
      }
    };
    const receive = (s, p, m) => {
      if (m.term > s.term) {
        const old = s.term,
          was = s.role;
        s.term = m.term;
        s.vote = -1;
        s.role = "Follower";
        say(s, "down", old, was);
        if (was === "Leader") arm(s);
      }
      const last = s.log.length - 1,
        lastTerm = s.log[last].term;
      if (m.k === "ask") {
        const why =
          m.term < s.term
            ? "old term"
            : s.vote !== -1 && s.vote !== p
              ? `already voted for S${s.vote}`
              : m.lastTerm < lastTerm || (m.lastTerm === lastTerm && m.last < last)
                ? "log is behind mine"
                : "";
        if (why) say(s, "deny", p, why);
        else {
          s.vote = p;
          say(s, "grant", p);
          arm(s);
        }
        send(s, p, { k: "vote", term: s.term, asked: m.term, ok: !why });
      } else if (m.k === "vote") {
        if (!m.ok || s.role !== "Candidate" || m.asked !== s.term) return;
        s.votes.add(p);
        say(s, "got", p, m);
        if (s.votes.size * 2 <= N) return;
        s.role = "Leader";
        s.next = nodes.map(() => last + 1);
        s.match = nodes.map(() => 0);
        say(s, "lead");
        const first = leaders.get(s.term),
          term = s.term;
        if (!first) leaders.set(term, { id: s.id, line: out.length });
        else {
          found.push({
            kind: "two-leaders",
            lines: [first.line, out.length],
            text: `S${first.id} and S${s.id} both lead term ${term}`,
          });
          at(ms(100, 200), () => {
            if (nodes.filter((n) => n.up && n.role === "Leader" && n.term === term).length > 1) error ??= `    config.go:461: term ${term} has 2 (>1) leaders`;
          });
        }
        beat(s, term);
      } else if (m.k === "append") {
        const reply = (ok, hint) => send(s, p, { k: "ack", term: s.term, asked: m.term, ok, hint });
        if (m.term < s.term) {
          say(s, "refuse", p, "old term");
          return reply(false, 1);
        }
        if (s.role === "Candidate") {
          s.role = "Follower";
          say(s, "down", s.term, "Candidate");
        }
        arm(s);
        if (s.log[m.prev]?.term !== m.prevTerm) {
          say(s, "refuse", p, `no match at ${m.prev}`);
          let h = Math.min(m.prev, last + 1);
          while (h > 1 && h <= last && s.log[h - 1].term === s.log[h].term) h--;
          return reply(false, h);
        }
        m.es.forEach((e, j) => {
          const i = m.prev + 1 + j;
          if (s.log[i]?.term !== e.term) {
            s.log.length = i;
            s.log.push(e);
          }
        });
        say(s, "take", p, m);
        const to = Math.min(m.commit, m.prev + m.es.length);
        commit(s, bug === "no-max" ? to : Math.max(s.commit, to));
        reply(true, m.prev + m.es.length);
      } else if (s.role === "Leader" && m.asked === s.term) {
        if (m.ok) s.match[p] = Math.max(s.match[p], m.hint);
        s.next[p] = Math.min(last + 1, m.ok ? s.match[p] + 1 : Math.max(s.match[p] + 1, m.hint));
        say(s, "ack", p, m);
        for (let i = last; i > s.commit; i--)
          if ((bug === "old-terms" || s.log[i].term === s.term) && (1 + peers(s).filter((q) => s.match[q] >= i).length) * 2 > N) return commit(s, i);
      }
    };
    const T = {
      rnd,
      int,
      ms,
      nodes,
      lines: () => out.length,
      leader: () => nodes.filter((s) => s.up && s.linked && s.role === "Leader").sort((a, b) => b.term - a.term)[0],
      start(s, eager = true) {
        if (!s) return;
        const cmd = int(100, 9999);
        s.log.push({ term: s.term, cmd });
        say(s, "start", cmd, s.log.length - 1);
        if (eager) replicate(s);
      },
      crash(s) {
        say(s, "test", "crashed");
        s.up = false;
      },
      restart(s) {
        say(s, "test", "restarting");
        boot(s.id);
      },
      link(s, on) {
        s.linked = on;
        say(s, "test", on ? "reconnected" : "disconnected");
      },
    };
    out.push(`=== RUN   ${test.name}`);
    for (let i = 0; i < N; i++) {
      boot(i);
      now++;
    }
    out.push(`Test (${test.name.slice(-2)}): ${test.title} ...`);
    const script = test.script(T),
      step = () => {
        const r = script.next();
        if (r.done) done = true;
        else at(r.value, step);
      };
    step();
    while (!done && !error && out.length <= max) {
      const e = queue.shift();
      now = Math.max(now, e.t);
      e.f();
    }
    const secs = (now - began) / 1e4;
    if (error?.startsWith("apply")) {
      out.push(`2026/03/01 14:02:17 ${error}`, "exit status 1");
      failed = true;
      break;
    }
    if (error) {
      out.push(error, `--- FAIL: ${test.name} (${secs.toFixed(2)}s)`, "FAIL", "exit status 1");
      failed = true;
      break;
    }
    out.push(
      `  ... Passed -- ${secs.toFixed(1).padStart(5)}  ${N} ${String(rpcs).padStart(4)} ${String(rpcs * 271).padStart(7)} ${String(applied.size).padStart(4)}`,
      `--- PASS: ${test.name} (${secs.toFixed(2)}s)`,
    );
  }
  out.push(...(failed ? [`FAIL\t6.5840/raft\t${(now / 1e4).toFixed(3)}s`] : ["PASS", `ok  \t6.5840/raft\t${(now / 1e4).toFixed(3)}s`]));
  return { out, found, failed };
}
function* elected(T) {
  while (!T.leader()) yield T.ms(10, 30);
  return T.leader();
}
export const TESTS = {
  reelect: {
    name: "TestReElection3A",
    title: "election after network failure",
    n: 3,
    *script(T) {
      const a = yield* elected(T);
      yield T.ms(400, 500);
      T.link(a, false);
      yield* elected(T);
      yield T.ms(300, 400);
      T.link(a, true);
      yield T.ms(600, 700);
    },
  },
  persist: {
    name: "TestPersist13C",
    title: "basic persistence",
    n: 5,
    *script(T) {
      for (let i = 0; i < 2; i++) {
        const a = yield* elected(T);
        T.start(a);
        yield T.ms(200, 250);
        T.start(a);
        yield T.ms(160, 200);
        if (!i) {
          T.crash(a);
          yield* elected(T);
          T.restart(a);
        }
      }
      yield T.ms(300, 350);
    },
  },
  bounce: {
    name: "TestPersist23C",
    title: "more persistence",
    n: 3,
    delay: 90,
    *script(T) {
      for (let i = 0; i < 9; i++) {
        const a = yield* elected(T);
        T.start(a);
        yield T.ms(200, 400);
        T.crash(a);
        T.restart(a);
        while (!T.leader()) {
          yield T.ms(20, 60);
          const v = T.nodes.find((s) => s.role === "Follower" && s.vote >= 0 && s.term > a.term);
          if (v) {
            T.crash(v);
            T.restart(v);
          }
        }
      }
    },
  },
  unreliable: {
    name: "TestUnreliableAgree3C",
    title: "unreliable agreement",
    n: 3,
    loss: 0.05,
    late: 0.04,
    delay: 20,
    *script(T) {
      for (let i = 0; i < 14; i++) {
        T.start(yield* elected(T));
        yield T.ms(50, 160);
      }
      yield T.ms(300, 400);
    },
  },
  figure8: {
    name: "TestFigure83C",
    title: "Figure 8",
    n: 3,
    *script(T) {
      for (let i = 0; i < 25; i++) {
        const a = yield* elected(T);
        if (T.rnd() < 0.5) yield T.ms(160, 350);
        T.start(a, false);
        yield T.ms(1, 13);
        T.crash(a);
        const dead = T.nodes.filter((s) => !s.up);
        if (dead.length > 1 || T.rnd() < 0.5) T.restart(dead[T.int(0, dead.length - 1)]);
      }
    },
  },
};
const LOGS = {
  ok: { style: "arrows", tests: [TESTS.reelect, TESTS.persist], good: (r) => !r.found.length },
  "two-leaders": {
    style: "termColumn",
    bug: "forget-vote",
    tests: [TESTS.bounce],
    good: (r) => r.failed && r.found.length === 1 && r.found[0].kind === "two-leaders",
  },
  "commit-back": { style: "nodeFirst", bug: "no-max", tests: [TESTS.unreliable], good: (r) => r.found.length === 1 },
  figure8: { style: "roleTag", bug: "old-terms", tests: [TESTS.figure8], good: (r) => r.failed },
};
if (process.argv[1] && import.meta.url === pathToFileURL(process.argv[1]).href) {
  const log = LOGS[process.argv[2]];
  for (let seed = +(process.argv[3] ?? 1); seed < 5000; seed++) {
    // the first seed that shows the bug in 200 to 600 lines
    const r = run({ ...log, seed });
    if (!process.argv[3] && !(r.out.length >= 200 && r.out.length <= 600 && log.good(r))) continue;
    console.log(r.out.join("\n"));
    console.error(`seed ${seed}, ${r.out.length} lines; ${r.found.map((f) => `${f.text} (lines ${f.lines.join(", ")})`).join("; ") || "no finding"}`);
    break;
  }
}
