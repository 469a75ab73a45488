/** News needs no answer, and `send` waits for one. */
import {
  GOES_ON_AT_ONCE,
  WAITS_FOR_EVER,
  WORK_IS_DONE,
} from '../../../sim-core/protocols/maro/call-claim-words.ts';
import { breaks, holds, prose, type Lesson } from '../../vocabulary.ts';
import { COMMUNICATION } from '../documents.ts';

export const lesson: Lesson = {
  id: 'proxy/notification',
  title: 'A message that needs no answer',
  alsoCalled: ['fire and forget', 'one-way message', 'missing acknowledgement'],
  theme: 'notification',
  question: prose`The master tells worker_1 something, and needs no answer. When does it go on with
    its own work?`,
  source: { document: COMMUNICATION, where: 'Session Message' },
  text: [
    prose`In MARO, each process has a *proxy* for its messages, and there are two kinds of session.
      A *task* has three stages: a request, a receipt and a result. A *notification* has two: it is
      sent, and it is received. The document says: “The stages of each session are maintained
      internally by the proxy.”`,
    prose`That sounds as if the receiver’s proxy confirmed a notification by itself. **It does not:
      a stage is only a label on a message, and a program has to send that message.** The call
      \`send\` does not look at the kind of session, either. It always waits for an answer, and has
      no time limit unless you set one.`,
    prose`So send a notification with \`isend\`, or with \`ibroadcast\` to all. If the sender has to
      know that it was read, the receiver’s program must answer with \`reply\`.`,
  ],
  advice: prose`\`isend\`: the non-blocking version of \`send\`.`,
  challenge: 'With *isend*, keep worker_1 from ever getting the message. Does the master notice?',
  goal: {
    variant: 'isend',
    by: 'hand',
    shows: [{ violated: 'work-is-done' }],
    keeps: ['goes-on-at-once'],
    why: prose`The call had returned before the message arrived. You can either go on at once, or
      know that the message was read.`,
  },
  seed: 1,
  parameters: [],
  picture: { messages: ['news', 'read'] },
  claims: [WAITS_FOR_EVER, GOES_ON_AT_ONCE, WORK_IS_DONE],
  variants: [
    {
      id: 'send',
      title: 'send',
      ends: 'waits for ever',
      expect: { 'waits-for-ever': breaks, 'goes-on-at-once': breaks, 'work-is-done': holds },
      story: [
        {
          when: { violated: 'waits-for-ever' },
          text: 'The master sends its message, and the call waits for an answer.',
        },
        {
          when: { kind: 'end', type: 'work', node: 'worker_1' },
          text: prose`worker_1 has read the message. It is a notification, so worker_1 does not
            answer. The master’s own work never begins.`,
        },
      ],
    },
    {
      id: 'isend',
      title: 'isend',
      ends: 'goes on',
      expect: { 'waits-for-ever': holds, 'goes-on-at-once': holds, 'work-is-done': holds },
      story: [
        {
          when: { kind: 'begin', type: 'work', node: 'master' },
          text: 'The call has returned at once. The message is still on its way.',
        },
        {
          when: { kind: 'begin', type: 'work', node: 'worker_1' },
          text: 'The message has arrived. The master will never know.',
        },
      ],
    },
    {
      id: 'answered',
      title: 'send, and the receiver replies',
      ends: 'knows that it was read',
      expect: { 'waits-for-ever': holds, 'goes-on-at-once': breaks, 'work-is-done': holds },
      story: [
        {
          when: { kind: 'end', type: 'work', node: 'worker_1' },
          text: 'worker_1 has read the message, and its program answers with `reply`.',
        },
        {
          when: { kind: 'end', type: 'send' },
          text: 'Now the master knows that it was read. It had to wait for that.',
        },
      ],
    },
    {
      id: 'ibroadcast',
      title: 'ibroadcast',
      ends: 'goes on',
      expect: { 'waits-for-ever': holds, 'goes-on-at-once': holds, 'work-is-done': holds },
      story: [
        {
          when: { kind: 'begin', type: 'work', node: 'master' },
          text: 'One call has sent the message to all, and has returned at once.',
        },
        {
          when: { kind: 'begin', type: 'work', node: 'worker_2' },
          text: 'worker_2 has the message, too.',
        },
      ],
    },
  ],
};
