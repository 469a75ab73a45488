/** Labels of the job table's commands, for the lesson and the model. */
import type { DiagramLabels } from '../../../../sim-core/trace/guide.ts';

export const LABELS: DiagramLabels = {
  messages: {
    work: ['job available'],
    ClientRequest: [
      '{command.op=claim}claim a job',
      '{command.op=progress}step {command.step} done',
      '{command.op=finish}finish, assignment {command.assignment}',
      '{command.op=finish}finish {command.job}',
    ],
    ClientReply: [
      '{response.job}: assignment {response.assignment}, step {response.step}',
      '{response.job}, assignment {response.assignment}',
      '{response.job} assigned',
      '{response.reopened.length=0}nothing to reopen',
      '{response.reopened} reopened',
      '{response.accepted=yes}accepted',
      '{response.accepted=no}rejected',
      '{status=NOT_LEADER}not leader',
    ],
  },
  operations: {
    add: ['add {job}'],
    claim: ['claim → {result.job}'],
    suspect: ['{outcome=ok}suspect {worker}'],
    progress: ['{result.accepted=yes}step {step} done', '{result.accepted=no}rejected'],
    finish: ['{result.accepted=yes}finish {job}', '{result.accepted=no}rejected', 'finish'],
  },
};
