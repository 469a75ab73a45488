/** Each invariant reports a hand-written corrupt state, and no other invariant does. */
import { expect, it } from 'vitest';
import { createMonitors } from '../../../../sim-core/checkers/claims/claim.ts';
import { event } from '../../../../sim-core/testing/events/event-builder.ts';
import { createConfiguration } from '../nodes/configuration.ts';
import type { Server } from '../nodes/server.ts';
import { server } from '../testing/servers.ts';
import { serverInvariants } from './server-invariants.ts';

const toLog = (...terms: number[]) => terms.map((term) => ({ term, command: null }));
const SOUND = server({
  currentTerm: 3,
  votedFor: 'S2',
  log: toLog(1, 2),
  commitIndex: 1,
  lastApplied: 1,
  matchIndex: {},
});
const { state, sessions, configuration } = SOUND;
const snapshot = { lastIndex: 1, lastTerm: 1, state, sessions, configuration, clock: 0 };
const COMPACTED = { snapshot, firstIndex: 2, log: toLog(2) };

it.each<[string, Partial<Server>, string?]>([
  ['a compacted log', COMPACTED],
  ['a log that overlaps the snapshot', { snapshot }, 'server-is-consistent'],
  ['an entry of a future term', { log: toLog(1, 4) }, 'server-is-consistent'],
  ['terms out of order', { log: toLog(1, 2, 1) }, 'server-is-consistent'],
  ['a commit beyond the log', { commitIndex: 3 }, 'server-is-consistent'],
  ['a lower commit index', { commitIndex: 0, lastApplied: 0 }, 'server-is-consistent'],
  ['an applied entry that is not committed', { lastApplied: 2 }, 'server-is-consistent'],
  [
    'old members',
    { ...COMPACTED, configuration: createConfiguration(['S1']) },
    'server-is-consistent',
  ],
  ['a forgotten term', { currentTerm: 2 }, 'votes-are-kept'],
  ['a forgotten vote', { votedFor: null }, 'votes-are-kept'],
  ['another state', { state: 'other' }, 'replicas-agree'],
  ['another snapshot', { ...COMPACTED, snapshot: { ...snapshot, state: 7 } }, 'replicas-agree'],
  ['a true match', { matchIndex: { S2: 2 } }],
  ['a match of another entry', { log: toLog(1, 3), matchIndex: { S2: 2 } }, 'match-index-is-true'],
  ['a match beyond the log', { log: toLog(1, 2, 3), matchIndex: { S2: 3 } }, 'match-index-is-true'],
])('judges %s', (...[, change, claim]) => {
  const servers = ['S1', 'S2'];
  const { recorder, verdicts } = createMonitors(serverInvariants({ servers, clients: [] }));
  recorder.event(
    event('send', { node: 'S1', peer: 'S2', data: { term: 3, voteGranted: true } })(0),
  );
  for (const own of [{}, change, change]) {
    const nodes = servers.map(
      (name, n) =>
        ({
          name,
          status: 'up',
          value: null,
          fields: { ...SOUND, self: name, ...(n === 0 && own) },
        }) as const,
    );
    recorder.changed?.(0, {
      getNode: (n) => nodes[n],
      listMessages: () => [],
      getTime: () => null,
    });
  }
  const violated = verdicts({ events: 1, cut: false }).filter(({ outcome }) => outcome !== 'holds');
  expect(violated.map((one) => one.claim)).toEqual(claim ? [claim] : []);
});
