/** Membership changes on one server, input by input. */
import { describe, expect, it } from 'vitest';
import { createConfiguration } from './configuration.ts';
import {
  acknowledge,
  elect,
  startLeader,
  sentBy,
  startServer,
  clientReplies,
} from '../testing/one-server.ts';
import { entry } from '../testing/servers.ts';

const THREE = ['S1', 'S2', 'S3'];
const FOUR = { servers: [...THREE, 'S4'], members: THREE, changes: 'repaired' };

function operate(driven, command, sequenceNum = 1) {
  return driven.take({ type: command.op, from: 'O', clientId: 'O', sequenceNum, command });
}

function write(driven, sequenceNum) {
  const command = { op: 'write', value: sequenceNum };
  return driven.take({ type: 'ClientRequest', from: 'A', clientId: 'A', sequenceNum, command });
}

/** Delivers the first log entry from S2. */
function deliverFirstEntry(driven, first, leaderCommit = 0) {
  const from = { term: first.term, leaderId: 'S2', from: 'S2', leaderCommit };
  driven.take({
    type: 'AppendEntries',
    ...from,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: [first],
  });
}

const statuses = (effects) => clientReplies(effects).map(({ payload }) => payload.status);

it('truncating a configuration restores the previous one', () => {
  const driven = startServer(FOUR);
  deliverFirstEntry(driven, { ...entry(1), configuration: createConfiguration(['S1', 'S2']) });
  expect(driven.server.configuration.voters).toEqual(['S1', 'S2']);
  deliverFirstEntry(driven, entry(2));
  expect(driven.server.configuration.voters).toEqual(THREE);
});

it('a smaller majority immediately commits the entries that it has', () => {
  const driven = startLeader({ servers: ['S1', 'S2'], changes: 'repaired' });
  expect(statuses(write(driven, 1))).toEqual([]);
  expect(statuses(operate(driven, { op: 'RemoveServer', oldServer: 'S2' }))).toEqual(['OK', 'OK']);
});

it('a new leader leaves the joint configuration that another leader began', () => {
  const driven = startServer({ changes: 'joint' });
  const configuration = { ...createConfiguration(['S1', 'S2']), outgoing: THREE };
  deliverFirstEntry(driven, { ...entry(1), configuration });
  elect(driven);
  acknowledge(driven, { term: 2, matchIndex: 2 });
  expect(driven.server.configuration).toEqual(createConfiguration(['S1', 'S2']));
});

it('a leader that is added back before its removal commits redirects the request', () => {
  const driven = startLeader(FOUR);
  acknowledge(driven, { matchIndex: 1 });
  operate(driven, { op: 'RemoveServer', oldServer: 'S1' });
  const effects = [
    ...operate(driven, { op: 'AddServer', newServer: 'S1' }, 2),
    ...driven.take({ type: 'heartbeat', key: '' }),
    ...acknowledge(driven, { matchIndex: 2 }),
    ...acknowledge(driven, { from: 'S3', matchIndex: 2 }),
  ];
  expect(sentBy(effects).map(({ to }) => to)).not.toContain('S1/raft');
  expect(statuses(effects)).toEqual(['OK', 'NOT_LEADER']);
  expect(driven.server.leaderId).toBeNull();
});

describe('a learner', () => {
  it('receives entries', () => {
    const driven = startLeader(FOUR);
    const sent = sentBy(operate(driven, { op: 'AddLearner', newServer: 'S4' }));
    expect(sent.map(({ to }) => to)).toEqual(['S2/raft', 'S3/raft', 'S4/raft']);
  });

  it('ignores a TimeoutNow that was sent while it was a voter', () => {
    const driven = startServer({ ...FOUR, transfers: true });
    const configuration = { ...createConfiguration(['S2', 'S3']), learners: ['S1'] };
    deliverFirstEntry(driven, { ...entry(1), configuration }, 1);
    driven.take({ type: 'TimeoutNow', term: 1, leaderId: 'S2', from: 'S2' });
    expect(driven.state).toBe('follower');
  });

  it('votes on request, because it may be a voter without knowing it', () => {
    const driven = startServer(FOUR);
    const configuration = { ...createConfiguration(['S2', 'S3']), learners: ['S1'] };
    deliverFirstEntry(driven, { ...entry(1), configuration });
    const request = { from: 'S3', candidateId: 'S3', term: 2, lastLogIndex: 2, lastLogTerm: 1 };
    const [vote] = sentBy(driven.take({ type: 'RequestVote', ...request }));
    expect(vote.payload.voteGranted).toBe(true);
  });
});

describe('a server that is added', () => {
  const ADD = { op: 'AddServer', newServer: 'S4' };
  const ROUND_TIMEOUT = { type: 'roundTimeout', key: '' };

  it('has until the next quorum check to reply', () => {
    const driven = startLeader({ ...FOUR, catchesUp: false, stepsDownWithoutQuorum: true });
    operate(driven, ADD);
    driven.take({ type: 'quorumTimeout', key: '' });
    expect(driven.state).toBe('leader');
  });

  it.each(['AddServer', 'AddLearner'])(
    'is assumed to have an empty log, even if it was a member: %s',
    (op) => {
      const driven = startLeader(FOUR);
      acknowledge(driven, { from: 'S3', matchIndex: 1 });
      operate(driven, { op: 'RemoveServer', oldServer: 'S3' });
      acknowledge(driven, { matchIndex: 2 });
      const sent = sentBy(operate(driven, { op, newServer: 'S3' }, 2));
      expect(sent.find(({ to }) => to === 'S3/raft').payload.prevLogIndex).toBe(0);
      expect(driven.server.matchIndex.S3 ?? 0).toBe(0);
    },
  );

  it('is abandoned if it makes no progress for an election timeout', () => {
    const driven = startLeader(FOUR);
    operate(driven, ADD);
    expect(statuses(driven.take(ROUND_TIMEOUT))).toEqual(['TIMEOUT']);
    expect(driven.server.configuration.voters).toEqual(THREE);
  });

  /** Two commands arrive in each round. S4 gets only the entries from before the round began. */
  function afterTenRounds(slow) {
    const driven = startLeader(FOUR);
    operate(driven, ADD);
    let effects = [];
    for (let round = 1; round <= 10; round++) {
      const { until } = driven.server.changing.catchUp;
      for (const n of [0, 1]) write(driven, 2 * round + n);
      if (round === slow) {
        acknowledge(driven, { from: 'S4', matchIndex: until - 1 });
        expect(statuses(driven.take(ROUND_TIMEOUT))).toEqual([]);
      }
      effects = acknowledge(driven, { from: 'S4', matchIndex: until });
    }
    return { replies: statuses(effects), voters: driven.server.configuration.voters };
  }

  it('votes after ten rounds, if the last was short', () => {
    expect(afterTenRounds(9)).toEqual({ replies: [], voters: FOUR.servers });
  });

  it('is abandoned if the last round was slow', () => {
    expect(afterTenRounds(10)).toEqual({ replies: ['TIMEOUT'], voters: THREE });
  });
});
