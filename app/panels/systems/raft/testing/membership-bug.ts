/**
 * Scripted trace that ends with two disjoint majorities. Two leaders each remove one server, and
 * neither sees the other's change (Ongaro, raft-dev, 2015). An entry is written as its term and a
 * letter: `x` and `y` are writes, `D` removes S2, and `E` removes S1.
 *
 *     ms   what happens                             S1          S2       S3       S4
 *     1    S1 leads term 1                          1x          1x       1x       1x
 *     2    partition S1 | S2 S3 S4; S1 appends D    1x 1D       1x       1x       1x
 *     3    S2 leads term 2                          1x 1D       1x       1x       1x
 *     4    partition S1 S4 | S2 S3; S2 appends E    1x 1D       1x 2E    1x 2E    1x
 *     5    S1 runs for term 3, S4 votes for it      1x 1D       1x 2E    1x 2E    1x
 *     6    S1 leads term 3, and appends y           1x 1D 3y    1x 2E    1x 2E    1x 1D 3y
 */
import { buildTrace, type EventSpec } from '../../../../timeline/testing/build-trace.ts';

const ALL = ['S1', 'S2', 'S3', 'S4'];

export function membershipBug() {
  return buildTrace(ALL, [
    ...ALL.map((node) => step(1, `${node} ${node === 'S1' ? 'leader' : 'follower'} 1`, '1x')),
    partition(2, [['S1'], ['S2', 'S3', 'S4']]),
    step(2, 'S1 leader 1', '1x 1D'),
    step(3, 'S3 follower 2', '1x', 'S2'),
    step(3, 'S4 follower 2', '1x', 'S2'),
    step(3, 'S2 leader 2', '1x'),
    { ms: 4, kind: 'heal' },
    partition(4, [
      ['S1', 'S4'],
      ['S2', 'S3'],
    ]),
    step(4, 'S3 follower 2', '1x 2E', 'S2'),
    step(4, 'S2 leader 2', '1x 2E'),
    step(5, 'S4 follower 3', '1x', 'S1'),
    step(5, 'S1 candidate 3', '1x 1D'),
    step(6, 'S4 follower 3', '1x 1D 3y', 'S1'),
    step(6, 'S1 leader 3', '1x 1D 3y'),
    { ms: 7, kind: 'note', node: 'S1', data: 'the end' },
  ]);
}

/** The server that each change removes, and the resulting voters. */
const CHANGES = {
  D: { server: 'S2', voters: ['S1', 'S3', 'S4'] },
  E: { server: 'S1', voters: ['S2', 'S3', 'S4'] },
} as const;

const NONE = { outgoing: [], learners: [], learnersNext: [] };

/** @param who the server, its state and its term */
function step(ms: number, who: string, entries: string, votedFor?: string): EventSpec {
  const [node = '', state = '', term] = who.split(' ');
  const log = entries.split(' ').map(parseEntry);
  const { configuration = { voters: ALL, ...NONE } } = log.findLast((e) => e.configuration) ?? {};
  const votesGranted = state === 'candidate' ? ['S1', 'S4'] : [];
  // Later entries count as committed once a majority has them.
  const commitIndex = log.length > 2 ? 3 : entries.endsWith('E') ? 2 : 1;
  const nextIndex = state === 'leader' ? Object.fromEntries(ALL.map((name) => [name, 2])) : {};
  const disk = { log, currentTerm: Number(term), votedFor: votedFor ?? node };
  const context = { ...disk, configuration, votesGranted, commitIndex, nextIndex };
  return { ms, kind: 'step', node, state, context };
}

function parseEntry(entry: string) {
  const term = Number(entry[0]);
  const name = entry[1] ?? '';
  if (name !== 'D' && name !== 'E') return { term, command: { op: 'write', value: name } };
  const { server, voters } = CHANGES[name];
  const command = { op: 'RemoveServer', oldServer: server };
  return { term, command, configuration: { voters, ...NONE } };
}

function partition(ms: number, groups: string[][]): EventSpec {
  return { ms, kind: 'partition', data: { type: 'groups', groups } };
}
