/** Raft's extensions on one server, input by input. Random runs rarely reach these cases. */
import { describe, expect, it } from 'vitest';
import { createConfiguration } from './nodes/configuration.ts';
import { termAt } from './nodes/log.ts';
import {
  acknowledge,
  elect,
  startLeader,
  sentBy,
  startServer,
  clientReplies,
} from './testing/one-server.ts';
import { entry } from './testing/servers.ts';

function query(driven, request = 'A#1') {
  return driven.take({ type: 'ClientQuery', from: 'A', request, query: { op: 'read' } });
}

const setsTimer = (effects, name) =>
  effects.some(({ type, params }) => type === 'setTimer' && params.name === name);

const HEARTBEAT = {
  type: 'AppendEntries',
  term: 1,
  leaderId: 'S2',
  from: 'S2',
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [],
  leaderCommit: 0,
};

describe('with PreVote', () => {
  const voteRequest = { from: 'S3', candidateId: 'S3', lastLogIndex: 9, lastLogTerm: 9 };
  const isGranted = (effects) => sentBy(effects)[0].payload.voteGranted;

  function startPreCandidate() {
    const driven = startServer({ preVote: 'full' }, { currentTerm: 1 });
    driven.take({ type: 'electionTimeout', key: '' });
    expect(driven.state).toBe('preCandidate');
    return driven;
  }

  it('a candidate that times out pre-votes again before it increments its term', () => {
    const driven = startPreCandidate();
    driven.take({ type: 'PreVoteReply', from: 'S2', term: 1, nextTerm: 2, voteGranted: true });
    expect(driven.state).toBe('candidate');
    driven.take({ type: 'electionTimeout', key: '' });
    expect([driven.state, driven.server.currentTerm]).toEqual(['preCandidate', 2]);
  });

  it('a pre-candidate learns of a newer term from a rejection', () => {
    const driven = startPreCandidate();
    driven.take({ type: 'PreVoteReply', from: 'S2', term: 7, nextTerm: 2, voteGranted: false });
    expect([driven.state, driven.server.currentTerm]).toEqual(['follower', 7]);
  });

  it('a pre-candidate follows a leader of its own term', () => {
    const driven = startPreCandidate();
    driven.take(HEARTBEAT);
    expect([driven.state, driven.server.leaderId]).toEqual(['follower', 'S2']);
  });

  it('a leader denies a pre-vote', () => {
    const driven = startLeader({ preVote: 'full' });
    expect(isGranted(driven.take({ type: 'PreVote', nextTerm: 9, ...voteRequest }))).toBe(false);
  });

  it('granting a pre-vote does not reset the election timer', () => {
    const effects = startServer({ preVote: 'full' }).take({
      type: 'PreVote',
      nextTerm: 9,
      ...voteRequest,
    });
    expect([isGranted(effects), setsTimer(effects, 'electionTimeout')]).toEqual([true, false]);
  });

  it('granting a vote does not count as contact with a leader', () => {
    const driven = startServer({ preVote: 'full' });
    expect(isGranted(driven.take({ type: 'RequestVote', term: 9, ...voteRequest }))).toBe(true);
    expect(isGranted(driven.take({ type: 'PreVote', nextTerm: 10, ...voteRequest }))).toBe(true);
  });

  it('TimeoutNow skips the pre-vote', () => {
    const driven = startServer({ preVote: 'full', transfers: true }, { currentTerm: 1 });
    driven.take({ type: 'TimeoutNow', term: 1, leaderId: 'S2', from: 'S2' });
    expect([driven.state, driven.server.currentTerm]).toEqual(['candidate', 2]);
  });
});

