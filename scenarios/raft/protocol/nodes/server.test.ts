/** What one server keeps and forgets across terms, snapshots and restarts, input by input. */
import { describe, expect, it } from 'vitest';
import { createConfiguration } from './configuration.ts';
import {
  acknowledge,
  clientReplies,
  elect,
  sentBy,
  startLeader,
  startServer,
} from '../testing/one-server.ts';
import { appendEntries, entry, log } from '../testing/servers.ts';

const THREE = ['S1', 'S2', 'S3'];

function write(driven, sequenceNum) {
  const command = { op: 'write', value: sequenceNum };
  return driven.take({ type: 'ClientRequest', from: 'A', clientId: 'A', sequenceNum, command });
}

function grantsVote(driven, candidateId, term) {
  const request = { type: 'RequestVote', term, candidateId, lastLogIndex: 0, lastLogTerm: 0 };
  return sentBy(driven.take(request))[0].payload.voteGranted;
}

it('a pre-candidate keeps the vote of its term', () => {
  const driven = startServer({ preVote: 'full' });
  expect(grantsVote(driven, 'S2', 1)).toBe(true);
  driven.take({ type: 'electionTimeout', key: '' });
  expect(grantsVote(driven, 'S3', 1)).toBe(false);
});

it('a restarted server uses the latest configuration in its log', () => {
  const configuration = createConfiguration([...THREE, 'S4']);
  const options = { servers: configuration.voters, members: THREE, changes: 'repaired' };
  const driven = startServer(options, { currentTerm: 1, log: [{ ...entry(1), configuration }] });
  expect(driven.server.configuration).toEqual(configuration);
});

describe('a leader', () => {
  it('persists a command before it sends it', () => {
    const types = write(startLeader({}), 1).map(({ type }) => type);
    expect(types.slice(0, types.indexOf('send'))).toContain('persist');
  });

  it('does not count acknowledgements from its earlier term', () => {
    const driven = startServer({ servers: [...THREE, 'S4', 'S5'] });
    const win = (term) => {
      elect(driven);
      driven.take({ type: 'RequestVoteReply', from: 'S4', term, voteGranted: true });
      expect(driven.state).toBe('leader');
    };
    win(1);
    for (const sequenceNum of [1, 2]) write(driven, sequenceNum);
    acknowledge(driven, { matchIndex: 3 });
    driven.take(appendEntries('1', '2', { term: 2, leaderId: 'S3' }));
    win(3);
    acknowledge(driven, { from: 'S4', term: 3, matchIndex: 3 });
    expect(driven.server.commitIndex).toBe(0);
  });
});

describe('a follower with uncommitted entries beyond a snapshot', () => {
  function receiveSnapshot(lastTerm) {
    const driven = startServer({ snapshotAfter: 10 }, { currentTerm: 1, log: log('1 1 1 1') });
    const effects = driven.take({
      type: 'InstallSnapshot',
      term: 2,
      leaderId: 'S2',
      lastIndex: 2,
      lastTerm,
      lastConfig: createConfiguration(THREE),
      data: { state: 7, sessions: {}, clock: 0 },
    });
    return { server: driven.server, reply: sentBy(effects)[0].payload };
  }

  it('installs the snapshot if its log differs there', () => {
    expect(receiveSnapshot(2).server).toMatchObject({ state: 7, log: [], firstIndex: 3 });
  });

  it('acknowledges only the snapshot if it keeps its log', () => {
    expect(receiveSnapshot(1).reply.matchIndex).toBe(2);
  });
});

describe('with leases', () => {
  it('a follower denies votes after an empty heartbeat', () => {
    const driven = startServer({ reads: 'lease' });
    driven.take(appendEntries('', ''));
    driven.take({ type: 'leaderTimeout', key: '' });
    driven.take(appendEntries('', ''));
    expect(grantsVote(driven, 'S3', 4)).toBe(false);
  });

  it('a leader that has sent TimeoutNow takes no lease after the transfer times out', () => {
    const driven = startLeader({ reads: 'lease', transfers: true });
    const command = { op: 'TransferLeadership', target: 'S2' };
    driven.take({ type: command.op, from: 'O', clientId: 'O', sequenceNum: 1, command });
    driven.take({ type: 'transferTimeout', key: '' });
    driven.take({ type: 'heartbeat', key: '' });
    acknowledge(driven, { from: 'S3', matchIndex: 1, round: driven.server.reading.round });
    const query = { type: 'ClientQuery', from: 'A', request: 'A#1', query: { op: 'read' } };
    expect(clientReplies(driven.take(query))).toEqual([]);
  });
});
