/** Paranoid Pirate. A queue assigns jobs to workers, and has to track which workers are alive. */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import {
  EXECUTED_TWICE,
  JOB_GIVEN_TO_A_BUSY_WORKER,
  JOB_GIVEN_TO_A_DEAD_WORKER,
  WORKERS_WAIT_FOREVER,
} from '../../protocol/pirate/claim-words.ts';
import { ANSWERED_OR_GIVEN_UP } from '../../protocol/claim-words.ts';
import {
  breaks,
  holds,
  prose,
  sometimes,
  type Beat,
  type Lesson,
} from '../../../shared/vocabulary.ts';

const queueCrash: Pattern = { kind: 'crash', node: 'Q' };
const queueRestart: Pattern = { kind: 'restart', node: 'Q' };
const timeout: Pattern = { kind: 'timerFired', type: 'patience' };

const afterTheRestart = {
  'waits-for-ever': holds,
  'job-given-to-a-ghost': holds,
  'answered-or-given-up': holds,
};

const allHold = {
  'job-given-to-a-busy-worker': holds,
  'job-given-to-a-ghost': holds,
  'executed-twice': holds,
  'answered-or-given-up': holds,
};

const silence: readonly Beat[] = [
  {
    when: queueCrash,
    text: 'The queue crashes while both workers are on its list.',
    label: 'Queue crashes',
    looksBeyond: true,
  },
  {
    when: { kind: 'step', enters: 'asleep', after: queueCrash },
    text: prose`After three silent seconds, {node} declares the queue dead and sleeps for a second
      before it tries again, but its old socket stays open.`,
    label: '{node} gives up on the queue',
  },
  {
    when: { kind: 'deliver', node: 'Q', type: 'HEARTBEAT', after: queueRestart },
    unless: { kind: 'deliver', node: 'Q', type: 'READY', after: queueRestart },
    text: prose`The queue has restarted with an empty list, and adds {peer}’s socket, which has
      reconnected by itself and delivers a heartbeat.`,
    label: 'Old socket is listed again',
  },
];

const slowWorker: Beat = {
  when: timeout,
  text: prose`{node} has had no reply for 2.5 s and retries on a new socket, but its worker is slow,
    not dead.`,
  label: '{node} times out and retries',
  looksBeyond: true,
};