describe('a read', () => {
  it('waits for replies from the current term', () => {
    const driven = startLeader({ reads: 'readIndex' });
    expect(clientReplies(query(driven))).toEqual([]);
    const { round } = driven.server.reading;
    expect(clientReplies(acknowledge(driven, { term: 0, matchIndex: 1, round }))).toEqual([]);
    expect(clientReplies(acknowledge(driven, { matchIndex: 1, round: round - 1 }))).toEqual([]);
    expect(clientReplies(acknowledge(driven, { matchIndex: 1, round }))).toHaveLength(1);
  });

  it('may be confirmed by a rejection', () => {
    const driven = startLeader({ reads: 'readIndex' });
    driven.take({ type: 'AppendEntriesReply', from: 'S2', term: 2 });
    elect(driven);
    acknowledge(driven, { term: 3, matchIndex: 2 });
    query(driven);
    const conflict = { prevLogIndex: 1, conflictTerm: null, conflictIndex: 1 };
    const rejection = { from: 'S3', term: 3, success: false, matchIndex: 0, conflict, round: 1 };
    expect(clientReplies(driven.take({ type: 'AppendEntriesReply', ...rejection }))).toHaveLength(
      1,
    );
  });

  it.each(['readIndex', 'lease'])('is not confirmed by a round of an earlier term: %s', (reads) => {
    const follower = startServer({ reads }, { currentTerm: 3 });
    const [rejection] = sentBy(follower.take({ ...HEARTBEAT, round: 50 }));
    const driven = startLeader({ reads });
    driven.take({ type: 'AppendEntriesReply', from: 'S2', term: 2 });
    elect(driven);
    acknowledge(driven, { term: 3, matchIndex: 2 });
    driven.take({ type: rejection.type, from: 'S2', ...rejection.payload });
    expect(clientReplies(query(driven))).toEqual([]);
  });

  it('that was rejected in one term is not served in the next', () => {
    const driven = startLeader({ reads: 'readIndex' });
    query(driven);
    const [rejected] = clientReplies(
      driven.take({ type: 'AppendEntriesReply', from: 'S2', term: 2 }),
    );
    expect(rejected.payload.status).toBe('NOT_LEADER');
    elect(driven);
    expect(clientReplies(acknowledge(driven, { term: 3, matchIndex: 2, round: 1 }))).toEqual([]);
  });

  it('that is retried at a follower waits for the second read index', () => {
    const driven = startServer({ reads: 'readIndex', followersRead: true });
    driven.take(HEARTBEAT);
    const [first, second] = [1, 2].map(() => sentBy(query(driven))[0].payload.id);
    const reply = (id) => driven.take({ type: 'ReadIndexReply', from: 'S2', id, readIndex: 0 });
    expect(clientReplies(reply(first))).toEqual([]);
    expect(clientReplies(reply(second))).toHaveLength(1);
  });

  it('is served at once under a lease, but not after the lease expires', () => {
    const driven = startLeader({ reads: 'lease' });
    expect(clientReplies(query(driven))).toHaveLength(1);
    driven.take({ type: 'lease', key: '1' });
    expect(clientReplies(query(driven, 'A#2'))).toEqual([]);
  });

  it('needs a majority once TimeoutNow has been sent', () => {
    const driven = startLeader({ reads: 'lease', transfers: true });
    acknowledge(driven, { matchIndex: 1, round: 1 });
    const sent = sentBy(driven.take(transferTo('S2')));
    expect(sent.map(({ type }) => type)).toContain('TimeoutNow');
    expect(clientReplies(query(driven))).toEqual([]);
  });
});

describe('a server that restarts', () => {
  const disk = { currentTerm: 3, votedFor: 'S2', log: [entry(3)] };
  const voteRequest = { type: 'RequestVote', from: 'S3', candidateId: 'S3', term: 4 };
  const last = { lastLogIndex: 1, lastLogTerm: 3 };

  it("denies votes for a while, because a leader's lease may rely on it", () => {
    const driven = startServer({ reads: 'lease' }, disk);
    const vote = () => sentBy(driven.take({ ...voteRequest, ...last }))[0].payload.voteGranted;
    expect(vote()).toBe(false);
    driven.take({ type: 'leaderTimeout', key: '' });
    expect(vote()).toBe(true);
  });

  it('votes at once if there are no leases', () => {
    const driven = startServer({ refusesVotesWhileLed: true }, disk);
    expect(sentBy(driven.take({ ...voteRequest, ...last }))[0].payload.voteGranted).toBe(true);
  });

  it('restores its snapshot and drops the log entries that it covers', () => {
    const snapshot = {
      lastIndex: 2,
      lastTerm: 1,
      state: 'x',
      sessions: {},
      clock: 0,
      configuration: createConfiguration(['S1', 'S2']),
    };
    const log = [1, 1, 3].map(entry);
    const torn = { currentTerm: 3, votedFor: null, snapshot, log, firstIndex: 1 };
    const { server } = startServer({ snapshotAfter: 2 }, torn);
    expect(server).toMatchObject({ firstIndex: 3, log: [entry(3)], state: 'x', commitIndex: 2 });
    expect(server.configuration.voters).toEqual(['S1', 'S2']);
  });
});

