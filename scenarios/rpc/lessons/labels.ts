/** Diagram labels of requests, replies and calls. */
import type { DiagramLabels } from '../../../sim-core/trace/guide.ts';
import { RAFT_LABELS } from '../../raft/protocol/words.ts';
import { STILL_OPEN, ZEROMQ_LABELS } from '../../shared/zeromq-words.ts';

/** Names each request by its client. */
export const LABELS: DiagramLabels = {
  messages: {
    ...RAFT_LABELS,
    ...ZEROMQ_LABELS,
    request: ['{body.client}’s request', '{client}’s request', 'request'],
    reply: ['{body.tooLate=yes}too late', 'reply for {body.client}', 'reply for {client}', 'reply'],
    g: ['call {receiver}.g()'],
    answer: ['{sender}.g() returns'],
    HEARTBEAT: ['heartbeat'],
    ClientRequest: ['{clientId}’s request', 'request'],
    ClientReply: [
      '{status=NOT_LEADER}not leader',
      '{status=OK}reply for {receiver}',
      '{status=OK}reply',
    ],
  },
  operations: {
    call: [
      '{outcome=ok}call (answered)',
      '{outcome=ok}ok',
      '{error=no reply}call gives up: no reply',
      '{error=no reply}no reply',
      `${STILL_OPEN}call is left waiting`,
      `${STILL_OPEN}waiting`,
    ],
    f: [
      '{outcome=ok}f() returns',
      '{error=no reply}f() gives up: no reply',
      '{error=no reply}f() gives up',
      `${STILL_OPEN}f() is left waiting`,
    ],
    add: ['{outcome=ok}call (answered)', '{outcome=ok}ok'],
  },
};

/** Names each request by its number, for lessons in which one client makes several calls. */
export const NUMBERED_LABELS: DiagramLabels = {
  messages: {
    request: ['request {body.number}'],
    reply: ['reply to request {body.number}', 'reply {body.number}'],
  },
  operations: {
    call: [
      'call {number} gets reply {result.number}',
      'call {number} → reply {result.number}',
      '{error=no reply}call {number} gives up: no reply',
      '{error=no reply}call {number}: no reply',
    ],
  },
};
