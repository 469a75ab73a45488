/** The first reply only says that the task was received. */
import {
  ACK_TAKEN_FOR_THE_RESULT,
  WORK_IS_DONE,
} from '../../../sim-core/protocols/maro/call-claim-words.ts';
import { WORKER_EXITS } from '../../../sim-core/protocols/maro/process-claim-words.ts';
import { breaks, holds, prose, type Lesson } from '../../vocabulary.ts';
import { COMMUNICATION } from '../documents.ts';

const right = {
  'acknowledgement-taken-for-the-result': holds,
  'worker-exits': holds,
  'work-is-done': holds,
};

export const lesson: Lesson = {
  id: 'proxy/ack-for-result',
  title: 'A reply to a task',
  alsoCalled: [
    'acknowledged is not done',
    '202 accepted',
    'two replies to one request',
    'Received does not mean done',
  ],
  theme: 'exactly-once',
  question: 'The master has given worker_1 a task, and gets a reply. Is the task done?',
  source: { document: COMMUNICATION, where: 'Session Message, Task Session' },
  text: [
    prose`In MARO, a toolkit for simulations with several processes, a *proxy* sends and receives
      the messages of a process. A task has three stages: the request, the receipt (“I have the
      task, and begin”), and the result. A worker that follows the document replies twice:
      \`reply(message, ack_reply=True)\` when it has the task, and \`reply(message, …)\` when it is
      done.`,
    prose`The master’s call, \`send\`, waits for *one* reply. It counts replies, and does not look
      at their stage. **So it returns with the receipt, and the master goes on as if the task were
      done.** The result comes later, and no call waits for it any more.`,
    prose`In v0.3 the same worker even dies. There, \`reply\` does not make a new message, but swaps
      sender and receiver in the message that it got. The second \`reply\` swaps them again, so the
      worker sends to itself. It has no socket for that, and its process ends with exit code 64.`,
  ],
  footnote: prose`You can also name the session twice, and then the call waits for two replies. That
    works as long as the worker sends exactly two.`,
  advice: prose`Wait until the stage is \`task_complete\`, and not just for a reply.`,
  isOurAdvice: true,
  challenge: prose`With *until the stage is complete*, let the worker die after it has sent the
    receipt. What does the master do?`,
  goal: {
    variant: 'by-stage',
    by: 'hand',
    shows: [{ kind: 'deliver', node: 'master', type: 'task' }, { violated: 'work-is-done' }],
    why: prose`The master has the receipt, and waits for the result for ever. A receipt only says
      that the worker meant to do the task.`,
  },
  seed: 1,
  parameters: [],
  picture: { messages: ['task', 'done'] },
  claims: [ACK_TAKEN_FOR_THE_RESULT, WORKER_EXITS, WORK_IS_DONE],
  variants: [
    {
      id: 'v0.1',
      title: 'as built in v0.1',
      ends: 'taken for done',
      expect: { ...right, 'acknowledgement-taken-for-the-result': breaks },
      story: [
        {
          when: { kind: 'begin', type: 'work' },
          text: 'worker_1 has sent the receipt, and begins to work.',
        },
        {
          when: { violated: 'acknowledgement-taken-for-the-result' },
          text: 'The master’s call returns with the receipt. The work has hardly begun.',
        },
        {
          when: { kind: 'deliver', node: 'master', type: 'done' },
          text: 'The result arrives. No call waits for it any more.',
        },
      ],
    },
    {
      id: 'v0.3',
      title: 'as built in v0.3',
      ends: 'the worker ends',
      expect: {
        ...right,
        'acknowledgement-taken-for-the-result': breaks,
        'worker-exits': breaks,
      },
      story: [
        {
          when: { violated: 'acknowledgement-taken-for-the-result' },
          text: prose`The master’s call returns with the receipt, and the master believes that the
            task is done.`,
        },
        {
          when: { violated: 'worker-exits' },
          text: prose`The work is done. The worker’s second reply goes to itself. Its process ends,
            and the result is lost.`,
        },
      ],
    },
    {
      id: 'by-stage',
      title: 'until the stage is complete',
      ends: 'returns with the result',
      expect: right,
      story: [
        {
          when: { kind: 'deliver', node: 'master', type: 'task' },
          text: prose`The receipt arrives. The program looks at its stage, and waits for the next
            reply.`,
        },
        {
          when: { kind: 'end', type: 'receive_by_id', nth: 2 },
          text: 'This reply is the result. The work is done.',
        },
      ],
    },
  ],
};
