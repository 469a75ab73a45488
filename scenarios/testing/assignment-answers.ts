/** Students' answers to the built-in assignments, as code that fills the gap of a starter. */
import { readFileSync } from 'node:fs';
import { toStarter } from '../../sim-core/teaching/students-copy.ts';

/** The lecturer's file, with its solution. */
export function readAssignment(id: string): string {
  const file = new URL(`../assignments/protocols/${id}.ts`, import.meta.url);
  return readFileSync(file, 'utf8').replace("'#lightcone'", "'lightcone'");
}

export function readStarter(id: string): string {
  return toStarter(readAssignment(id)).value;
}

export function readReleasedStarter(id: string, release: string): string {
  const folder = `../../compatibility/testdata/files-${release}/starters`;
  return readFileSync(new URL(`${folder}/${id}.ts.txt`, import.meta.url), 'utf8');
}

export function edit(source: string, from: string | RegExp, to: string): string {
  const edited = source.replace(from, to);
  if (edited === source) throw new Error(`The source does not contain ${from}.`);
  return edited;
}

/** Each solution replaces the comment “Your code” and this many lines after it. */
const SOLUTIONS: Record<string, readonly [lines: number, code: string]> = {
  'vector-clocks': [
    0,
    `me.state.vector = me.state.vector.map((own, i) => Math.max(own, _message.stamp[i]));
    me.state.vector[me.index]++;`,
  ],
  'causal-broadcast': [
    1,
    `const { counts, held } = me.state;
    const isReady = ({ sender, clock }) =>
      clock.every((count, i) => (i === sender ? count === counts[i] + 1 : count <= counts[i]));
    const ids = [];
    held.push(post);
    while (held.some(isReady)) {
      const [next] = held.splice(held.findIndex(isReady), 1);
      counts[next.sender]++;
      ids.push(next.id);
    }
    me.reply('deliver', { ids });`,
  ],
  quorums: [
    2,
    `const copies = me.callMany(replica, 'query', {}, { reply: 'copy', count: 2 });
    const [latest] = copies.map(({ body }) => body).sort((a, b) => b.version - a.version);
    me.callMany(replica, 'store', latest, { reply: 'stored', count: 2 });
    me.replyTo(request, 'result', { value: latest.value });`,
  ],
  crdts: [
    1,
    `const has = (set, tag) =>
      set.tags.some((one) => one.origin === tag.origin && one.count === tag.count);
    const isNew = (set, tag) => tag.count > set.seen[tag.origin];
    me.state.tags = [
      ...me.state.tags.filter((tag) => has(other, tag) || isNew(other, tag)),
      ...other.tags.filter((tag) => isNew(me.state, tag)),
    ];
    me.state.seen = me.state.seen.map((own, i) => Math.max(own, other.seen[i]));`,
  ],
  paxos: [
    6,
    `acceptor.on('prepare', (me, { ballot }) => {
      if (ballot <= me.state.promised) return;
      me.state.promised = ballot;
      me.reply('promise', { accepted: me.state.accepted });
    });
    acceptor.on('accept', (me, proposal) => {
      if (proposal.ballot < me.state.promised) return;
      me.state.promised = proposal.ballot;
      me.state.accepted = proposal;
      me.reply('accepted');
    });`,
  ],
  'two-phase-commit': [
    0,
    `const { log } = _me.state;
    if (log === 'commit' || log === 'abort') finish(_me, log);
    else _me.send(coordinator, 'ask');`,
  ],
};

export function solve(id: string, starter = readStarter(id)): string {
  const [lines, code] = SOLUTIONS[id];
  return edit(starter, new RegExp(`// Your code.*(?:\\n.*){${lines}}`), code);
}