/** Returns the possible disks after a crash during a write: one for each prefix of the fields. */
function tornDisks(before, { server: after, part: { durable, records } }) {
  return durable.map((_, last) => {
    const writtenFields = durable.slice(0, last + 1);
    const completeFields = [
      ...writtenFields,
      ...records.filter((one) => writtenFields.includes(one[0])).flat(),
    ];
    const onDisk = (field) => (completeFields.includes(field) ? after : before)[field] ?? null;
    return Object.fromEntries(durable.map((field) => [field, onDisk(field)]));
  });
}

describe('a server that restarts after a torn write', () => {
  it('has lost nothing, wherever the write of a snapshot was torn', () => {
    const options = { snapshotAfter: 2 };
    const driven = startServer(options);
    driven.take({ ...HEARTBEAT, entries: [1, 1, 1].map(entry) });
    const before = driven.server;
    driven.take({ ...HEARTBEAT, prevLogIndex: 3, prevLogTerm: 1, leaderCommit: 2 });
    for (const disk of tornDisks(before, driven)) {
      const { server } = startServer(options, disk);
      expect(server.lastApplied + server.log.length).toBe(3);
    }
  });

  it('has no snapshot of a term that it does not know', () => {
    const driven = startServer({ snapshotAfter: 9 }, { currentTerm: 1 });
    const before = driven.server;
    driven.take({
      type: 'InstallSnapshot',
      term: 2,
      leaderId: 'S2',
      from: 'S2',
      lastIndex: 4,
      lastTerm: 2,
      lastConfig: before.configuration,
      data: { state: 'x', sessions: {}, clock: 0 },
    });
    const withSnapshot = tornDisks(before, driven).filter(({ snapshot }) => snapshot !== null);
    expect(new Set(withSnapshot.map(({ currentTerm }) => currentTerm))).toEqual(new Set([2]));
  });

  it('discards the entries that the snapshot was meant to replace', () => {
    const contents = { lastIndex: 2, lastTerm: 2, state: 'x', sessions: {}, clock: 0 };
    const snapshot = { ...contents, configuration: createConfiguration(['S1', 'S2', 'S3']) };
    const disk = { currentTerm: 2, votedFor: null, snapshot, log: [1, 1, 1].map(entry) };
    const { server } = startServer({ snapshotAfter: 2 }, { ...disk, firstIndex: 1 });
    expect(server).toMatchObject({ firstIndex: 3, log: [] });
  });
});

