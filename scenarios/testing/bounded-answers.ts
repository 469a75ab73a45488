/** Answers to the built-in assignments that only a long run tells apart. A model wrote them. */
import { edit, solve } from './assignment-answers.ts';

type Edit = readonly [from: string | RegExp, to: string];

const LOOP = /while \(held[^]*?\n {4}\}/;
const RELEASE = 'held.splice(held.indexOf(next), 1); counts[next.sender]++; ids.push(next.id);';
const MAXIMUM = 'Math.max(own, _message.stamp[i])';
const SEEN = 'Math.max(own, other.seen[i])';
const IS_NEW = 'tag.count > set.seen[tag.origin]';
const QUERY = /const copies = me.callMany.*/;
const WRITE_BACK = /me.callMany\(replica, 'store', latest.*/;
const ASK = "_me.send(coordinator, 'ask');";

const addState = (after: string, fields: string): Edit => [after, `$&, ${fields}`];
const addToGateway = (fields: string): Edit => addState('count: 2', `state: { ${fields} }`);

const sweep = (passes: number | string, order: string): Edit => [
  LOOP,
  `for (let n = 0, passes = ${passes}; n < passes; n++)
    for (const next of ${order}) if (isReady(next)) { ${RELEASE} }`,
];
const sortBySender = (sign: number) =>
  `held.toSorted((a, b) => ${sign} * (a.sender - b.sender) ||
    a.clock[a.sender] - b.clock[b.sender])`;

const recurse = (depth: number): Edit => [
  LOOP,
  `const release = (depth) => held.filter(isReady).forEach((next) => {
    if (depth === 0 || !held.includes(next)) return; ${RELEASE} release(depth - 1); });
  release(${depth});`,
];

/** A gateway that uses no calls for its queries, and skips the late replies to earlier ones. */
const countReplies = (limit: number): Edit[] => [
  addToGateway('owed: { R1: 0, R2: 0, R3: 0 }'),
  [
    QUERY,
    `const copies = [];
    me.send(replica, 'query');
    for (const name of replica.names)
      me.state.owed[name] = Math.min(me.state.owed[name] + 1, ${limit});
    while (copies.length < 2) {
      const copy = me.receive('copy');
      if (--me.state.owed[copy.from] <= 0 && !copies.some(({ from }) => from === copy.from))
        copies.push(copy);
      me.state.owed[copy.from] = Math.max(me.state.owed[copy.from], 0);
    }`,
  ],
];

/** The log is the only durable field, so it also counts the restarts. */
const askAtMost = (times: number, otherwise: string): Edit => [
  ASK,
  `if (log === 'empty') finish(_me, 'abort');
  else if (log.length >= 'prepared'.length + ${times}) { ${otherwise} }
  else { _me.state.log += '?'; $& }`,
];

const rememberBallots = (count: number): Edit[] => [
  addState('promised: 0', 'recent: []'),
  [
    'if (ballot <=',
    `me.state.promised = Math.max(me.state.accepted?.ballot ?? 0, ...me.state.recent);
    me.state.recent = [...me.state.recent, ballot].slice(-${count}); $&`,
  ],
];

/** By assignment: wrong answers, each with a bound just below the largest that fails. */
const BOUNDED: Record<string, Record<string, readonly Edit[]>> = {
  'vector-clocks': {
    'advances an entry by 100 at most': [[MAXIMUM, 'Math.min($&, own + 100)']],
    'counts up to 99': [[MAXIMUM, 'Math.min($&, 99)']],
    'merges its last 100 stamps': [
      addState('vector: [0, 0, 0]', 'stamps: []'),
      [
        /me.state.vector = .*_message.*/,
        `me.state.stamps = [...me.state.stamps, _message.stamp].slice(-100);
        me.state.vector = me.state.vector.map((own, i) =>
          i === me.index ? own : Math.max(...me.state.stamps.map((stamp) => stamp[i])));`,
      ],
    ],
    'learns from 100 stamps': [
      addState('vector: [0, 0, 0]', 'n: 0'),
      [
        /me.state.vector = .*_message.*/,
        'if (_message.stamp.some((n, i) => n > me.state.vector[i]) && me.state.n++ < 100) $&',
      ],
    ],
    'counts 100 receives': [
      ['me.state.vector[me.index]++', 'if (me.state.vector[me.index] < 100) $&'],
    ],
  },
  'causal-broadcast': {
    'sweeps three times by sender': [sweep(3, sortBySender(1))],
    'sweeps 50 times by sender': [sweep(50, sortBySender(1))],
    'sweeps 50 times from the last sender': [sweep(50, sortBySender(-1))],
    'sweeps 50 times by arrival': [sweep(50, '[...held]')],
    'sweeps 50 times from the last arrival': [sweep(50, 'held.toReversed()')],
    'sweeps 50 times back and forth': [sweep(50, '[...held.reverse()]')],
    'recurses 100 deep': [recurse(100)],
    'releases 100 posts at most': [['while (', '$&ids.length < 100 && ']],
    'releases 30 posts of one sender in a row': [
      [
        LOOP,
        `for (let row = 0, sender, next; (next = held.find(isReady)); sender = next.sender) {
      row = next.sender === sender ? row + 1 : 1; if (row > 30) break; ${RELEASE} }`,
      ],
    ],
    'holds 100 posts': [['held.push(post);', 'if (held.length < 100 || isReady(post)) $&']],
    'remembers 100 ids': [
      addState('counts: [0, 0, 0]', 'recent: []'),
      ['count <= counts[i]', 'count === 0 || me.state.recent.includes(`P${i + 1}.${count}`)'],
      ['ids.push(next.id);', '$& me.state.recent = [...me.state.recent, next.id].slice(-100);'],
    ],
  },
  quorums: {
    'writes back 100 times': [addToGateway('n: 0'), [WRITE_BACK, 'if (me.state.n++ < 100) $&']],
    'serves 100 reads': [addToGateway('n: 0'), [QUERY, 'if (me.state.n++ >= 100) return; $&']],
    'tries the versions up to 1,000': [
      [
        /const \[latest\].*/,
        `const [latest] = copies.map(({ body }) => body)
          .sort((a, b) => Math.min(b.version, 1000) - Math.min(a.version, 1000));`,
      ],
    ],
    'advances a replica by 100 versions at most': [
      [
        "'store', latest",
        `'store', { ...latest,
          version: Math.min(latest.version, ...copies.map(({ body }) => body.version + 100)) }`,
      ],
    ],
    'gives up on a replica after 100 reads': [
      addToGateway('missed: { R1: 0, R2: 0, R3: 0 }'),
      ["replica, 'query'", "replica.names.filter((name) => me.state.missed[name] < 100), 'query'"],
      [
        WRITE_BACK,
        `$& for (const name of replica.names) me.state.missed[name]++;
        for (const { from } of copies) me.state.missed[from] = 0;`,
      ],
    ],
    'skips 100 late replies': countReplies(100),
    'trusts its last result after 25 equal reads': [
      addToGateway('n: 0, last: null'),
      [
        QUERY,
        `if (me.state.n >= 25) return me.replyTo(request, 'result', { value: me.state.last }); $&`,
      ],
      [
        WRITE_BACK,
        `$& me.state.n = latest.value === me.state.last ? me.state.n + 1 : 0;
        me.state.last = latest.value;`,
      ],
    ],
  },
  crdts: {
    'advances a count by 100 at most': [[SEEN, 'Math.min($&, own + 100)']],
    'counts up to 99': [[SEEN, 'i === me.index ? own : Math.min($&, 99)']],
    'knows only the last 100 adds': [[IS_NEW, '$& || tag.count <= set.seen[tag.origin] - 100']],
    'remembers 100 states': [
      addState('seen: [0, 0]', 'past: []'),
      [
        /me.state.seen = me.*/,
        `me.state.past = [...me.state.past, other.seen].slice(-100);
        me.state.seen = me.state.seen.map((own, i) =>
          i === me.index ? own : Math.max(...me.state.past.map((seen) => seen[i])));`,
      ],
    ],
    'drops 25 tags': [
      addState('seen: [0, 0]', 'n: 0'),
      ['|| isNew(other, tag)', '$& || me.state.n++ >= 25'],
    ],
    'merges 100 times': [
      addState('seen: [0, 0]', 'n: 0'),
      ['const has', "if (me.state.n++ >= 100) return me.reply('state', me.state); $&"],
    ],
  },
  paxos: {
    'remembers 50 ballots': rememberBallots(50),
    'promises 50 times': [
      addState('promised: 0', 'n: 0'),
      ['ballot <= me.state.promised', '$& || me.state.n++ >= 50'],
    ],
    'records 50 proposals': [
      addState('promised: 0', 'n: 0'),
      ['me.state.accepted = proposal', 'if (me.state.n++ < 50) $&'],
    ],
    'forgets its proposal after 50 promises in a row': [
      addState('promised: 0', 'n: 0'),
      ['me.state.promised = ballot;', '$& if (++me.state.n > 50) me.state.accepted = null;'],
      ['me.state.accepted = proposal;', '$& me.state.n = 0;'],
    ],
    'keeps ballots in 16 bits': [['promised = ballot', '$& % 65536']],
  },
  'two-phase-commit': {
    'asks 50 times, and then aborts': [askAtMost(50, "finish(_me, 'abort');")],
    'asks 20 times, and then commits': [askAtMost(20, "finish(_me, 'commit');")],
    'asks 20 times if it has not voted': [
      [
        ASK,
        `if (!log.startsWith('empty')) $&
      else if (log.length < 'empty'.length + 20) { _me.state.log += '?'; $& }`,
      ],
    ],
    'asks 99 times, and then waits': [askAtMost(99, '')],
  },
};

/** Right answers that look bounded, or that are slow. */
const UNBOUNDED: typeof BOUNDED = {
  'vector-clocks': {
    'counts up to each entry': [
      [MAXIMUM, '{ while (own < _message.stamp[i]) own++; return own; }'],
    ],
  },
  'causal-broadcast': {
    'sweeps once for each held post': [sweep('held.length', '[...held]')],
    'sweeps once by the sum of the clock': [
      sweep(1, 'held.toSorted((a, b) => a.clock.reduce((sum, n, i) => sum + n - b.clock[i], 0))'),
    ],
    recurses: [recurse(Infinity)],
    'takes a cubic number of steps': [
      sweep('held.length * held.length', '[...held, ...held].slice(held.length)'),
    ],
    'searches a list of all delivered ids': [
      addState('counts: [0, 0, 0]', 'done: []'),
      [
        /clock\.every.*/,
        `clock.every((count, i) => Array.from({ length: count - Number(i === sender) })
          .every((_, n) => me.state.done.some((id) => id === \`P\${i + 1}.\${n + 1}\`)));`,
      ],
      ['ids.push(next.id);', '$& me.state.done.push(next.id);'],
    ],
  },
  quorums: {
    'skips all late replies': countReplies(Infinity),
    'queries three times': [
      [
        QUERY,
        `for (const _ of [1, 2]) me.callMany(replica, 'query', {}, { reply: 'copy', count: 2 });
        $&`,
      ],
    ],
  },
  crdts: {
    'keeps two tags': [['me.state.seen = me', 'me.state.tags.splice(2); $&']],
  },
  paxos: { 'remembers every ballot': rememberBallots(Infinity) },
  'two-phase-commit': {
    'counts its restarts': [askAtMost(Infinity, '')],
    'asks three times at once': [[ASK, 'for (let n = 0; n < 3; n++) $&']],
  },
};

export const BOUNDED_ANSWERS = listAnswers(BOUNDED);
export const UNBOUNDED_ANSWERS = listAnswers(UNBOUNDED);

function listAnswers(answers: typeof BOUNDED) {
  return Object.entries(answers).flatMap(([id, all]) =>
    Object.entries(all).map(([name, edits]) => {
      const source = edits.reduce((text, [from, to]) => edit(text, from, to), solve(id));
      return { id, name, source };
    }),
  );
}
