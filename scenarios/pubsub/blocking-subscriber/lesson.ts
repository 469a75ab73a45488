/** A receive that never returns: what else its thread has to do waits with it. */
import { LAST_IS_HEARD } from '../../../sim-core/protocols/pubsub/claim-words.ts';
import {
  HEARTBEAT_NOT_SENT,
  SHUTDOWN_HANGS,
} from '../../../sim-core/protocols/pubsub/health-claim-words.ts';
import { breaks, holds, prose, type Beat, type Lesson } from '../../vocabulary.ts';

const fine = { 'heartbeat-not-sent': holds, 'shutdown-hangs': holds, 'last-is-heard': holds };

const stopped: Beat = {
  when: { kind: 'end', node: 'M', type: 'stop', why: 'ok' },
  text: 'B has stopped, and says so.',
};

const silence: Beat = {
  when: { kind: 'deliver', node: 'M', type: 'heartbeat', nth: 6 },
  text: prose`One thread of B waits for the next message. The other one goes on sending
    heartbeats.`,
};

export const lesson: Lesson = {
  id: 'pubsub/blocking-subscriber',
  title: 'Told to stop',
  alsoCalled: ['The blocking subscriber', 'blocking call', 'hanging shutdown', 'graceful shutdown'],
  theme: 'waiting',
  question: 'B waits for a message, and none comes. When it is told to stop, does it?',
  source: {
    document: 'Summary of My Explorative Work on the RPC Library',
    where: 'Publisher and Subscriber',
  },
  text: [
    prose`The library’s Subscriber has one method, and it *blocks* until a message comes. But B has
      more to do than that. It sends a heartbeat every 100 ms, and M, the monitor, takes it for dead
      after 300 ms without one. In the end M tells it to stop.`,
    prose`If B receives *in the main loop*, all of this waits for P, the publisher. As long as
      messages come, you do not notice, because the loop goes round often enough. When P publishes
      no more, B sends no more heartbeats.`,
    prose`“So it can be run *in a thread*”, says the report. Then the heartbeats go on. But before
      the process can end, its main thread has to wait for the other one (\`join\`), and that one
      looks only between two messages whether it has to stop.`,
    prose`There are two ways out. If B *ends the context* of its sockets (\`zmq_ctx_term\`), the
      waiting call returns with the error \`ETERM\`. The thread then has to close its socket, else
      the context never ends. Or B *polls*: it waits for 50 ms at most, gets the error \`EAGAIN\`,
      does what else there is to do, and waits again. That takes no second thread.`,
  ],
  footnote: prose`The report mentions health checks, and does not say how they work: the heartbeats,
    M and its time limits are ours. M gives up after half a second, so that the run ends. B would
    wait for ever.`,
  advice: '“The Subscriber is blocking, so it can be run in a thread.”',
  challenge: prose`Let P publish more messages, until B sends its heartbeats in time and stops when
    it is told to, although it receives in the main loop. Which of your tests would find the
    mistake?`,
  goal: {
    variant: 'main-loop',
    by: { news: [12, 30] },
    keeps: ['heartbeat-not-sent', 'shutdown-hangs'],
    why: prose`With every message the loop goes round once. In a test there are always messages, so
      it passes. The mistake shows when it is quiet.`,
  },
  seed: 1,
  parameters: [
    { name: 'news', title: 'P publishes', unit: 'messages', least: 1, most: 30, usual: 3 },
  ],
  picture: {
    messages: ['news', 'heartbeat', 'stop', 'stopped'],
  },
  claims: [HEARTBEAT_NOT_SENT, SHUTDOWN_HANGS, LAST_IS_HEARD],
  variants: [
    {
      id: 'main-loop',
      title: 'in the main loop',
      ends: 'taken for dead',
      expect: { ...fine, 'heartbeat-not-sent': breaks, 'shutdown-hangs': breaks },
      story: [
        {
          when: { kind: 'end', node: 'B', type: 'receive', data: { value: 3 } },
          text: prose`B gets the third number. It sends the heartbeat that is due, and waits for the
            next message.`,
        },
        {
          when: { violated: 'heartbeat-not-sent' },
          text: prose`M has heard nothing for 300 ms, and takes B for dead. But B is alive. Its only
            thread is waiting for a message, and sends no heartbeat.`,
        },
        {
          when: { kind: 'deliver', node: 'B', type: 'stop' },
          text: prose`M tells B to stop. That has arrived, but B’s only thread is waiting for a
            message from P, and does not read it yet.`,
        },
        {
          when: { violated: 'shutdown-hangs' },
          text: 'M gives up. It would have to kill the process now.',
        },
      ],
    },
    {
      id: 'thread',
      title: 'in a thread',
      ends: 'never stops',
      expect: { ...fine, 'shutdown-hangs': breaks },
      story: [
        silence,
        {
          when: { kind: 'step', node: 'B', enters: 'joining' },
          text: prose`B is told to stop. Its main thread sets a flag, and waits for the other thread
            to end. That one will look at the flag after the next message.`,
        },
        {
          when: { violated: 'shutdown-hangs' },
          text: prose`There is no next message, so the thread never ends. Now the main thread waits
            as well, and sends no more heartbeats.`,
        },
      ],
    },
    {
      id: 'term',
      title: 'ends the context',
      ends: 'stops at once',
      expect: fine,
      story: [
        silence,
        {
          when: { kind: 'step', node: 'B', enters: 'terminating' },
          text: 'B is told to stop. Its main thread ends the context of all its sockets.',
        },
        {
          when: { kind: 'end', node: 'B', type: 'receive', why: 'fail' },
          text: prose`The other thread gets an error instead of a message. It closes its socket, and
            ends.`,
        },
        stopped,
      ],
    },
    {
      id: 'poll',
      title: 'polls',
      ends: 'stops soon',
      expect: fine,
      story: [
        {
          when: { kind: 'end', node: 'B', type: 'receive', why: 'fail' },
          text: prose`No message came for 50 ms, and B’s call returns. B sends its heartbeat if one
            is due, checks whether it has to stop, and waits again.`,
        },
        stopped,
      ],
    },
  ],
};