describe('a snapshot', () => {
  const install = { type: 'InstallSnapshot', term: 1, leaderId: 'S2', from: 'S2' };
  const lastConfig = createConfiguration(['S1', 'S2', 'S3']);
  const data = { state: 'x', sessions: {}, clock: 0 };

  it('is persisted before the reply', () => {
    const driven = startServer({ snapshotAfter: 9 });
    const effects = driven.take({ ...install, lastIndex: 4, lastTerm: 1, lastConfig, data });
    const types = effects.map(({ type }) => type);
    expect(types.indexOf('persist')).toBeGreaterThan(-1);
    expect(types.indexOf('persist')).toBeLessThan(types.indexOf('reply'));
  });

  it('carries sessions, members and the time, and resets the election timer', () => {
    const driven = startServer({ snapshotAfter: 9, changes: 'joint', sessionTimeout: 1000 });
    const sessions = { 2: { sequenceNum: 1, response: 'x', lastActive: 70 } };
    const effects = driven.take({
      ...install,
      lastIndex: 4,
      lastTerm: 1,
      lastConfig: createConfiguration(['S1', 'S2']),
      data: { ...data, sessions, clock: 70 },
    });
    expect(setsTimer(effects, 'electionTimeout')).toBe(true);
    expect(driven.server).toMatchObject({ sessions, configuration: { voters: ['S1', 'S2'] } });
    elect(driven);
    expect(driven.server.log).toMatchObject([{ term: 2, clock: 70 }]);
  });

  it('from a leader of an older term is rejected', () => {
    const driven = startServer({ snapshotAfter: 9 }, { currentTerm: 2 });
    const effects = driven.take({ ...install, lastIndex: 4, lastTerm: 1, lastConfig, data });
    expect(sentBy(effects)[0].payload).toEqual({ term: 2, matchIndex: 0 });
    expect(driven.server).toMatchObject({ lastApplied: 0, leaderId: null });
  });

  it('has the time of its last entry', () => {
    const driven = startServer({ snapshotAfter: 1, sessionTimeout: 1000 });
    driven.take({ ...HEARTBEAT, entries: [{ ...entry(1), clock: 70 }] });
    driven.take({ ...HEARTBEAT, prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 1 });
    expect(driven.server).toMatchObject({ snapshot: { clock: 70 }, log: [] });
  });

  it('leaves earlier terms unknown, which differs from term 0 of an empty log', () => {
    const snapshot = { lastIndex: 4, lastTerm: 1, configuration: lastConfig, ...data };
    const terms = [0, 3, 4].map((index) => termAt({ snapshot, log: [], firstIndex: 5 }, index));
    expect(terms).toEqual([0, -1, 1]);
  });

  it('never rolls a server back to an older state', () => {
    const snapshot = { lastIndex: 4, lastTerm: 1, configuration: lastConfig, ...data };
    const disk = { currentTerm: 1, votedFor: null, snapshot, log: [], firstIndex: 5 };
    const driven = startServer({ snapshotAfter: 9 }, disk);
    const older = { lastIndex: 2, lastTerm: 1, lastConfig, data: { ...data, state: 'old' } };
    driven.take({ ...install, ...older });
    expect(driven.server).toMatchObject({ state: 'x', lastApplied: 4, firstIndex: 5 });
  });

  it('is not taken by a server that does not know the members', () => {
    const driven = startServer({ snapshotAfter: 1, changes: 'joint', members: ['S2', 'S3'] });
    driven.take({
      type: 'AppendEntries',
      term: 1,
      leaderId: 'S2',
      from: 'S2',
      prevLogIndex: 0,
      prevLogTerm: 0,
      entries: [entry(1), entry(1)],
      leaderCommit: 2,
    });
    expect(driven.server).toMatchObject({ lastApplied: 2, firstIndex: 1 });
  });

  it('reply counts as contact with a follower', () => {
    const driven = startLeader({ snapshotAfter: 1, stepsDownWithoutQuorum: true });
    driven.take({ type: 'quorumTimeout', key: '' });
    driven.take({ type: 'InstallSnapshotReply', from: 'S2', term: 1, matchIndex: 0 });
    driven.take({ type: 'quorumTimeout', key: '' });
    expect(driven.state).toBe('leader');
  });

  it('has the configuration at its last entry, not a later one', () => {
    const driven = startLeader({ snapshotAfter: 2, changes: 'repaired', appendsNoOp: true });
    const command = { op: 'write', value: 1 };
    driven.take({ type: 'ClientRequest', from: 'A', clientId: 'A', sequenceNum: 1, command });
    const leaves = { op: 'RemoveServer', oldServer: 'S3' };
    const request = { from: 'O', clientId: 'O', sequenceNum: 1, command: leaves };
    driven.take({ type: 'RemoveServer', ...request });
    expect(driven.server.configuration.voters).toEqual(['S1', 'S2']);
    acknowledge(driven, { matchIndex: 2 });
    expect(driven.server.snapshot).toMatchObject({ lastIndex: 2 });
    expect(driven.server.snapshot.configuration.voters).toEqual(['S1', 'S2', 'S3']);
  });
});