const [CLOCKS, BROADCAST, ABD, SET, PAXOS, COMMIT] = Object.keys(SOLUTIONS);
const STAMPS = 'stamps-match-happens-before';
const CAUSES = 'causes-are-delivered-first';
const HELD = 'every-post-is-delivered';
const CANCELS = 'a-remove-cancels-exactly-the-adds-it-saw';
const GOES_BACK = 'reads-never-go-back';
const LATEST = 'a-promise-reports-the-latest-proposal';
const FOLLOWS = 'participants-follow-the-decision';
const FINISHES = 'every-participant-finishes';
const MAXIMUM = 'Math.max(own, _message.stamp[i])';
const IS_READY = /clock\.every.*/;
const WRITE_BACK = /me.callMany\(replica, 'store', latest.*/;
const SEEN = 'Math.max(own, other.seen[i])';
const ASK = "_me.send(coordinator, 'ask');";

/** Wrong edits of the solutions, each with the claim that it violates. */
export const MISTAKES = [
  [CLOCKS, 'does not count the receive', 'me.state.vector[me.index]++;', '', STAMPS],
  [CLOCKS, 'overwrites its vector', MAXIMUM, '_message.stamp[i]', STAMPS],
  [CLOCKS, 'adds the entries', MAXIMUM, 'i === me.index ? own : own + _message.stamp[i]', STAMPS],
  [CLOCKS, 'sorts numbers as text', MAXIMUM, '[own, _message.stamp[i]].sort()[1]', STAMPS],
  [CLOCKS, 'advances an entry by one', MAXIMUM, 'own + Number(_message.stamp[i] > own)', STAMPS],
  [
    CLOCKS,
    'takes the largest entry for the sender’s',
    MAXIMUM,
    `_message.stamp.some((n, j, all) => j !== me.index && n > me.state.vector[j] &&
      n === Math.max(...all.with(me.index, 0))) ? $& : own`,
    STAMPS,
  ],
  [
    BROADCAST,
    'sweeps three times',
    /while \(held[^]*?\n {4}\}/,
    `for (let n = 0; n < 3; n++) for (const next of [...held]) if (isReady(next)) {
      held.splice(held.indexOf(next), 1); counts[next.sender]++; ids.push(next.id); }`,
    HELD,
  ],
  [
    BROADCAST,
    'compares counts as text',
    'count <= counts[i]',
    '`${count}` <= `${counts[i]}`',
    HELD,
  ],
  [BROADCAST, 'releases one post at most', 'while (held', 'if (held', HELD],
  [BROADCAST, 'releases three posts at most', 'while (', 'while (ids.length < 3 && ', HELD],
  [BROADCAST, 'ignores the other senders', 'count <= counts[i]', 'true', CAUSES],
  [BROADCAST, 'checks lower indices only', 'count <= counts[i]', 'i > sender || $&', CAUSES],
  [BROADCAST, 'wants equal counts', 'count <= counts[i]', 'count === counts[i]', HELD],
  [
    BROADCAST,
    'compares sums',
    IS_READY,
    'clock.reduce((sum, n, i) => sum + n - counts[i], 0) <= 1;',
    CAUSES,
  ],
  [
    BROADCAST,
    'holds one post per sender',
    'held.push(post);',
    'held.splice(0, 9, ...held.filter((one) => one.sender !== post.sender), post);',
    HELD,
  ],
  [ABD, 'does not write back', WRITE_BACK, '', GOES_BACK],
  [
    ABD,
    'does not wait for its write-back',
    WRITE_BACK,
    "me.send(replica, 'store', latest); if (latest.version < 0) me.receive('stored');",
    GOES_BACK,
  ],
  [ABD, 'waits for one write-back', "'stored', count: 2", "'stored', count: 1", GOES_BACK],
  [
    ABD,
    'takes the largest value',
    'b.version - a.version',
    '(b.value ?? 0) - (a.value ?? 0)',
    GOES_BACK,
  ],
  [
    ABD,
    'writes back a new version',
    "'store', latest",
    "'store', { ...latest, version: latest.version + 1 }",
    GOES_BACK,
  ],
  [
    ABD,
    'compares values to skip its write-back',
    WRITE_BACK,
    'if (copies[0].body.value !== copies[1].body.value) $&',
    GOES_BACK,
  ],
  [
    ABD,
    'writes back only over an empty copy',
    WRITE_BACK,
    'if (copies.some(({ body }) => !body.version)) $&',
    GOES_BACK,
  ],
  [
    ABD,
    'sorts versions as text',
    'b.version - a.version',
    '(`${b.version}` < `${a.version}` ? -1 : 1)',
    GOES_BACK,
  ],
  [ABD, 'waits for every replica', "'copy', count: 2", "'copy', count: 3", 'both-reads-return'],
  [
    ABD,
    'asks two fixed replicas',
    "replica, 'query', {}, { reply: 'copy', count: 2",
    "['R2', 'R3'], 'query', {}, { reply: 'copy', count: 2",
    'both-reads-return',
  ],
  [
    ABD,
    'writes back to those that replied',
    "replica, 'store', latest",
    "copies.map(({ from }) => from), 'store', latest",
    'both-reads-return',
  ],
  [SET, 'never drops its own tags', 'has(other, tag) ||', 'true ||', CANCELS],
  [SET, 'drops concurrent adds', ' || isNew(other, tag)', '', CANCELS],
  [SET, 'copies the counts', SEEN, 'i === me.index ? own : other.seen[i]', CANCELS],
  [SET, 'compares only counts', 'one.origin === tag.origin && ', '', CANCELS],
  [
    SET,
    'trusts an old empty state',
    'me.state.seen = me',
    `if (other.tags.length === 0 && other.seen[me.index] === me.state.seen[me.index])
      if (other.seen[1 - me.index] > 0) me.state.tags = []; $&`,
    CANCELS,
  ],
  [SET, 'sorts counts as text', SEEN, '[own, other.seen[i]].sort()[1]', CANCELS],
  [SET, 'keeps one tag', 'me.state.seen = me', 'me.state.tags.splice(1); $&', CANCELS],
  [
    SET,
    'counts only present tags',
    SEEN,
    'Math.max(own, ...other.tags.map((tag) => (tag.origin === i ? tag.count : 0)))',
    CANCELS,
  ],
  [
    PAXOS,
    'sorts ballots as text',
    'promised = ballot',
    'promised = [me.state.promised, ballot].sort()[1]',
    LATEST,
  ],
  [PAXOS, 'hides what it accepted', 'accepted: me.state.accepted', 'accepted: null', LATEST],
  [PAXOS, 'keeps its first proposal', 'accepted = proposal', 'accepted ??= proposal', LATEST],
  [
    PAXOS,
    'keeps its first value',
    'accepted = proposal',
    'accepted = { ...proposal, value: (me.state.accepted ?? proposal).value }',
    'validity',
  ],
  [
    PAXOS,
    'erases its proposal in a prepare',
    'accepted: me.state.accepted });',
    '$& me.state.accepted = null;',
    LATEST,
  ],
  [
    PAXOS,
    'does not raise its promise in an accept',
    'me.state.promised = proposal.ballot;',
    '',
    LATEST,
  ],
  [
    PAXOS,
    'keeps the old ballot of a value',
    'me.state.accepted = proposal',
    'if (me.state.accepted?.value !== proposal.value) $&',
    LATEST,
  ],
  [PAXOS, 'breaks its promise', 'if (proposal.ballot < me.state.promised) return;', '', LATEST],
  [
    PAXOS,
    'breaks its promise for a known value',
    'proposal.ballot < me.state.promised',
    '$& && proposal.value !== me.state.accepted?.value',
    LATEST,
  ],
  [
    PAXOS,
    'accepts only once',
    'proposal.ballot < me.state.promised',
    '$& || me.state.accepted',
    'the-highest-ballot-decides',
  ],
  [COMMIT, 'always votes yes', 'isValid && ', '', 'an-invalid-transaction-never-commits'],
  [COMMIT, 'aborts when in doubt', ASK, "finish(_me, 'abort');", FOLLOWS],
  [COMMIT, 'does not apply a logged outcome', 'finish(_me, log);', 'return;', FINISHES],
  [COMMIT, 'waits if it has not voted', ASK, "if (log === 'prepared') $&", FINISHES],
  [
    COMMIT,
    'forgets its vote',
    ASK,
    `if (log === 'empty') finish(_me, 'abort'); else { _me.state.log = 'empty'; $& }`,
    FOLLOWS,
  ],
] as const;

/** Correct edits of the solutions. */
export const ALTERNATIVES = [
  [
    CLOCKS,
    'lets its own entry jump',
    'me.state.vector[me.index]++;',
    'me.state.vector[me.index] = Math.max(...me.state.vector) + 1;',
  ],
  [
    ABD,
    'skips its write-back if the versions agree',
    WRITE_BACK,
    'if (copies[0].body.version !== copies[1].body.version) $&',
  ],
  [SET, 'repeats a tag', '...other.tags.filter((tag) => ', '$&has(me.state, tag) || '],
  [PAXOS, 'accepts only the promised ballot', 'proposal.ballot < me', 'proposal.ballot !== me'],
  [PAXOS, 'makes its state durable', 'count: 3,', "count: 3, durable: ['promised', 'accepted'],"],
  [PAXOS, 'renames a field', /promised/g, 'lowest'],
  [
    PAXOS,
    'keeps a log',
    /promised: 0,([^]*?)if \(ballot/,
    'promised: 0, log: [],$1me.state.log.push(ballot); if (ballot',
  ],
  [COMMIT, 'aborts if it has not voted', ASK, "if (log === 'empty') finish(_me, 'abort'); else $&"],
] as const;
