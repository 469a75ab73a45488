/** Tallies: the texts that say how many of Raft's voters, or of a ring's members, have answered. */
import { group } from 'd3-array';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { Message } from '../../../model/figure/fold/exchanges.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { ENTRY } from '../../../model/shapes/raft.ts';
import { read } from '../../../model/shapes/shape.ts';
import {
  findLogPart,
  getFirstIndex,
  readServer,
} from '../../../model/trace-index/logs/log-parts.ts';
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
 * @param all also the folded messages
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

/** An entry counts once it is in a log, and a vote once it has arrived. */
function describeRound(trace: Trace, last: Message, all: readonly Message[]): string[] | null {
  const { sent } = last.request!.span;
  const { node, data, type } = trace.event(sent);
  const sender = readServer(findLogPart(trace.stateAt(trace.lane(sent), sent)));
  const { voters, outgoing } = sender.configuration;
  // Joint consensus has two counts, and a learner is in neither.
  if (outgoing.length > 0 || !voters.includes(trace.event(last.span.sent).node)) return null;
  const count = (names: readonly string[]): string =>
    `${voters.filter((voter) => names.includes(voter)).length} of ${voters.length}`;
  if (type === 'RequestVote') return [`${count([node, ...listVoters(trace, last, all)])} votes`];
  const entry = read({ entries: ['json'] }, data).entries.at(-1);
  const { matchIndex } = readReply(trace, last);
  if (entry === undefined) return null;
  const holders = trace.nodes.filter((_, lane) => {
    const server = readServer(findLogPart(trace.stateAt(lane, last.span.sent)));
    const position = matchIndex - getFirstIndex(server);
    return position < 0 || read(ENTRY, server.log[position]).term === read(ENTRY, entry).term;
  });
  const share = count(holders.map(({ name }) => name));
  // Every form names the entry, because a neighbouring count may be about another one.
  const { text } = labelEntry(entry);
  return [
    `${text} is on ${share}`,
    `${text} on ${share}`,
    `${text}: ${share.replace(' of ', '/')}`,
  ];
}

/** Lists the senders of the votes up to this one that have arrived. */
function listVoters(trace: Trace, last: Message, all: readonly Message[]): string[] {
  const { term } = readReply(trace, last);
  const votes = all.filter((one) => {
    const { sent, fate } = one.span;
    if (one.kind !== last.kind || sent > last.span.sent || fate !== 'delivered') return false;
    if (trace.peerLane(sent) !== trace.peerLane(last.span.sent)) return false;
    return readReply(trace, one).term === term && isConsent(trace, one);
  });
  return votes.map(({ span }) => trace.event(span.sent).node);
}