describe('a leader that transfers leadership', () => {
  it('waits until the target has all entries, and accepts no more commands', () => {
    const driven = startLeader({ transfers: true });
    const types = (effects) => sentBy(effects).map(({ type }) => type);
    expect(types(driven.take(transferTo('S3')))).not.toContain('TimeoutNow');
    const command = { op: 'write', value: 1 };
    const request = { from: 'A', clientId: 'A', sequenceNum: 1, command };
    const [rejected] = clientReplies(driven.take({ type: 'ClientRequest', ...request }));
    expect(rejected.payload).toMatchObject({ status: 'NOT_LEADER', leaderHint: 'S3' });
    expect(types(acknowledge(driven, { from: 'S3', matchIndex: 1 }))).toContain('TimeoutNow');
  });

  it('rejects a transfer to itself or to a non-voter', () => {
    const driven = startLeader({ transfers: true });
    expect(
      ['S1', 'S9'].map((to) => clientReplies(driven.take(transferTo(to)))[0].payload),
    ).toMatchObject([
      { status: 'REFUSED', response: 'it leads already' },
      { status: 'REFUSED', response: 'it is no voter' },
    ]);
  });

  it('does not extend the transfer on a retry', () => {
    const driven = startLeader({ transfers: true });
    driven.take(transferTo('S3'));
    const again = driven.take({ ...transferTo('S3'), sequenceNum: 2 });
    expect(again).toEqual([]);
    const [reply] = clientReplies(driven.take({ type: 'transferTimeout', key: '' }));
    expect(reply.request).toBe('O#2');
  });

  it('reports failure if another server is elected first', () => {
    const driven = startLeader({ transfers: true });
    driven.take(transferTo('S3'));
    const [reply] = clientReplies(driven.take({ type: 'AppendEntriesReply', from: 'S2', term: 2 }));
    expect(reply.payload.status).toBe('NOT_LEADER');
  });

  it('does not report success if it steps down for lack of a quorum', () => {
    const driven = startLeader({ transfers: true, stepsDownWithoutQuorum: true });
    driven.take({ type: 'quorumTimeout', key: '' });
    expect(sentBy(driven.take(transferTo('S2'))).at(-1).type).toBe('TimeoutNow');
    const [reply] = clientReplies(driven.take({ type: 'quorumTimeout', key: '' }));
    expect([driven.state, reply.payload.status]).toEqual(['follower', 'NOT_LEADER']);
  });

  it('makes no membership change until the transfer ends', () => {
    const driven = startLeader({ transfers: true, changes: 'repaired' });
    driven.take(transferTo('S3'));
    const command = { op: 'RemoveServer', oldServer: 'S3' };
    driven.take({ type: 'RemoveServer', from: 'P', clientId: 'P', sequenceNum: 1, command });
    expect(driven.server.configuration.voters).toEqual(['S1', 'S2', 'S3']);
    driven.take({ type: 'transferTimeout', key: '' });
    expect(driven.server.configuration.voters).toEqual(['S1', 'S2']);
  });

  it('neither leaves a joint configuration nor starts a session meanwhile', () => {
    const driven = startLeader({ transfers: true, changes: 'joint', sessionTimeout: 1000 });
    const command = { op: 'RemoveServer', oldServer: 'S2' };
    const request = { from: 'O', clientId: 'O', sequenceNum: 1 };
    driven.take({ type: 'RemoveServer', ...request, command });
    driven.take(transferTo('S3'));
    acknowledge(driven, { from: 'S3', matchIndex: 2 });
    acknowledge(driven, { matchIndex: 2 });
    expect(driven.server.commitIndex).toBe(2);
    expect(driven.server.configuration.outgoing).toEqual(['S1', 'S2', 'S3']);
    driven.take({ type: 'RegisterClient', ...request, command: { op: 'RegisterClient' } });
    expect(driven.server.log).toHaveLength(2);
  });

  it('stays leader if the transfer times out', () => {
    const driven = startLeader({ transfers: true });
    driven.take(transferTo('S3'));
    const [reply] = clientReplies(driven.take({ type: 'transferTimeout', key: '' }));
    expect(reply.payload.status).toBe('TIMEOUT');
    const command = { op: 'write', value: 1 };
    driven.take({ type: 'ClientRequest', from: 'A', clientId: 'A', sequenceNum: 1, command });
    expect(driven.server.log).toHaveLength(2);
  });
});

describe('contradictory options are rejected with an error:', () => {
  it.each([
    ['follower reads need readIndex or lease reads', { followersRead: true }],
    [
      'a lease must expire before another server can be elected',
      { reads: 'lease', lease: 1_000_000 },
    ],
    ['a snapshot must cover at least one entry', { snapshotAfter: 0 }],
    ['a lease needs servers that deny votes', { reads: 'lease', refusesVotesWhileLed: false }],
    ['a lease duration needs lease reads', { reads: 'readIndex', lease: 1000 }],
    ['a server that is not an initial member needs', { members: ['S1'] }],
    ['a session timeout needs sessions', { sessions: false, sessionTimeout: 1000 }],
  ])('%s', (message, options) => {
    expect(() => startServer(options)).toThrow(message);
  });
});

function transferTo(target) {
  const command = { op: 'TransferLeadership', target };
  return { type: 'TransferLeadership', from: 'O', clientId: 'O', sequenceNum: 1, command };
}
