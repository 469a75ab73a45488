/** Display names of the live ring: the family's, and those of the clients' commands. */
import type { Guide } from '../../../sim-core/trace/guide.ts';
import { FAMILY } from '../../ring/family.ts';
import { LABELS } from '../../ring/labels.ts';

const { words = {}, claims = {} } = FAMILY.guide ?? {};
const { ClientRequest = [], ClientReply = [] } = LABELS.messages ?? {};

export const GUIDE: Guide = {
  ...FAMILY.guide,
  transport: ['ALIVE', 'lease'],
  labels: {
    messages: {
      ...LABELS.messages,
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
      resuming: 'phase 3',
      stopped: 'has stopped',
      synchronised: 'has caught up',
      suspended: 'lease expired',
    },
    timers: { ...words.timers, work: 'job' },
  },
  claims: {
    ...claims,
    'every-job-gets-a-result': 'every job gets a result',
    'every-resize-finishes': 'every resize finishes',
  },
};
