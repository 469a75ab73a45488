/** Diagram labels of the Raft lessons: Raft's own messages, and the clients' commands. */
import type { DiagramLabels } from '../../../sim-core/trace/guide.ts';
import { RAFT_LABELS } from '../protocol/words.ts';

export const LABELS: DiagramLabels = {
  messages: {
    ...RAFT_LABELS,
    ClientReply: [
      '{status=NOT_LEADER}not leader, try {leaderHint}',
      '{status=NOT_LEADER}not leader',
      '{status=SESSION_EXPIRED}session expired',
      '{status=TIMEOUT}timed out',
      '{status=OK}{request.command.op=write}ok, wrote {response}',
      '{status=OK}{request.command.op=add}ok, x={response}',
      '{status=OK}{request.command.op=read}x is {response}',
      '{status=OK}{request.query.op=read}x is {response}',
      '{request.command.op=release}{response.granted=yes}released',
      '{response.granted=yes}granted',
      '{response.granted=no}denied: {response.owner} holds it',
      '{response.granted=no}denied',
      '{status=OK}{response=}ok',
    ],
  },
  operations: {
    acquire: [
      '{result.granted=yes}acquire → granted',
      '{result.granted=no}acquire → denied: {result.owner} holds the lock',
      '{result.granted=no}acquire → denied',
    ],
    release: ['{result.granted=yes}release: ok', '{result.granted=no}release → denied'],
    add: ['{outcome=ok}add {by} → x={result}', '{outcome=ok}x={result}'],
    read: [
      '{outcome=ok}read → x={result}',
      '{outcome=ok}read {result}',
      '{outcome=ok}{result=}read → nothing',
    ],
  },
};
