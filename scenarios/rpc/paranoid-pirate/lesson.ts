/** A queue that gives jobs to workers, and has to know which of them are there. */
import type { Pattern } from '../../../sim-core/kernel/pattern.ts';
import {
  EXECUTED_TWICE,
  JOB_GIVEN_TO_A_BUSY_WORKER,
  JOB_GIVEN_TO_A_GHOST,
  WORKERS_WAIT_FOR_EVER,
} from '../../../sim-core/protocols/pirate/claim-words.ts';
import { ANSWERED_OR_GIVEN_UP } from '../../../sim-core/protocols/rpc/claim-words.ts';
import { breaks, holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';

const died: Pattern = { kind: 'crash', node: 'Q' };
const back: Pattern = { kind: 'restart', node: 'Q' };

const afterTheRestart = {
  'waits-for-ever': holds,
  'job-given-to-a-ghost': holds,
  'answered-or-given-up': holds,
};

const allIsWell = {
  'job-given-to-a-busy-worker': holds,
  'job-given-to-a-ghost': holds,
  'executed-twice': holds,
  'answered-or-given-up': holds,
};

const silence: readonly Beat[] = [
  { when: died, text: 'The queue dies. Both workers were on its list.' },
  {
    when: { kind: 'step', enters: 'asleep', after: died },
    text: prose`A worker has heard nothing for three seconds. It gives up on the queue, and sleeps
      for a second before it tries again. Its old socket stays open.`,
  },
  {
    when: { kind: 'deliver', node: 'Q', type: 'HEARTBEAT', after: back },
    text: prose`The queue is back, with an empty list. ZeroMQ has connected the worker’s socket
      again by itself, and a heartbeat arrives. So the queue puts that socket on its list.`,
  },
];

const slowWorker: Beat = {
  when: { kind: 'timerFired', type: 'patience' },
  text: prose`A client has had no answer for 2.5 s. It opens a new socket and asks again. Its worker
    is not dead, only slow.`,
};

export const lesson: Lesson = {
  id: 'rpc/paranoid-pirate',
  title: 'A list of ready workers',
  alsoCalled: ['Simple Pirate', 'Paranoid Pirate', 'worker pool', 'heartbeats', 'zombie worker'],
  theme: 'membership',
  question: 'There are enough workers, and a new job comes. What becomes of it?',
  source: { document: 'ZeroMQ guide', where: 'chapter 4, Paranoid Pirate Pattern' },
  text: [
    prose`Clients send their jobs to a queue, and the queue gives each job to the worker that has
      waited longest. For that it keeps a list of the workers that are ready. A worker that has a
      job is off the list until it has answered. The list says what the queue *last heard*. That may
      no longer be true.`,
    prose`In the ZeroMQ guide’s *Simple Pirate* pattern, a worker reports once, and then waits for
      jobs. If the queue restarts, its list is empty, and no worker has a reason to report again. So
      in the *Paranoid Pirate* pattern, both sides send a heartbeat every second. A worker that
      hears nothing for three seconds opens a new socket, and reports again under a new name.`,
    prose`That solves the problem, and makes three others possible. A **ghost**: the queue lists a
      socket that its worker no longer reads. A **busy worker on the list**: its heartbeat was on
      its way when it got a job. And a **slow worker**: a client that takes it for dead asks again,
      and its job is done twice.`,
  ],
  footnote: prose`Here a worker works and then answers. The guide’s \`ppworker.py\` answers first,
    and is listed as ready while it works. That the queue keeps the keys of requests is our reading:
    the guide does not say who should. That no job is lost if workers keep their sockets was checked
    in 10 000 runs, and not in every possible order of events.`,
  advice: prose`Send heartbeats over the socket that carries the work, and count any message as
    one.`,
  challenge: prose`Do more jobs get lost if the queue is away for longer? With *Paranoid Pirate, the
    same restart*, find a time of more than three seconds after which none is lost.`,
  goal: {
    variant: 'ghost',
    by: { away: [4000, 4500] },
    keeps: ['job-given-to-a-ghost'],
    why: prose`The workers have just opened new sockets when the queue comes back, and wait for it.
      A little later they would give up again, and sleep for longer.`,
  },
  seed: 14,
  parameters: [
    {
      name: 'away',
      title: 'The queue is back after',
      unit: 'ms',
      least: 100,
      most: 10_000,
      usual: 3500,
    },
  ],
  picture: { messages: ['READY', 'request', 'reply'] },
  claims: [
    WORKERS_WAIT_FOR_EVER,
    JOB_GIVEN_TO_A_GHOST,
    JOB_GIVEN_TO_A_BUSY_WORKER,
    EXECUTED_TWICE,
    ANSWERED_OR_GIVEN_UP,
  ],
  variants: [
    {
      id: 'simple',
      title: 'Simple Pirate, the queue restarts',
      ends: 'workers wait for ever',
      expect: { ...afterTheRestart, 'waits-for-ever': breaks },
      story: [
        { when: died, text: 'A has its answer, and the queue dies. Both workers wait for a job.' },
        {
          when: { kind: 'deliver', node: 'Q', type: 'request', after: back },
          text: prose`The queue is back, and B asks. But the queue’s list is empty: the workers
            reported to it before it died. They are connected and idle, and will wait for ever.`,
        },
        {
          when: { kind: 'end', node: 'B', why: 'info' },
          text: 'B has asked three times, and gives up.',
        },
      ],
    },
    {
      id: 'ghost',
      title: 'Paranoid Pirate, the same restart',
      ends: 'a closed socket gets the job',
      expect: { ...afterTheRestart, 'job-given-to-a-ghost': sometimes(55) },
      story: [
        ...silence,
        {
          when: { violated: 'job-given-to-a-ghost' },
          text: prose`The queue gives B’s job to an old socket, which has been on the list longest.
            Its worker has closed it, or will do so when it wakes up. The job is never read, and B
            gets no answer for 2.5 s.`,
        },
      ],
      otherwise: prose`B’s job went to a socket that its worker still reads.`,
    },
    {
      id: 'next-worker',
      title: 'if the socket is gone, the next one',
      ends: 'fails while a worker sleeps',
      expect: { ...afterTheRestart, 'job-given-to-a-ghost': sometimes(10) },
      story: [
        ...silence,
        {
          when: { violated: 'job-given-to-a-ghost' },
          text: prose`With \`ROUTER_MANDATORY\`, the queue gets an error if a socket is gone. This
            one is still there, because its worker sleeps. When the worker wakes up, it will close
            the socket, and the job is lost.`,
        },
      ],
      otherwise: prose`A worker has done B’s job. The queue was told that the old socket is gone, or
        did not try it.`,
    },
    {
      id: 'same-socket',
      title: 'workers keep their socket',
      ends: 'the job waits for its worker',
      expect: afterTheRestart,
      story: [
        ...silence,
        {
          when: { kind: 'end', node: 'B', why: 'ok' },
          text: prose`Each worker has kept its socket. So there is no old name on the list, and a
            job that waits in a socket is read.`,
        },
      ],
    },
    {
      id: 'heartbeats-list',
      title: 'a heartbeat lists its worker',
      ends: 'a job goes to a busy worker',
      expect: { ...allIsWell, 'job-given-to-a-busy-worker': sometimes(16) },
      story: [
        {
          when: { violated: 'job-given-to-a-busy-worker' },
          text: prose`This worker already has a job. It had sent a heartbeat before it got the job.
            The queue read the heartbeat later, and took it to mean *ready*. Now a second job waits
            behind the first, even if the other worker is free. If this worker dies, both are
            lost.`,
        },
      ],
      otherwise: prose`No worker got a job while its heartbeat was on its way, or no other request
        came just then.`,
    },
    {
      id: 'heartbeats-renew',
      title: 'a heartbeat only says: alive',
      ends: 'each job to a free worker',
      expect: allIsWell,
      story: [
        {
          when: { kind: 'deliver', node: 'Q', type: 'HEARTBEAT' },
          text: prose`A heartbeat only keeps a worker on the list for longer. What puts it on the
            list is its first report, READY, or an answer.`,
        },
      ],
    },
    {
      id: 'slow',
      title: 'a slow worker',
      ends: 'done twice',
      expect: { ...allIsWell, 'executed-twice': sometimes(33) },
      story: [
        slowWorker,
        {
          when: { violated: 'executed-twice' },
          text: prose`The same job has been done twice. The client has closed the socket that it
            asked with first, so the answer that goes there is dropped.`,
        },
      ],
      otherwise: 'All workers were quick this time. One job in thirty takes three seconds.',
    },
    {
      id: 'keys',
      title: 'a key for each request',
      ends: 'done once',
      expect: allIsWell,
      story: [
        slowWorker,
        {
          when: {
            kind: 'end',
            why: 'ok',
            after: { kind: 'timerFired', type: 'patience' },
          },
          text: prose`The queue knew the request by its client and number, and did not give it to a
            second worker. When the slow one answers, the queue sends the answer to the client’s new
            socket.`,
        },
      ],
      otherwise: 'All workers were quick this time. One job in thirty takes three seconds.',
    },
  ],
};
