/** Display names of the live ring: the family's, and those of the clients' commands. */
import type { Guide } from '../../../sim-core/trace/guide.ts';
import { FAMILY } from '../family-info.ts';
import { LABELS } from '../lessons/labels.ts';

const { words = {}, claims = {} } = FAMILY.guide ?? {};
const { ClientRequest = [], ClientReply = [] } = LABELS.messages ?? {};

export const GUIDE: Guide = {
  ...FAMILY.guide,
  transport: ['ALIVE', 'lease'],
  labels: {
    messages: {
      ...LABELS.messages,
      // Only a member's reply has a serial number.
      SYNC: [
        '{phase=0}{said=}health check',
        '{phase=0}{said=}check',
        '{phase=0}{data.jobs=}alive',
        '{phase=1}{said=}stop',
        '{phase=1}stopped',
        '{phase=2}{said=}catch up',
        '{phase=2}caught up',
        '{phase=3}{said=}resume',
        '{phase=3}resumed',
      ],
      ClientRequest: [
        '{command.op=submit}{command.count=1}submit job',
        '{command.op=submit}submit {command.count} jobs',
        '{command.op=add}add {command.member}',
        '{command.op=remove}remove {command.member}',
        '{command.op=results}results?',
        ...ClientRequest,
      ],
      ClientReply: [
        'queued up to job {response.jobs.-1}',
        'wanted list {response.wanted}',
        'done: {response.results.length}',
        ...ClientReply,
      ],
    },
    operations: {
      batch: ['batch {count} → {result}', 'batch {count}'],
      add: ['add {key}'],
      remove: ['remove {key}'],
    },
  },
  words: {
    ...words,
    states: {
      ...words.states,
      // These belong to the clients and to each node's library for the record.
      requesting: '',
      polling: '',
      waiting: '',
      normal: 'in charge',
      working: 'working',
      stopping: 'phase 1: stop',
      cutting: 'phase 2: catch up',
      releasing: 'phase 3: resume',
      resuming: 'phase 3: resume',
      stopped: 'has stopped',
      synchronised: 'has caught up',
      suspended: 'no lease',
    },
    timers: { ...words.timers, work: 'job' },
  },
  claims: {
    ...claims,
    'every-job-gets-a-result': 'every job gets a result',
    'every-resize-finishes': 'every resize finishes',
  },
};
