/**
 * Known-answer tests, most of them computed with etcd's raft (etcd-io/raft at cdfbeed3, Apache
 * License 2.0). They cover election results, commit indexes, configuration changes, snapshots,
 * reads and votes. Cases in which etcd differs from Ongaro's thesis are omitted.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import {
  changeOne,
  createConfiguration,
  enterJoint,
  isQuorum,
  leaveJoint,
  quorumIndex,
} from './nodes/configuration.ts';
import { entriesFrom } from './nodes/log.ts';
import { canChange } from './nodes/membership.ts';
import * as reads from './nodes/reads.ts';
import { sentBy, startServer } from './testing/one-server.ts';
import { entry, server } from './testing/servers.ts';

const file = new URL('./testdata/known-answers.jsonl', import.meta.url);
const ROWS = readFileSync(file, 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));

/** Returns the rows of one kind and checks their number. */
function rows(about, count) {
  const found = ROWS.filter((row) => row.about === about);
  it(`has ${count} rows about ${about}`, () => expect(found.length).toBe(count));
  return found.map((row) => [JSON.stringify(row), row]);
}

function configuration({ voters, outgoing = [], learners = [] }) {
  return { ...createConfiguration(voters), outgoing, learners };
}

describe('known answers', () => {
  it.each(rows('elections', 36))('%s', (_, { votes, result, ...row }) => {
    const votersWho = (vote) => Object.keys(votes).filter((name) => votes[name] === vote);
    const all = [...row.voters, ...row.outgoing];
    const notAgainst = all.filter((name) => !votersWho(false).includes(name));
    const isWon = isQuorum(configuration(row), votersWho(true));
    const isLost = !isQuorum(configuration(row), notAgainst);
    expect(isWon ? 'won' : isLost ? 'lost' : 'pending').toBe(result);
  });

  it.each(rows('commitment', 30))('%s', (_, { matchIndex, ...row }) => {
    const reached = quorumIndex(configuration(row), (name) => matchIndex[name] ?? 0);
    expect(reached).toBe(row.quorumIndex);
  });

  it.each(rows('changes', 39))('%s', (_, { start, steps, refused, result }) => {
    let now = { ok: true, value: configuration(start) };
    for (const step of steps) {
      expect(now.ok).toBe(true);
      const changes = (step.changes ?? []).map((change) => {
        const [what, name] = change.split(' ');
        return { do: what, server: name };
      });
      const { value } = now;
      if (step.do === 'simple') now = changeOne(value, changes);
      if (step.do === 'enter') now = enterJoint(value, changes);
      if (step.do === 'leave') now = leaveJoint(value);
    }
    expect(now).toEqual(refused ? { ok: false, error: refused } : { ok: true, value: result });
  });

  it.each(rows('mayChange', 18))('%s', (_, { terms, configurationAt, ...row }) => {
    const log = terms.map((term, i) => {
      const isChange = i + 1 === configurationAt;
      return isChange
        ? { ...entry(term), configuration: createConfiguration(['S1']) }
        : entry(term);
    });
    const leader = server({ ...row, log });
    expect(canChange(leader, 'published')).toBe(row.asPublished);
    expect(canChange(leader, 'repaired')).toBe(row.repaired);
  });
});

