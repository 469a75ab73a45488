/** Lesson: a notification needs no reply, but `send` waits for one. */
import {
  GOES_ON_AT_ONCE,
  WAITS_FOREVER,
  WORK_IS_DONE,
} from '../../protocol/claims/call-claim-words.ts';
import { breaks, holds, observed, prose, type Lesson } from '../../../shared/vocabulary.ts';
import { COMMUNICATION } from '../documents.ts';

export const lesson: Lesson = {
  id: 'proxy/notification',
  title: 'A message that needs no reply',
  concept: 'Request-reply vs one-way messages',
  alsoCalled: [
    'fire and forget',
    'one-way message',
    'missing acknowledgement',
    'A message that needs no answer',
  ],
  theme: 'notification',
  level: 'beginner',
  setting: prose`The master sends a notification and then has work of its own to do. worker_1 and
    worker_2 read their messages, and the messaging library never acknowledges a message by
    itself.`,
  explanation: prose`Sender and receiver must agree on whether a message is one-way or a request.
    A fire-and-forget sender continues at once, but never learns whether the message arrived. A
    sender that waits needs a receiver that replies.`,
  reading: {
    title: 'Akka, Interaction Patterns: Fire and Forget',
    url: 'https://doc.akka.io/libraries/akka/current/typed/interaction-patterns.html',
  },
  fix: {
    variant: 'isend',
    text: prose`The master now uses the non-blocking \`isend\`, which expects no reply. It
      continues at once, and gives up knowing whether the notification arrived.`,
  },
  question: prose`The master notifies worker_1 and needs no reply. When does the master continue
    with its own work?`,
  source: { document: COMMUNICATION, where: 'Session Message' },
  text: [
    prose`In MARO, each process has a *proxy* for its messages, and there are two kinds of session.
      A *task* has three stages: request, acknowledgement and result. A *notification* has two: sent
      and received. The documentation says: “The stages of each session are maintained internally by
      the proxy.”`,
    prose`That suggests that the receiver’s proxy acknowledges a notification automatically. **The
      proxy does not: a stage is only a label on a message, and the program has to send that
      message.** \`send\` also ignores the kind of session. It always waits for a reply, and has no
      timeout unless you set one.`,
    prose`So send a notification with \`isend\`, or with \`ibroadcast\` to reach all workers. If the
      sender needs to know that the notification was read, the receiver’s program must call
      \`reply\`.`,
  ],
  advice: prose`\`isend\`: the non-blocking version of \`send\`.`,
  challenge: prose`In the variant *fire-and-forget (isend)*, stop worker_1 from ever getting the
    message. Does the master notice?`,
  goal: {
    variant: 'isend',
    by: 'hand',
    edits: { spares: ['master'] },
    shows: [{ violated: 'work-is-done' }],
    keeps: ['goes-on-at-once'],
    why: prose`The call returned before the message arrived. You can either continue immediately or
      know that the message was read.`,
  },
  seed: 1,
  parameters: [],
  claims: [WAITS_FOREVER, GOES_ON_AT_ONCE, WORK_IS_DONE],
  variants: [
    {
      id: 'send',
      title: 'blocking send',
      kind: 'buggy',
      rule: prose`The master uses \`send\`, which returns the reply to a message and has no timeout,
        and the workers’ code replies only to tasks.`,
      ends: 'waits forever',
      expect: { 'waits-for-ever': breaks, 'goes-on-at-once': breaks, 'work-is-done': holds },
      story: [
        {
          when: { violated: 'waits-for-ever' },
          text: 'The master sends its message, and the call waits for a reply.',
          label: 'send() waits for a reply',
          looksBeyond: true,
        },
        {
          when: { kind: 'begin', type: 'work', node: 'worker_1' },
          text: 'The notification arrives, and the messaging library does not acknowledge it.',
          label: 'Delivered, not acknowledged',
        },
        {
          when: { kind: 'end', type: 'work', node: 'worker_1' },
          text: prose`worker_1 reads the message but does not reply to a notification, so the master
            never starts its own work.`,
          soFar: prose`worker_1 reads the message but does not reply to a notification, so the
            master still waits.`,
          label: 'No reply: master is stuck',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'isend',
      title: 'fire-and-forget (isend)',
      kind: 'fixed',
      rule: 'The master uses the non-blocking `isend`, and the workers’ code replies only to tasks.',
      ends: 'continues',
      expect: { 'waits-for-ever': holds, 'goes-on-at-once': holds, 'work-is-done': holds },
      story: [
        {
          when: { kind: 'send', node: 'master', type: 'news' },
          text: 'The master sends the notification with `isend`, which does not wait for a reply.',
          label: 'Sends without waiting',
        },
        {
          when: { kind: 'begin', type: 'work', node: 'master' },
          text: 'The call returns immediately, while the message is still in flight.',
          label: 'The master continues',
          looksBeyond: true,
        },
        {
          when: { kind: 'begin', type: 'work', node: 'worker_1' },
          text: 'The message has arrived, but the master will never know.',
          soFar: 'The message has arrived, but the master is not told.',
          label: 'The master is not told',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'answered',
      title: 'blocking send, acknowledged',
      kind: 'correct',
      rule: prose`The master uses \`send\`, which returns a message’s reply, and the workers’ code
        replies to every message after reading it.`,
      ends: 'knows that it was read',
      expect: {
        'waits-for-ever': holds,
        'goes-on-at-once': observed(breaks),
        'work-is-done': holds,
      },
      story: [
        {
          when: { kind: 'end', type: 'work', node: 'worker_1' },
          text: 'worker_1 has read the message, and its program calls `reply`.',
          label: 'worker_1 replies',
        },
        {
          when: { kind: 'end', type: 'send' },
          text: 'The master now knows that the message was read, but it had to wait.',
          label: 'Continues only now',
        },
      ],
    },
    {
      id: 'ibroadcast',
      title: 'fire-and-forget broadcast',
      kind: 'fixed',
      rule: prose`The master notifies both workers with the non-blocking \`ibroadcast\`, and their
        code replies only to tasks.`,
      ends: 'continues',
      expect: { 'waits-for-ever': holds, 'goes-on-at-once': holds, 'work-is-done': holds },
      story: [
        {
          when: { kind: 'begin', type: 'work', node: 'master' },
          text: 'One call sent the message to all workers and returned immediately.',
          label: 'The master continues',
        },
        {
          when: { kind: 'begin', type: 'work', node: 'worker_2' },
          text: 'worker_2 receives the broadcast, and the master is not told.',
          label: 'worker_2 gets the broadcast',
          looksBeyond: true,
        },
      ],
    },
  ],
};
