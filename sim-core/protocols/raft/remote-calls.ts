/**
 * What a Raft server makes of a remote call: alike in every state, since a server that accepts one
 * is a follower from then on. The receiver's rules of Figures 2 and 13, in their order.
 */
import { fact, persist, reply, send, setTimer, update, when } from '../../kernel/chart.ts';
import * as elections from './elections.ts';
import { recallConfiguration } from './log.ts';
import * as rules from './rules.ts';
import { asksForLeader, awaitElection, LEADER, type Settings } from './settings.ts';
import * as snapshots from './snapshots.ts';

type Deposed = readonly (typeof awaitElection)[];

/** @param deposed what a leader does besides: only leaders have no election timer running */
export function requestVote(settings: Settings, deposed: Deposed = []) {
  const ignored = { guard: when(elections.ignoresVote), actions: reply(elections.refuseVote) };
  return [
    ...(settings.refusesVotesWhileLed ? [ignored] : []),
    {
      guard: when(elections.mayVoteFor),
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
        ...deposed,
        ...persistVote(settings),
        reply(elections.refuseVote),
      ],
    },
    { actions: reply(elections.refuseVote) },
  ] as const;
}

/**
 * Every server answers PreVote, as in etcd. One that sends none answers as it would vote: it
 * considers its leader only if it also refuses votes while it hears one.
 */
export function preVote(settings: Settings) {
  const considersLeader =
    settings.preVote === null ? settings.refusesVotesWhileLed : settings.preVote === 'full';
  const answer = considersLeader ? elections.answerPreVote : elections.answerPreVoteByLogs;
  return { actions: reply(answer) } as const;
}

export function appendEntries(settings: Settings) {
  const { applies, apply, answers } = settings.applying;
  const heard = wordOfLeader(settings);
  const configured = settings.changes === null ? [] : [update(recallConfiguration)];
  const carriedOut = [
    fact(applies),
    ...(settings.mistake === 'answers by index' ? [send(answers)] : []),
    update(apply),
    reply(rules.accept),
  ] as const;
  return [
    { guard: when(rules.isStale), actions: reply(rules.refuseStale) },
    { guard: when(rules.bringsNothing), actions: [...heard, reply(rules.accept)] },
    {
      guard: when(rules.bringsEntries),
      target: 'follower',
      actions: [
        fact(rules.appending),
        update(rules.append),
        ...configured,
        ...heard,
        persist(),
        ...carriedOut,
      ],
    },
    {
      guard: when(rules.isConsistent),
      target: 'follower',
      actions: [update(rules.append), ...heard, ...carriedOut],
    },
    {
      guard: when(rules.isNewer),
      target: 'follower',
      actions: [update(rules.follow), ...heard, ...persistVote(settings), reply(rules.refuse)],
    },
    { target: 'follower', actions: [update(rules.follow), ...heard, reply(rules.refuse)] },
  ] as const;
}

export function installSnapshot(settings: Settings) {
  const { applies, apply } = settings.applying;
  const heard = wordOfLeader(settings);
  return [
    { guard: when(rules.isStale), actions: reply(snapshots.refuseSnapshot) },
    {
      guard: when(snapshots.hasSnapshot),
      target: 'follower',
      actions: [
        update(snapshots.commitSnapshot),
        ...heard,
        persist(),
        fact(applies),
        update(apply),
        reply(snapshots.acceptSnapshot),
      ],
    },
    {
      target: 'follower',
      actions: [
        fact(snapshots.installing),
        update(snapshots.installSnapshot),
        ...heard,
        persist(),
        reply(snapshots.acceptSnapshot),
      ],
    },
  ] as const;
}

/** An answer can be of a newer term, too; the question it answers was of an older one. */
export function adoptNewerTerm(settings: Settings, deposed: Deposed = []) {
  return {
    guard: when(rules.isNewer),
    target: 'follower',
    actions: [update(rules.asOfTerm), ...deposed, ...persistVote(settings)],
  } as const;
}

/** "Updated on stable storage before responding to RPCs" (Figure 2), or the mistake not to. */
export function persistVote({ persistsVotes }: Settings) {
  return persistsVotes ? [persist()] : [];
}

/** Word from the current leader: it puts an election off, its own and the others'. */
function wordOfLeader(settings: Settings) {
  if (!asksForLeader(settings)) return [awaitElection];
  return [awaitElection, setTimer(() => LEADER), update(elections.hearLeader)];
}