describe('known answers about snapshots', () => {
  it.each(rows('install', 22))('%s', (_, { log, snapshot, ...then }) => {
    const { snapshotIndex, snapshotTerm, terms, commitIndex } = log;
    const driven = startServer(
      { snapshotAfter: 1000 },
      diskWith(snapshotIndex, snapshotTerm, terms),
    );
    const last = snapshotIndex + terms.length;
    driven.take({
      type: 'AppendEntries',
      term: 9,
      leaderId: 'S2',
      from: 'S2',
      entries: [],
      leaderCommit: commitIndex,
      prevLogIndex: last,
      prevLogTerm: terms.at(-1) ?? snapshotTerm,
    });
    expect(driven.server.commitIndex).toBe(commitIndex);
    const effects = driven.take({
      type: 'InstallSnapshot',
      term: 9,
      leaderId: 'S2',
      from: 'S2',
      ...snapshot,
      lastConfig: createConfiguration(['S1', 'S2', 'S3']),
      data: EMPTY_SNAPSHOT_DATA,
    });
    const facts = effects.flatMap(({ type, params }) => (type === 'fact' ? params : []));
    expect(facts.some(({ fact }) => fact === 'installed')).toBe(then.stateReplaced);
    const after = entriesFrom(driven.server, snapshot.lastIndex + 1).map(({ term }) => term);
    expect(after).toEqual(then.termsAfterIt);
    expect(driven.server.commitIndex).toBe(then.commitIndex);
    const [reply] = sentBy(effects);
    expect(reply.payload).toEqual({ term: 9, matchIndex: then.matchIndexReplied });
  });

  it.each(rows('progress', 20))('%s', (_, { leader, follower, then, matchIndex, next }) => {
    const { firstIndex, lastIndex } = leader;
    const terms = Array.from({ length: lastIndex - firstIndex + 1 }, () => 1);
    const options = { snapshotAfter: 1000, appendsNoOp: false };
    const driven = startServer(options, diskWith(firstIndex - 1, 1, terms));
    driven.take({ type: 'electionTimeout', key: '' });
    const { currentTerm: term } = driven.server;
    const from = { from: 'S2', term };
    driven.take({ type: 'RequestVoteReply', ...from, voteGranted: true });
    const accepted = { type: 'AppendEntriesReply', ...from, success: true, conflict: null };
    const refused = { prevLogIndex: lastIndex, conflictTerm: null };
    const conflict = { ...refused, conflictIndex: follower.matchIndex + 1 };
    driven.take({ ...accepted, matchIndex: 0, success: false, conflict });
    driven.take({ ...accepted, matchIndex: follower.matchIndex });
    if (then === 'acknowledged') driven.take({ ...accepted, matchIndex });
    if (then === 'installed') {
      driven.take({ type: 'InstallSnapshotReply', ...from, matchIndex: follower.pendingSnapshot });
    }
    const sent = sentBy(driven.take({ type: 'heartbeat', key: '' }));
    const { type, payload } = sent.find(({ to }) => to === 'S2/raft');
    if (type === 'InstallSnapshot') return expect({ type, ...payload }).toMatchObject(next);
    const { prevLogIndex, entries } = payload;
    const isIdle = entries.length === 0;
    expect(isIdle ? { type: 'nothing' } : { type, prevLogIndex, entries: entries.length }).toEqual(
      next,
    );
  });
});

it.each(rows('reads', 30))('a known answer about reads: %s', (_, { leader, steps, ...row }) => {
  let now = server({ self: leader, currentTerm: 1, configuration: configuration(row) });
  const change = (fields) => void (now = { ...now, ...fields });
  for (const step of steps) {
    if ('read' in step) {
      change({ commitIndex: step.commitIndex });
      change(reads.queueRead(now, { from: 'A', request: step.read, query: null }));
      change(reads.startRound(now));
      change(reads.assignReadIndex(now));
      continue;
    }
    change(reads.acknowledge(now, { from: step.ack, term: 1, round: step.round }));
    const released = reads.getReadable(now).map(({ request: read, readIndex }) => {
      return { read, readIndex };
    });
    expect(released).toEqual(step.released);
    change(reads.forgetReadable(now));
  }
});

it.each(rows('votes', 40))('a known answer about votes: %s', (_, row) => {
  const { refusesWhileLed, voter, request, granted, after } = row;
  const options = refusesWhileLed
    ? { preVote: 'full', refusesVotesWhileLed: true }
    : { preVote: 'logs' };
  const { currentTerm, votedFor, lastLogIndex, lastLogTerm } = voter;
  const log = Array.from({ length: lastLogIndex }, () => entry(lastLogTerm));
  const driven = startServer(options, { currentTerm, votedFor, log });
  if (voter.leaderId !== null) {
    driven.take({
      type: 'AppendEntries',
      term: currentTerm,
      leaderId: voter.leaderId,
      from: voter.leaderId,
      prevLogIndex: lastLogIndex,
      prevLogTerm: lastLogTerm,
      entries: [],
      leaderCommit: 0,
    });
    const isOver = MIN_ELECTION_TIMEOUT <= voter.heardMsAgo;
    if (isOver) driven.take({ type: 'leaderTimeout', key: '' });
  }
  const { term, ...fields } = request;
  const input = request.type === 'PreVote' ? { ...fields, nextTerm: term } : request;
  const [reply] = sentBy(driven.take({ ...input, from: request.candidateId }));
  expect(reply.payload.voteGranted).toBe(granted);
  const { server: now } = driven;
  expect({ currentTerm: now.currentTerm, votedFor: now.votedFor }).toEqual(after);
});

const MIN_ELECTION_TIMEOUT = 150;

const EMPTY_SNAPSHOT_DATA = { state: null, sessions: {}, clock: 0 };

/**
 * Returns a disk with a snapshot up to an index (none for 0), followed by entries of these terms.
 */
function diskWith(lastIndex, lastTerm, terms) {
  const snapshot = {
    lastIndex,
    lastTerm,
    configuration: createConfiguration(VOTERS),
    ...EMPTY_SNAPSHOT_DATA,
  };
  return {
    currentTerm: Math.max(1, ...terms),
    votedFor: null,
    log: terms.map(entry),
    firstIndex: lastIndex + 1,
    snapshot: lastIndex === 0 ? null : snapshot,
  };
}

const VOTERS = ['S1', 'S2', 'S3'];
