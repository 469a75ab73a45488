/** Diagram labels of the Raft lessons: Raft's own messages, and the clients' commands. */
import type { DiagramLabels } from '../../sim-core/trace/guide.ts';
import { RAFT_LABELS } from '../raft-words.ts';

export const LABELS: DiagramLabels = {
  messages: {
    ...RAFT_LABELS,
    ClientReply: [
      '{status=NOT_LEADER}not leader, try {leaderHint}',
      '{status=NOT_LEADER}not leader',
      '{status=SESSION_EXPIRED}session expired',
      '{status=TIMEOUT}timed out',
      '{status=OK}{request.command.op=write}ok, wrote {response}',
      '{status=OK}{request.command.op=add}counter={response}',
      '{status=OK}{request.command.op=read}value is {response}',
      '{status=OK}{request.query.op=read}value is {response}',
      '{response.granted=yes}granted',
      '{response.granted=no}denied: {response.owner} holds it',
      '{response.granted=no}denied',
    ],
  },
};
