/** Solutions and typical wrong answers, as edits of the starter files. */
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

export function solve(id: string): string {
  const [lines, code] = SOLUTIONS[id];
  return edit(readStarter(id), new RegExp(`// Your code.*(?:\\n.*){${lines}}`), code);
}

/** Edits of the solutions, each with the claim that it violates. */
export const MISTAKES = [
  [
    'vector-clocks',
    'does not count the receive',
    'me.state.vector[me.index]++;',
    '',
    'stamps-match-happens-before',
  ],
  [
    'vector-clocks',
    'overwrites its vector',
    'Math.max(own, _message.stamp[i])',
    '_message.stamp[i]',
    'stamps-match-happens-before',
  ],
  [
    'causal-broadcast',
    'releases one post at most',
    'while (held',
    'if (held',
    'every-post-is-delivered',
  ],
  ['quorums', 'does not write back', /me.callMany\(replica, 'store', latest.*/, '', 'linearizable'],
  [
    'quorums',
    'waits for every replica',
    "'copy', count: 2",
    "'copy', count: 3",
    'both-reads-return',
  ],
  [
    'crdts',
    'never drops its own tags',
    'has(other, tag) ||',
    'true ||',
    'a-remove-cancels-exactly-the-adds-it-saw',
  ],
  [
    'crdts',
    'drops concurrent adds',
    ' || isNew(other, tag)',
    '',
    'a-remove-cancels-exactly-the-adds-it-saw',
  ],
  ['paxos', 'hides what it accepted', 'accepted: me.state.accepted', 'accepted: null', 'agreement'],
  [
    'paxos',
    'keeps its first proposal',
    'accepted = proposal',
    'accepted ??= proposal',
    'a-promise-reports-the-latest-proposal',
  ],
  [
    'two-phase-commit',
    'always votes yes',
    'isValid && ',
    '',
    'an-invalid-transaction-never-commits',
  ],
  [
    'two-phase-commit',
    'aborts when in doubt',
    "_me.send(coordinator, 'ask')",
    "finish(_me, 'abort')",
    'participants-follow-the-decision',
  ],
] as const;
