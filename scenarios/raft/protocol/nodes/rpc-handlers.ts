/**
 * RPC handlers of a Raft server: the receiver rules of Figures 2 and 13, in their order. They are
 * the same in every state, because a server that accepts an RPC becomes a follower.
 */
import {
  fact,
  persist,
  reply,
  send,
  setTimer,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import * as elections from './elections.ts';
import { refreshConfiguration } from './log.ts';
import { noteCandidate } from './outsiders.ts';
import * as rules from './rules.ts';
import { tracksLeaderContact, awaitElection, LEADER, type Settings } from './settings.ts';
import * as snapshots from './snapshots.ts';

type StepDownActions = readonly (typeof awaitElection)[];

/** @param deposed extra actions for a leader, the only role without a running election timer */
export function requestVote(settings: Settings, deposed: StepDownActions = []) {
  const ignored = { guard: when(elections.ignoresVote), actions: reply(elections.denyVote) };
  const noted = settings.dismissesOutsiders ? [update(noteCandidate)] : [];
  return [
    ...(settings.refusesVotesWhileLed ? [ignored] : []),
    {
      guard: when(elections.canVoteFor),
      target: 'follower',
      actions: [
        update(elections.vote),
        awaitElection,
        ...persistVote(settings),
        reply(elections.grantVote),
      ],
    },
    {
      guard: when(rules.isNewer),
      target: 'follower',
      actions: [
        update(rules.asOfTerm),
        ...noted,
        ...deposed,
        ...persistVote(settings),
        reply(elections.denyVote),
      ],
    },
    { actions: [...noted, reply(elections.denyVote)] },
  ] as const;
}

/**
 * Every server replies to PreVote, as in etcd. A server that does not use PreVote replies as it
 * would vote: it considers a recent leader only if it also denies votes while it has one.
 */
export function preVote(settings: Settings) {
  const considersLeader =
    settings.preVote === null ? settings.refusesVotesWhileLed : settings.preVote === 'full';
  const respond = considersLeader ? elections.replyToPreVote : elections.replyToPreVoteByLogs;
  const noted = settings.dismissesOutsiders ? [update(noteCandidate)] : [];
  return { actions: [...noted, reply(respond)] } as const;
}

export function appendEntries(settings: Settings) {
  const { applies, apply, answers } = settings.applying;
  const contactActions = onLeaderContact(settings);
  const configured = settings.changes === null ? [] : [update(refreshConfiguration)];
  const applyAndAccept = [
    fact(applies),
    ...(settings.mistake === 'answers by index' ? [send(answers)] : []),
    update(apply),
    reply(rules.accept),
  ] as const;
  return [
    { guard: when(rules.isStale), actions: reply(rules.rejectStale) },
    { guard: when(rules.isPlainHeartbeat), actions: [...contactActions, reply(rules.accept)] },
    {
      guard: when(rules.needsPersist),
      target: 'follower',
      actions: [
        fact(rules.appendFacts),
        update(rules.append),
        ...configured,
        ...contactActions,
        persist(),
        ...applyAndAccept,
      ],
    },
    {
      guard: when(rules.isConsistent),
      target: 'follower',
      actions: [update(rules.append), ...contactActions, ...applyAndAccept],
    },
    {
      guard: when(rules.isNewer),
      target: 'follower',
      actions: [
        update(rules.follow),
        ...contactActions,
        ...persistVote(settings),
        reply(rules.reject),
      ],
    },
    { target: 'follower', actions: [update(rules.follow), ...contactActions, reply(rules.reject)] },
  ] as const;
}

export function installSnapshot(settings: Settings) {
  const { applies, apply } = settings.applying;
  const contactActions = onLeaderContact(settings);
  return [
    { guard: when(rules.isStale), actions: reply(snapshots.rejectSnapshot) },
    {
      guard: when(snapshots.hasSnapshot),
      target: 'follower',
      actions: [
        update(snapshots.commitSnapshot),
        ...contactActions,
        persist(),
        fact(applies),
        update(apply),
        reply(snapshots.acceptSnapshot),
      ],
    },
    {
      target: 'follower',
      actions: [
        fact(snapshots.installedFact),
        update(snapshots.installSnapshot),
        ...contactActions,
        persist(),
        reply(snapshots.acceptSnapshot),
      ],
    },
  ] as const;
}

/**
 * Transition for a reply with a newer term: the server adopts the term and becomes a follower. This
 * applies even if the request was from an older term.
 */
export function adoptNewerTerm(settings: Settings, deposed: StepDownActions = []) {
  return {
    guard: when(rules.isNewer),
    target: 'follower',
    actions: [update(rules.asOfTerm), ...deposed, ...persistVote(settings)],
  } as const;
}

/**
 * "Updated on stable storage before responding to RPCs" (Figure 2), unless the bug is switched on.
 */
export function persistVote({ persistsVotes }: Settings) {
  return persistsVotes ? [persist()] : [];
}

/**
 * Handles contact from the current leader: resets the election timer and, if needed, records the
 * recent leader.
 */
function onLeaderContact(settings: Settings) {
  if (!tracksLeaderContact(settings)) return [awaitElection];
  return [awaitElection, setTimer(() => LEADER), update(elections.recordLeaderContact)];
}
