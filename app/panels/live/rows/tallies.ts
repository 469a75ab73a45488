/** Tallies: the texts that say how many of Raft's voters, or of a ring's members, have answered. */
import { group } from 'd3-array';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { Message } from '../../../model/figure/fold/exchanges.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { read } from '../../../model/shapes/shape.ts';
import { findLogPart, readServer } from '../../../model/trace-index/logs/log-parts.ts';
import { findJobRing } from '../../topology/scene/dial-plan.ts';
import { labelEntry } from '../state/logs.ts';

/** The labels of replies, by their sends and from the longest to the shortest. */
export type Tallies = ReadonlyMap<number, readonly string[]>;

const REPLY = {
  term: 'number',
  matchIndex: 'number',
  success: 'json',
  voteGranted: 'json',
} as const;

/**
 * @param all also the folded messages, because a heartbeat may carry an entry too
 * @param spread a reply that leaves this long after the first is too far away to share its label
 */
export function listTallies(
  trace: Trace,
  drawn: readonly Message[],
  all: readonly Message[],
  spread: number,
): Tallies {
  const tallies = new Map<number, readonly string[]>();
  const consents = drawn.filter((one) => one.request && isConsent(trace, one));
  for (const replies of group(consents, ({ request }) => request?.broadcast).values()) {
    const until = trace.at(replies[0]!.span.sent) + spread;
    const round = replies.filter(({ span }) => trace.at(span.sent) <= until);
    const texts = describeRound(trace, round.at(-1)!, all);
    if (texts) for (const { span } of round) tallies.set(span.sent, texts);
  }
  return tallies;
}

/** The texts of the acting Master's latest box. */
export interface PhaseTally {
  readonly lane: number;
  readonly texts: readonly string[];
}

const PHASE_RESULTS = ['stopped', 'caught up', 'resumed'];

export function findPhaseTally({ trace, momentAt }: OpenRecording): PhaseTally | null {
  const { master, live } = findJobRing(trace, momentAt(trace.length - 1)) ?? {};
  const result = master?.next && PHASE_RESULTS[master.phase - 1];
  if (!master || !live || !result) return null;
  const { length } = live.taking.filter((name) => master.heard.includes(name));
  if (length === 0) return null;
  const text = `${length} of ${live.taking.length} ${length === 1 ? 'has' : 'have'} ${result}`;
  return { lane: master.lane, texts: [`phase ${master.phase}: ${text}`, text] };
}

function readReply(trace: Trace, { span }: Message) {
  return read(REPLY, trace.event(span.sent).data);
}

function isConsent(trace: Trace, message: Message): boolean {
  const type = trace.type(message.span.sent);
  if (type === 'RequestVoteReply') return readReply(trace, message).voteGranted === true;
  return type === 'AppendEntriesReply' && readReply(trace, message).success === true;
}

/** An entry counts once it is stored, and a vote once it has arrived. */
function describeRound(trace: Trace, last: Message, all: readonly Message[]): string[] | null {
  const { sent } = last.request!.span;
  const { node, data, type } = trace.event(sent);
  const sender = readServer(findLogPart(trace.stateAt(trace.lane(sent), sent)));
  const { voters, outgoing } = sender.configuration;
  // Joint consensus has two counts, and a learner is in neither.
  if (outgoing.length > 0 || !voters.includes(trace.event(last.span.sent).node)) return null;
  const consents = listConsents(trace, last, all);
  const count = (replies: readonly Message[], known: readonly string[] = []): string => {
    const names = [node, ...known, ...replies.map(({ span }) => trace.event(span.sent).node)];
    return `${voters.filter((voter) => names.includes(voter)).length} of ${voters.length}`;
  };
  if (type === 'RequestVote')
    return [`${count(consents.filter(({ span }) => span.fate === 'delivered'))} votes`];
  const entry = read({ entries: ['json'] }, data).entries.at(-1);
  const { matchIndex } = readReply(trace, last);
  // A follower that catches up on a committed entry decides nothing.
  if (entry === undefined || matchIndex <= (sender.commitIndex ?? 0)) return null;
  const known = voters.filter((voter) => (sender.matchIndex[voter] ?? 0) >= matchIndex);
  const share = count(consents, known);
  return [`${labelEntry(entry).text} is on ${share}`, `on ${share}`];
}

/** Lists the replies up to this one that agree to at least as much. */
function listConsents(trace: Trace, last: Message, all: readonly Message[]): Message[] {
  const { term, matchIndex } = readReply(trace, last);
  return all.filter((one) => {
    const { sent } = one.span;
    if (one.kind !== last.kind || sent > last.span.sent) return false;
    if (trace.peerLane(sent) !== trace.peerLane(last.span.sent)) return false;
    const reply = readReply(trace, one);
    return reply.term === term && reply.matchIndex >= matchIndex && isConsent(trace, one);
  });
}
