/**
 * The state of a Raft server. The names are those of Figure 2 of the Raft paper, so recordings and
 * other log-based protocols have some of these fields too.
 */
import type { LogEntry, RaftServer } from '../../../scenarios/raft/protocol/shown-data.ts';
import type { Shape, Shaped } from './shape.ts';

export const SERVER = {
  currentTerm: 'json',
  votedFor: 'json',
  votesGranted: ['string'],
  // Read an entry with `ENTRY` when it is shown.
  log: ['json'],
  firstIndex: 'number?',
  // A recording may give this instead of `firstIndex`, as in Figure 13 of the paper.
  lastIncludedIndex: 'number?',
  snapshot: { lastIndex: 'number?', lastTerm: 'number?' },
  commitIndex: 'number?',
  nextIndex: { '*': 'number' },
  matchIndex: { '*': 'number?' },
  configuration: { voters: ['string'], outgoing: ['string'], learners: ['string'] },
  changing: { catchUp: { servers: ['string'] } },
  reading: { round: 'number', acknowledged: { '*': 'number' }, waiting: [{ round: 'number' }] },
} satisfies Shape<RaftServer & { lastIncludedIndex: number }>;

export type ServerState = Shaped<typeof SERVER>;

export const ENTRY = {
  term: 'number',
  command: 'json',
  configuration: SERVER.configuration,
} satisfies Shape<LogEntry>;

export const COMMAND = {
  clientId: 'string',
  sequenceNum: 'json',
  command: { newServer: 'string', oldServer: 'string' },
} satisfies Shape<LogEntry['command']>;