export const lesson: Lesson = {
  id: 'rpc/paranoid-pirate',
  title: 'A list of ready workers',
  concept: 'Heartbeats',
  alsoCalled: ['Simple Pirate', 'Paranoid Pirate', 'worker pool', 'zombie worker'],
  theme: 'membership',
  level: 'advanced',
  setting: prose`Q is a queue that passes jobs from clients such as A and B to the workers W1 and
    W2. It uses only the workers on its ready list, which it keeps in memory.`,
  explanation: prose`A list of live peers records only what was last heard. If peers announce
    themselves once, a restart erases that knowledge for good. Periodic heartbeats rebuild the list,
    and expire its stale entries.`,
  reading: {
    title: 'ZeroMQ guide, Reliable Request-Reply Patterns',
    url: 'https://github.com/booksbyus/zguide/blob/55c4d32b674ce7c8df469f3186baa9e2b99fc7fe/site/content/docs/chapter4.md',
  },
  fix: {
    variant: 'same-socket',
    text: prose`Workers now send heartbeats, and Q lists every worker that it hears from, so a
      restarted Q rebuilds its list. Each worker also keeps its socket, so a
      connected worker reads every job that Q gives it.`,
  },
  question: 'A queue has enough workers, and a new job arrives. What happens to the job?',
  source: { document: 'ZeroMQ guide', where: 'chapter 4, Paranoid Pirate Pattern' },
  text: [
    prose`Clients send their jobs to a queue, which gives each job to the worker that has been idle
      longest. To do that, it keeps a list of ready workers. A worker with a job stays off the list
      until it has replied. The list reflects what the queue *last heard*, which may no longer be
      true.`,
    prose`In the ZeroMQ guide’s *Simple Pirate* pattern, a worker registers once and then waits for
      jobs. If the queue restarts, its list is empty, and no worker has a reason to register again.
      So in the *Paranoid Pirate* pattern, both sides send a heartbeat every second. A worker that
      receives nothing for three seconds opens a new socket, and registers again under a new
      identity.`,
    prose`Heartbeats solve that problem, but allow three new ones. A **stale entry**: the queue
      lists a socket that the worker no longer reads. A **busy worker on the list**: the worker’s
      heartbeat was in flight when the worker got a job. And a **slow worker**: the client times out
      and retries, so the job is executed twice.`,
  ],
  footnote: prose`Here a worker replies after it has done the work. The guide’s \`ppworker.py\`
    replies first, so it is listed as ready while it works. The guide does not say who should keep
    the request keys, and we chose the queue. The claim that no job is lost if workers keep their
    sockets was sampled in 10,000 runs, not model-checked.`,
  advice: prose`Send heartbeats over the socket that carries the work, and treat any message as a
    heartbeat.`,
  challenge: prose`Are more jobs lost if the queue is down for longer? In the variant *heartbeats
    (Paranoid Pirate)*, find a downtime of more than three seconds with which no job is lost.`,
  goal: {
    variant: 'ghost',
    by: { away: [4000, 4500] },
    keeps: ['job-given-to-a-ghost'],
    why: prose`When the queue restarts, the workers have just opened new sockets and are waiting for
      it. A little later they would give up again, and sleep for longer.`,
  },
  seed: 14,
  parameters: [
    {
      name: 'away',
      title: 'Queue restarts after',
      unit: 'ms',
      least: 100,
      most: 10_000,
      usual: 3500,
    },
  ],
  claims: [
    WORKERS_WAIT_FOREVER,
    JOB_GIVEN_TO_A_DEAD_WORKER,
    JOB_GIVEN_TO_A_BUSY_WORKER,
    EXECUTED_TWICE,
    ANSWERED_OR_GIVEN_UP,
  ],
  variants: [
    {
      id: 'simple',
      title: 'no heartbeats (Simple Pirate)',
      kind: 'buggy',
      rule: prose`A worker reports ready only when it starts and when it finishes a job, and its
        socket reconnects without telling it.`,
      ends: 'workers wait forever',
      expect: { ...afterTheRestart, 'waits-for-ever': breaks },
      story: [
        {
          when: { kind: 'deliver', node: 'Q', type: 'READY', nth: 2 },
          messages: [{ kind: 'deliver', node: 'Q', type: 'READY' }],
          text: 'Both workers have sent READY, and are on the queue’s list.',
          label: 'Both workers report ready',
        },
        {
          when: queueCrash,
          text: 'A has its reply, and the queue crashes while both workers are waiting for a job.',
          label: 'Queue crashes, loses list',
          looksBeyond: true,
        },
        {
          when: { kind: 'deliver', node: 'Q', type: 'request', after: queueRestart },
          text: prose`The restarted queue gets B’s request, but its list is empty: the workers
            registered before the crash, and will stay idle forever.`,
          soFar: prose`The restarted queue gets B’s request, but its list is empty: the workers
            registered before the crash.`,
          label: 'No worker is on the list',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', node: 'B', why: 'info' },
          text: 'B gives up after three attempts.',
          label: 'B gives up; workers are idle',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'ghost',
      title: 'heartbeats (Paranoid Pirate)',
      kind: 'tempting',
      rule: prose`Any heartbeat puts a worker’s socket on the list, and a worker that hears nothing
        for 3 s sleeps, replaces its socket and registers again.`,
      ends: 'a closed socket gets the job',
      expect: { ...afterTheRestart, 'job-given-to-a-ghost': sometimes(50) },
      story: [
        ...silence,
        {
          when: { violated: 'job-given-to-a-ghost' },
          text: prose`B’s job goes to the oldest socket on the list, which its worker has closed or
            will close on waking up, so the job is never read and B waits for 2.5 s.`,
          soFar: 'B’s job goes to the oldest socket on the list, which its worker no longer reads.',
          label: 'Job goes to a dead socket',
          looksBeyond: true,
        },
      ],
      otherwise: prose`B’s job went to a socket that its worker still reads.`,
    },
    {
      id: 'next-worker',
      title: 'heartbeats, skipping closed sockets',
      kind: 'tempting',
      rule: prose`Any heartbeat lists a socket and Q skips closed ones, but a worker that hears
        nothing for 3 s sleeps before it closes its socket and registers again.`,
      ends: 'fails while a worker sleeps',
      expect: { ...afterTheRestart, 'job-given-to-a-ghost': sometimes(8) },
      story: [
        ...silence,
        {
          when: { violated: 'job-given-to-a-ghost' },
          text: prose`With \`ROUTER_MANDATORY\`, a send to a closed socket fails, but {peer}’s old
            socket looks open to Q until {peer} wakes up and closes it, with the job unread.`,
          soFar: prose`With \`ROUTER_MANDATORY\`, a send to a closed socket fails, but {peer}’s old
            socket looks open to Q.`,
          label: 'Job goes to sleeping worker',
          looksBeyond: true,
        },
      ],
      otherwise: prose`A worker has executed B’s job. The queue either got an error for the old
        socket or did not try it.`,
    },
    {
      id: 'same-socket',
      title: 'heartbeats on a lasting socket',
      kind: 'fixed',
      rule: prose`Any heartbeat puts a worker on the list, and a worker keeps its socket however
        long Q is silent.`,
      ends: 'the job waits for its worker',
      expect: afterTheRestart,
      story: [
        ...silence,
        {
          when: { kind: 'end', node: 'B', why: 'ok' },
          text: prose`B gets its reply from {value.result}, which kept its socket and so found B’s
            job there.`,
          label: 'B gets its reply',
        },
      ],
    },
    {
      id: 'heartbeats-list',
      title: 'heartbeat means ready',
      kind: 'buggy',
      rule: prose`Nothing crashes and all jobs are short, but any heartbeat puts a worker on the
        list, even one that crossed a job in flight.`,
      ends: 'a job goes to a busy worker',
      expect: { ...allHold, 'job-given-to-a-busy-worker': sometimes(16) },
      story: [
        {
          when: { violated: 'job-given-to-a-busy-worker' },
          text: prose`The queue took {peer}’s older heartbeat to mean *ready*, so a second job now
            waits behind {peer}’s first, even if the other worker is idle.`,
          label: 'Job goes to a busy worker',
          looksBeyond: true,
        },
      ],
      otherwise: prose`No worker got a job while its heartbeat was in flight, or no other request
        arrived at that moment.`,
    },
    {
      id: 'heartbeats-renew',
      title: 'heartbeat only means alive',
      kind: 'fixed',
      rule: prose`Nothing crashes, all jobs are short, and a worker joins the list only when it
        registers or finishes a job.`,
      ends: 'each job to an idle worker',
      expect: allHold,
      story: [
        {
          when: { kind: 'deliver', node: 'Q', type: 'HEARTBEAT' },
          text: prose`A heartbeat, like this one from {peer}, only renews an existing entry, because
            only READY or a reply adds a worker to the list.`,
          label: 'Heartbeat only means alive',
        },
      ],
    },
    {
      id: 'slow',
      title: 'slow worker, no idempotency key',
      kind: 'buggy',
      rule: prose`Only idle workers are listed, but a few jobs take 3 s, and a client resends its
        job after 2.5 s.`,
      ends: 'executed twice',
      expect: { ...allHold, 'executed-twice': sometimes(33) },
      story: [
        slowWorker,
        {
          when: { violated: 'executed-twice' },
          text: prose`{node} executes job {request} a second time, and the reply to the first
            attempt is dropped because the client has closed that socket.`,
          soFar: '{node} executes job {request} a second time.',
          label: 'The job runs a second time',
          looksBeyond: true,
        },
      ],
      otherwise: 'All workers were fast this time. One job in thirty takes three seconds.',
    },
    {
      id: 'keys',
      title: 'slow worker, idempotency key',
      kind: 'fixed',
      rule: prose`A few jobs take 3 s and a client resends after 2.5 s, but Q recognises a resent
        job by its key.`,
      ends: 'executed once',
      expect: allHold,
      story: [
        slowWorker,
        {
          when: { kind: 'end', why: 'ok' },
          where: { field: 'node', is: 'equal', latest: timeout },
          text: prose`{node} gets the reply on its new socket, and only one worker has run the job,
            as the queue recognises any retry by its key.`,
          label: 'Job ran once; reply arrives',
          looksBeyond: true,
        },
      ],
      otherwise: 'All workers were fast this time. One job in thirty takes three seconds.',
    },
  ],
};
