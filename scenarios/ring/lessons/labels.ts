/** Diagram labels of the ring's messages. SYNC is labelled with what it means in each phase. */
import type { DiagramLabels } from '../../../sim-core/trace/guide.ts';
import { RAFT_LABELS } from '../../raft/protocol/words.ts';

/** Conditions that tell the Master's commands from the members' replies. */
const STOP = '{phase=1}{data.current_job=}';
const NEW_LIST = '{phase=2}{data.ack=}';
const RESUME = '{phase=3}{data.ack=}';

const OTHER_SYNCS: readonly string[] = [
  '{phase=0}{said=}health check',
  '{phase=0}{said=}check',
  '{phase=0}{data.jobs=}alive',
  `${STOP}SYNC 1: stop, epoch {epoch}`,
  `${STOP}stop, epoch {epoch}`,
  `${STOP}SYNC 1: stop`,
  `${STOP}stop`,
  // These do not apply to the command, which already has the shorter label `stop`.
  '{data.current_job=0}stopped, epoch {epoch}',
  '{data.current_job=0}stopped',
  'stopped at job {data.current_job}, epoch {epoch}',
  '{phase=1}stopped, epoch {epoch}',
  'stopped at job {data.current_job}',
  '{phase=1}stopped',
  '{phase=2}{data.ack=ok}ack new list',
  `${RESUME}resume with list {data.members}`,
  `${RESUME}SYNC 3: resume`,
  `${RESUME}resume`,
  '{phase=3}{data.ack=ok}ack resume',
  '{data.ack=ok}ack',
];

export const LABELS: DiagramLabels = {
  messages: {
    ...RAFT_LABELS,
    SYNC: [
      `${NEW_LIST}SYNC 2: new list {data.members}`,
      `${NEW_LIST}new list {data.members}`,
      `${NEW_LIST}new list`,
      ...OTHER_SYNCS,
    ],
    SUBSCRIBE: ['subscribe'],
    RESULT: ['job {job} done'],
    JOB: ['new job {job}'],
    ALIVE: ['heartbeat'],
    ClientRequest: [
      '{command.op=done}job {command.job} done',
      '{command.op=check}still Master?',
      '{command.op=take over}take over',
      '{command.op=begin}begin round',
      '{command.op=cut}cut at job {command.sync_to}',
      '{command.op=release}release epoch {command.epoch}',
      '{command.op=submit}submit job',
      '{command.op=result}job {command.job} done?',
    ],
    ClientReply: [
      '{status=NOT_LEADER}not leader',
      '{response.outcome}',
      '{response.accepted=yes}accepted',
      '{response.accepted=no}rejected',
      'queued as job {response.job}',
      'job is {response.status}',
    ],
  },
  operations: { result: ['job {job} is {result.status}'] },
};

const CUTS: readonly string[] = [
  `${NEW_LIST}reassign jobs after {data.sync_to}`,
  `${NEW_LIST}reassign jobs > {data.sync_to}`,
];

/** For lessons about the job from which the new list applies. */
export const CUT_LABELS: DiagramLabels = { messages: { SYNC: [...CUTS, ...OTHER_SYNCS] } };

/** For a lesson about epochs. If a message of phase 1 has one, all of its labels show it. */
export const EPOCH_LABELS: DiagramLabels = {
  messages: {
    SYNC: [
      ...CUTS,
      ...OTHER_SYNCS.map((one) => (/stop(?!.*epoch)/.test(one) ? `{epoch=}${one}` : one)),
      '{phase=1}{receiver=Master}epoch {epoch}',
    ],
  },
};
