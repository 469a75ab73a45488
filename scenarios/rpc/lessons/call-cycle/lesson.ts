/** Call cycle. Two services call each other in the middle of their work. */
import {
  BOTH_ASK,
  CLIENT_GIVES_UP,
  DEADLOCK,
  GIVES_UP_AGAIN,
  WAITS_FOREVER,
} from '../../protocol/claim-words.ts';
import { holds, prose, sometimes, type Beat, type Lesson } from '../../../shared/vocabulary.ts';

const secondCall = { kind: 'send', type: 'g', nth: 2 } as const;

const both: Beat = {
  when: secondCall,
  // After a reply, the second call may come from the same service as the first.
  unless: { kind: 'send', type: 'answer' },
  text: prose`A and B have now each called the other’s \`g\`, and each has only one thread, which
    reads no requests while it waits.`,
  label: 'Both have called, and block',
  looksBeyond: true,
};

function calls(caller: string, callee: string): Beat {
  return {
    when: { kind: 'send', node: caller, type: 'g' },
    text: prose`${caller} calls ${callee}’s \`g\`, and ${caller}’s only thread reads no requests
      while it waits.`,
    label: `${caller} calls ${callee} and blocks`,
  };
}

const NO_VIOLATION = 'One service had its reply before the other made its call.';

const finished: Beat = {
  when: { kind: 'end', why: 'ok', nth: 2 },
  text: 'Both services have their replies, and finish their tasks.',
  label: 'Both tasks finish',
  looksBeyond: true,
};

export const lesson: Lesson = {
  id: 'rpc/call-cycle',
  title: 'Two services that call each other',
  concept: 'Distributed deadlock',
  alsoCalled: [
    'reentrant RPC',
    'circular call',
    'circular wait',
    'Two services that ask each other',
  ],
  theme: 'waiting',
  level: 'beginner',
  setting: prose`A and B are services with one thread each, which answer a call at once when they
    are idle. Each starts a task, \`f\`, at a random time, and must call the other service’s
    function \`g\` to finish it.`,
  explanation: prose`A thread that blocks on a call cannot serve calls. If two such threads call
    each other, each waits for a reply that only the other can send. No message is lost and no
    process is down, but neither can continue.`,
  reading: {
    title: 'Microsoft Orleans, Request scheduling',
    url: 'https://learn.microsoft.com/en-us/dotnet/orleans/grains/request-scheduling',
  },
  fix: {
    variant: 'serves-meanwhile',
    text: prose`Each service now keeps serving incoming calls while it waits for its own reply.
      Waiting no longer blocks the thread that the other service needs, so no cycle can form.`,
  },
  question: 'Service A calls service B while B calls A. Which of them gets a reply?',
  source: {
    document: 'Summary of My Explorative Work on the RPC Library',
    where: 'Should you use this?',
  },
  text: [
    prose`Services A and B each offer two functions. \`g\` returns at once. \`f\` takes a while, and
      calls the other service’s \`g\` halfway through. If you test the services one at a time, both
      work.`,
    prose`If both run \`f\` at the same time, each waits for a reply that only the other’s thread
      can send, and that thread is blocked too. **No message is lost, and no process is down.** This
      is why the library’s author calls its client and server “very deadlock prone”.`,
    prose`Timeouts end the wait, but they do not solve the problem. After 7.5 s the first service
      gives up, and reads the requests that have arrived in the meantime. By then the other service
      has abandoned most of those requests. If both services retry at the same time, the deadlock
      repeats. The fix is a thread that keeps reading requests while it waits for a reply. That
      requires sockets that can send and receive in any order, \`DEALER\` and \`ROUTER\`, and one
      loop that serves both sockets.`,
  ],
  advice: 'Blocking (the client/server model is very deadlock prone).',
  challenge: prose`In the variant *blocking calls*, find a run in which both services call each
    other and both get their replies.`,
  goal: {
    variant: 'crossed',
    by: 'seed',
    keeps: ['deadlock', 'both-ask'],
    why: prose`The outcome depends only on when the services start. The deadlock never happens in a
      test with one call at a time. Under load it happens every day.`,
  },
  seed: 1,
  parameters: [],
  picture: {},
  claims: [DEADLOCK, CLIENT_GIVES_UP, GIVES_UP_AGAIN, BOTH_ASK, WAITS_FOREVER],
  variants: [
    {
      id: 'crossed',
      title: 'blocking calls',
      kind: 'buggy',
      rule: 'A service reads no calls until its task is finished, and there are no timeouts.',
      ends: 'wait for each other',
      expect: { deadlock: sometimes(52), 'waits-for-ever': sometimes(52), 'both-ask': holds },
      story: [
        calls('A', 'B'),
        calls('B', 'A'),
        {
          when: { violated: 'deadlock' },
          text: prose`A and B each wait for the other’s reply, and neither will read the other’s
            request.`,
          label: 'Each waits for the other',
          looksBeyond: true,
        },
        finished,
      ],
      otherwise: NO_VIOLATION,
    },
    {
      id: 'time-outs',
      title: 'blocking calls with timeouts',
      kind: 'tempting',
      rule: prose`A service reads no calls during its task, but it abandons the task after three
        attempts of 2.5 s and later tries once more.`,
      ends: 'one gives up, maybe twice',
      expect: {
        'client-gives-up': sometimes(83),
        'gives-up-again': sometimes(16),
        'both-ask': holds,
        'waits-for-ever': holds,
      },
      story: [
        both,
        {
          when: { violated: 'client-gives-up' },
          text: prose`A and B have blocked each other for 7.5 s, so {node} gives up, and only now
            reads its queued requests: three copies of the same one.`,
          label: 'Gives up after 7.5 s',
          looksBeyond: true,
        },
        {
          when: { violated: 'gives-up-again' },
          text: 'A and B have blocked each other again, so {node} gives up a second time.',
          label: 'Blocked again: gives up',
          looksBeyond: true,
        },
      ],
      otherwise: NO_VIOLATION,
    },
    {
      id: 'serves-meanwhile',
      title: 'reentrant services',
      kind: 'fixed',
      rule: 'A service keeps answering calls while it waits for a reply.',
      ends: 'both get replies',
      expect: {
        deadlock: holds,
        'client-gives-up': holds,
        'both-ask': holds,
        'waits-for-ever': holds,
      },
      story: [
        {
          when: secondCall,
          text: 'A and B have now each called the other’s `g`.',
          label: 'Both have called',
          looksBeyond: true,
        },
        {
          when: { kind: 'send', type: 'answer' },
          text: '{node} reads {peer}’s request and replies, which it can do even while it waits.',
          label: 'Serves the request',
        },
        finished,
      ],
    },
  ],
};
