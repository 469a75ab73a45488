/** Blocking subscriber. A receive that never returns also blocks the other work of its thread. */
import { LAST_IS_HEARD } from '../../protocol/claims/claim-words.ts';
import { HEARTBEAT_NOT_SENT, SHUTDOWN_HANGS } from '../../protocol/claims/health-claim-words.ts';
import { breaks, holds, prose, type Beat, type Lesson } from '../../../shared/vocabulary.ts';

const fine = { 'heartbeat-not-sent': holds, 'shutdown-hangs': holds, 'last-is-heard': holds };

const stopped: Beat = {
  when: { kind: 'end', node: 'M', type: 'stop', why: 'ok' },
  text: 'B has stopped, and its confirmation reaches M.',
  label: 'B has stopped',
};

const heartbeat = { kind: 'deliver', node: 'M', type: 'heartbeat' } as const;

const silence: Beat = {
  when: { ...heartbeat, nth: 6 },
  text: 'B’s receiving thread waits for the next message, while its main thread sends heartbeats.',
  label: 'Heartbeats continue',
  looksBeyond: true,
};

export const lesson: Lesson = {
  id: 'pubsub/blocking-subscriber',
  title: 'Stopping a subscriber',
  concept: 'Blocking I/O',
  alsoCalled: [
    'The blocking subscriber',
    'blocking call',
    'hanging shutdown',
    'graceful shutdown',
    'Told to stop',
  ],
  theme: 'waiting',
  level: 'beginner',
  setting: prose`P publishes messages, and B subscribes to them. M is a monitor, which expects
    heartbeats from B and eventually asks B to stop.`,
  explanation: prose`A blocking receive without a timeout returns only when the peer sends
    something. All other work of that thread, including heartbeats and shutdown, then depends on
    traffic, so the bug shows only when the system is quiet.`,
  reading: {
    title: 'ZeroMQ, zmq_ctx_term(3)',
    url: 'https://zeromq.github.io/libzmq/zmq_ctx_term.html',
  },
  fix: {
    variant: 'term',
    text: prose`B now receives in a second thread, so its heartbeats continue. To stop, it shuts
      down all its sockets (their ZeroMQ context), so the blocked receive returns the error
      \`ETERM\` at once, whether or not P sends anything.`,
  },
  question: 'Subscriber B is waiting for a message that never comes. Does B stop when asked to?',
  source: {
    document: 'Summary of My Explorative Work on the RPC Library',
    where: 'Publisher and Subscriber',
  },
  text: [
    prose`The library’s Subscriber has one method, which *blocks* until a message arrives. But
      subscriber B has other work too. B sends a heartbeat every 100 ms, and M, the monitor,
      declares B dead after 300 ms without a heartbeat. Eventually M asks B to stop.`,
    prose`If B receives *in the main loop*, all of this work depends on P, the publisher. You do not
      notice while messages keep arriving, because the loop runs often enough. When P stops
      publishing, B stops sending heartbeats.`,
    prose`“So it can be run *in a thread*”, says the library’s report about the Subscriber. The
      heartbeats then continue. But before the process can exit, its main thread has to wait for the
      receiving thread (\`join\`), which checks its stop flag only between messages.`,
    prose`There are two fixes. If B *terminates the context* of its sockets (\`zmq_ctx_term\`), the
      blocked call returns the error \`ETERM\`. The thread must then close its socket, or the
      context never terminates. Alternatively, B *polls*: it waits for at most 50 ms, gets the error
      \`EAGAIN\`, does its other work, and waits again. Polling needs no second thread.`,
  ],
  footnote: prose`The report mentions health checks but does not say how they work, so the
    heartbeats, M and its timeouts are our additions. M gives up after half a second so that the run
    ends. B would wait forever.`,
  advice: '“The Subscriber is blocking, so it can be run in a thread.”',
  challenge: prose`In the variant *blocking receive in the main loop*, make P publish more messages,
    until B sends its heartbeats on time and stops when asked. Which of your tests would find the
    bug?`,
  goal: {
    variant: 'main-loop',
    by: { news: [12, 30] },
    keeps: ['heartbeat-not-sent', 'shutdown-hangs'],
    why: prose`The loop runs once per message. A test always has messages, so it passes. The bug
      shows only when there is no traffic.`,
  },
  seed: 1,
  parameters: [
    { name: 'news', title: 'P publishes', unit: 'messages', least: 1, most: 30, usual: 3 },
  ],
  claims: [HEARTBEAT_NOT_SENT, SHUTDOWN_HANGS, LAST_IS_HEARD],
  variants: [
    {
      id: 'main-loop',
      title: 'blocking receive in the main loop',
      kind: 'buggy',
      rule: prose`B has one thread, which waits for P’s next message with no timeout, and does its
        other work only after each message.`,
      ends: 'declared dead',
      expect: { ...fine, 'heartbeat-not-sent': breaks, 'shutdown-hangs': breaks },
      story: [
        {
          when: { kind: 'end', node: 'B', type: 'receive', data: { value: 3 } },
          text: prose`B receives the third number, sends a heartbeat if one is due, and waits for
            the next message.`,
          label: 'B’s only thread waits for P',
          messages: [2, 3].map((nth) => ({ ...heartbeat, nth })),
        },
        {
          when: { violated: 'heartbeat-not-sent' },
          text: prose`M has had no heartbeat for 300 ms and declares B dead, but B’s only thread is
            just blocked waiting for a message.`,
          label: 'No heartbeat: B is “dead”',
          looksBeyond: true,
        },
        {
          when: { kind: 'deliver', node: 'B', type: 'stop' },
          text: prose`M’s request to stop has reached B, but B’s only thread is waiting for a
            message from P and does not read it yet.`,
          label: 'Blocked B does not read it',
          looksBeyond: true,
        },
        {
          when: { violated: 'shutdown-hangs' },
          text: 'M gives up, and would now have to kill B’s process.',
          label: 'M gives up',
        },
      ],
    },
    {
      id: 'thread',
      title: 'receiver thread with a stop flag',
      kind: 'tempting',
      rule: prose`B waits for P’s messages in a second thread, which checks a stop flag after each
        message and must exit before B can stop.`,
      ends: 'never stops',
      expect: { ...fine, 'shutdown-hangs': breaks },
      story: [
        silence,
        {
          when: { kind: 'step', node: 'B', enters: 'joining' },
          text: prose`B is asked to stop, so its main thread sets a flag and waits for the receiving
            thread, which checks the flag only after a message.`,
          label: 'Main thread waits in join',
        },
        {
          when: { violated: 'shutdown-hangs' },
          text: prose`No more messages arrive, so B’s receiving thread never exits, and the blocked
            main thread stops sending heartbeats.`,
          label: 'M gives up: B never exits',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'term',
      title: 'receiver thread, interrupted',
      kind: 'fixed',
      rule: prose`B waits for P’s messages in a second thread, and its main thread interrupts that
        wait when it is asked to stop.`,
      ends: 'stops at once',
      expect: fine,
      story: [
        silence,
        {
          when: { kind: 'step', node: 'B', enters: 'terminating' },
          text: 'B is asked to stop, so its main thread terminates the context of all its sockets.',
          label: 'B terminates the context',
        },
        {
          when: { kind: 'end', node: 'B', type: 'receive', why: 'fail' },
          text: prose`B’s receiving thread gets an error instead of a message, so it closes its
            socket and exits.`,
          label: 'Receive fails with ETERM',
        },
        stopped,
      ],
    },
    {
      id: 'poll',
      title: 'receive with a timeout',
      kind: 'fixed',
      rule: prose`B has one thread, which waits for P’s next message for at most 50 ms, does its
        other work, and waits again.`,
      ends: 'stops soon',
      expect: fine,
      story: [
        {
          when: { kind: 'end', node: 'B', type: 'receive', why: 'fail' },
          text: prose`B’s call returns after 50 ms without a message, so B sends a heartbeat if one
            is due, checks whether it has to stop, and waits again.`,
          label: 'Poll times out after 50 ms',
        },
        stopped,
      ],
    },
  ],
};
