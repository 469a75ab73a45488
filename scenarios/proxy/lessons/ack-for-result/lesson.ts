/** Lesson: the first reply to a task is only an acknowledgement. */
import { ACK_TAKEN_FOR_THE_RESULT, WORK_IS_DONE } from '../../protocol/claims/call-claim-words.ts';
import { WORKER_EXITS } from '../../protocol/claims/process-claim-words.ts';
import { breaks, holds, prose, type Lesson } from '../../../shared/vocabulary.ts';
import { COMMUNICATION } from '../documents.ts';

const allHold = {
  'acknowledgement-taken-for-the-result': holds,
  'worker-exits': holds,
  'work-is-done': holds,
};

export const lesson: Lesson = {
  id: 'proxy/ack-for-result',
  title: 'A reply to a task',
  concept: 'Asynchronous request-reply',
  alsoCalled: [
    'acknowledged is not done',
    '202 accepted',
    'two replies to one request',
    'Received does not mean done',
  ],
  theme: 'exactly-once',
  level: 'beginner',
  setting: prose`The master gives the idle worker_1 a task that takes 30 to 60 ms, and a message
    takes at most 10 ms. worker_1 acknowledges a task as it starts work, and replies again with
    the result.`,
  explanation: prose`An acknowledgement says that a request was accepted, not that it was
    completed, like HTTP’s 202 Accepted. If a request gets several replies, the caller must check
    which kind it has before it relies on the work.`,
  reading: {
    title: 'MDN, 202 Accepted',
    url: 'https://developer.mozilla.org/docs/Web/HTTP/Status/202',
  },
  fix: {
    variant: 'by-stage',
    text: prose`The master now checks the stage of each reply, and keeps waiting until one says
      that the task is complete. The acknowledgement no longer ends the wait.`,
  },
  question: 'The master sends worker_1 a task and gets a reply. Is the task done?',
  source: { document: COMMUNICATION, where: 'Session Message, Task Session' },
  text: [
    prose`In MARO, a toolkit for multi-process simulations, each process sends and receives messages
      through a *proxy*. A task has three stages: the request, the acknowledgement (“received,
      starting now”) and the result. A worker that follows the documentation replies twice:
      \`reply(message, ack_reply=True)\` when it receives the task, and \`reply(message, …)\` when
      it finishes.`,
    prose`The master’s \`send\` call waits for *one* reply. It counts replies and ignores their
      stage. **So the call returns on the acknowledgement, and the master continues as if the task
      were done.** The result arrives later, when no call is waiting for it.`,
    prose`In MARO v0.3 the same worker also crashes. In that version, \`reply\` does not create a
      new message but swaps the sender and receiver of the received message. The second \`reply\`
      swaps them back, so the worker sends to itself. The worker has no socket for that, and its
      process exits with code 64.`,
  ],
  footnote: prose`You can also pass the session ID twice, so that the call waits for two replies.
    That works only if the worker sends exactly two.`,
  advice: prose`Wait for the \`task_complete\` stage, not just for any reply.`,
  isOurAdvice: true,
  challenge: prose`In the variant *wait for completion*, crash the worker after it sends the
    acknowledgement. What does the master do?`,
  goal: {
    variant: 'by-stage',
    by: 'hand',
    edits: { kinds: ['crash'], at: ['worker_1'] },
    shows: [{ kind: 'deliver', node: 'master', type: 'task' }, { violated: 'work-is-done' }],
    why: prose`The master has the acknowledgement and waits forever for the result. An
      acknowledgement only shows that the worker intended to do the task.`,
  },
  seed: 1,
  parameters: [],
  claims: [ACK_TAKEN_FOR_THE_RESULT, WORKER_EXITS, WORK_IS_DONE],
  variants: [
    {
      id: 'v0.1',
      title: 'first reply ends the wait (v0.1)',
      kind: 'buggy',
      rule: 'The master calls `send`, which returns as soon as it has a reply to the task.',
      ends: 'mistaken for done',
      expect: { ...allHold, 'acknowledgement-taken-for-the-result': breaks },
      story: [
        {
          when: { kind: 'begin', type: 'work' },
          text: 'worker_1 has sent the acknowledgement and starts working.',
          label: 'Acknowledges, then starts',
        },
        {
          when: { violated: 'acknowledgement-taken-for-the-result' },
          text: prose`The master’s call returns with the acknowledgement, while worker_1 is still
            working.`,
          label: 'Takes the ack for the result',
          looksBeyond: true,
        },
        {
          when: { kind: 'deliver', node: 'master', type: 'done' },
          text: 'The result arrives, but no call is waiting for it.',
          label: 'The real result is ignored',
        },
      ],
    },
    {
      id: 'v0.3',
      title: 'reply mutates the request (v0.3)',
      kind: 'buggy',
      rule: prose`The master calls \`send\`, which returns as soon as it has a reply, and each
        \`reply\` swaps the sender and receiver of the request in place.`,
      ends: 'the worker exits',
      expect: {
        ...allHold,
        'acknowledgement-taken-for-the-result': breaks,
        'worker-exits': breaks,
      },
      story: [
        {
          when: { violated: 'acknowledgement-taken-for-the-result' },
          text: prose`The master’s call returns with the acknowledgement, and the master treats the
            task as done.`,
          label: 'Takes the ack for the result',
        },
        {
          when: { violated: 'worker-exits' },
          text: prose`{node} finishes the work but addresses its second reply to itself, so its
            process exits and the result is lost.`,
          label: 'Replies to itself and exits',
        },
      ],
    },
    {
      id: 'by-stage',
      title: 'wait for completion',
      kind: 'fixed',
      rule: 'The master reads replies until one is marked `task_complete`.',
      ends: 'returns with the result',
      expect: allHold,
      story: [
        {
          when: { kind: 'deliver', node: 'master', type: 'task' },
          text: prose`The acknowledgement arrives, so the master checks its stage and waits for the
            next reply.`,
          label: 'Only an ack: keeps waiting',
        },
        {
          when: { kind: 'end', type: 'receive_by_id', nth: 2 },
          text: 'This reply is the result, so the work is done.',
          label: 'Returns with the result',
        },
      ],
    },
  ],
};
