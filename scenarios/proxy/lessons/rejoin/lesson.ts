/** Lesson: tasks that are sent to a worker while it is down. */
import type { Pattern } from '../../../../sim-core/kernel/events/pattern.ts';
import { WAITS_FOREVER, WORK_IS_DONE } from '../../protocol/claims/call-claim-words.ts';
import { EXECUTED_TWICE, TASK_LOST } from '../../protocol/claims/process-claim-words.ts';
import {
  breaks,
  holds,
  prose,
  sometimes,
  type Beat,
  type Lesson,
} from '../../../shared/vocabulary.ts';
import { SOURCE } from '../documents.ts';

const allHold = {
  'waits-for-ever': holds,
  'task-lost': holds,
  'executed-twice': holds,
  'work-is-done': holds,
};

const restarts: Pattern = { kind: 'restart', node: 'worker_1' };
const replyArrives: Pattern = { kind: 'deliver', node: 'master', type: 'done' };

const leaves: Beat = {
  when: { kind: 'crash', node: 'worker_1' },
  text: 'worker_1 has removed its entry from Redis, and shuts down.',
  label: 'worker_1 shuts down',
  looksBeyond: true,
};

const waits: Beat = {
  when: { violated: 'waits-for-ever' },
  text: 'The master sends a task to the old address and waits for the result.',
  label: 'Sends to the old address',
  looksBeyond: true,
};

const rediscovery = [
  { kind: 'send', node: 'worker_1', type: 'HSET', after: restarts },
  { kind: 'send', node: 'master', type: 'HGETALL', after: { kind: 'begin', type: 'send', nth: 4 } },
] as const;

export const lesson: Lesson = {
  id: 'proxy/rejoin',
  title: 'A worker that leaves and rejoins',
  concept: 'Stale address cache',
  alsoCalled: [
    'rejoin',
    'reconnect',
    'failover',
    'at least once',
    'membership refresh',
    'stale cache',
    'A worker that goes and comes back',
  ],
  theme: 'membership',
  level: 'intermediate',
  setting: prose`The master sends tasks to worker_1 one at a time, waiting for each result.
    Workers list their addresses in redis, a shared directory, and get a new address when they
    restart.`,
  explanation: prose`A cached address is valid only as long as the process behind it lives. A
    client that never looks it up again keeps sending to the old one, as with a DNS cache without
    a TTL. Refreshing finds the new address, but does not recover earlier messages.`,
  reading: {
    title: 'AWS, Set the JVM TTL for DNS name lookups',
    url: 'https://docs.aws.amazon.com/sdk-for-java/latest/developer-guide/jvm-ttl-dns.html',
  },
  fix: {
    variant: 'cache',
    text: prose`The master now refreshes its list, and buffers tasks until the worker is listed
      again. That covers a clean shutdown. Surviving a kill also needs retries, and task IDs to
      detect duplicates.`,
  },
  question: prose`worker_1 is down for a while, and the master has three tasks for that worker. How
    many of the tasks will be done?`,
  source: { document: SOURCE, where: 'proxy.py, _rejoin (v0.2)' },
  text: [
    prose`In MARO, workers register in a list in Redis, a small database. A restarted worker has new
      ports and a new entry. But the master reads the list only once, at startup. Its messages now
      go to the old address, where no process is listening.`,
    prose`With the \`enable_rejoin\` option, the master rereads the list before sending if its copy
      is more than 10 s old. It then notices that the worker has left and **drops the task**: it
      only logs a line, and \`send\` returns without a reply. With the *message cache*, the master
      keeps the task and sends it together with the next task once the worker is back. One call then
      returns the replies to three tasks.`,
    prose`All this works only if the worker removes its entry. If the worker is *killed*, the entry
      stays, and the master sends its tasks to a dead process. If every task must be done, the
      program itself has to retry. A task may then be executed twice, because perhaps only the reply
      was lost.`,
  ],
  footnote: prose`For the first 10 s the master notices nothing, whatever the options. In v0.3,
    rejoining does not work with the process names that MARO generates: the first send makes the
    process exit with code 64. The claim that the cache loses no task was sampled with many seeds
    and not model-checked.`,
  advice: prose`Give each task an ID, and have the worker remember which ones it has done.`,
  isOurAdvice: true,
  challenge: 'In the variant *timeout and retry*, find a run in which the task is done only once.',
  goal: {
    variant: 'asks-again',
    by: 'seed',
    keeps: ['executed-twice'],
    why: prose`The worker crashed before finishing the work or after sending the reply. If it
      crashes in between, the master cannot know that the work was done.`,
  },
  seed: 1,
  parameters: [],
  picture: { messages: ['task', 'done'] },
  claims: [WAITS_FOREVER, TASK_LOST, EXECUTED_TWICE, WORK_IS_DONE],
  variants: [
    {
      id: 'no-rejoin',
      title: 'addresses read once',
      kind: 'buggy',
      rule: 'The master reads the directory only at startup, and its calls have no timeout.',
      ends: 'waits forever',
      expect: { ...allHold, 'waits-for-ever': breaks, 'task-lost': breaks },
      story: [
        leaves,
        waits,
        {
          when: { kind: 'deliver', node: 'redis', type: 'HSET', after: restarts },
          text: prose`worker_1 has restarted and registers a new address, but the master never
            rereads the list and keeps the old one, although the link is up again.`,
          soFar: prose`worker_1 has restarted and registers a new address, but the master still has
            the old one.`,
          label: 'New address, master unaware',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', node: 'worker_1', type: 'Proxy', after: restarts },
          text: 'worker_1 is ready again, but the task never reaches it.',
          soFar: 'worker_1 is ready again, but no task has reached it since.',
          label: 'Ready, but gets no task',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'rejoin',
      title: 'address refresh',
      kind: 'tempting',
      rule: prose`worker_1 unregisters when it stops, and the master refreshes its old copy of the
        directory before sending, and skips tasks for an unlisted worker.`,
      ends: 'two tasks lost',
      expect: { ...allHold, 'task-lost': breaks },
      story: [
        leaves,
        {
          when: { kind: 'end', type: 'send', nth: 2 },
          text: prose`The master reads the list before sending and does not find worker_1, so the
            task is dropped and the call returns without a reply.`,
          label: 'Task 2 is dropped',
        },
        {
          when: { kind: 'end', type: 'send', nth: 4 },
          text: 'worker_1 is on the list again and does this task, but the other two are lost.',
          label: 'Tasks 2 and 3 stay lost',
          messages: rediscovery,
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'cache',
      title: 'address refresh and buffering',
      kind: 'fixed',
      rule: prose`worker_1 unregisters when it stops, and the master refreshes its old copy of the
        directory before sending, and buffers tasks while a worker is unlisted.`,
      ends: 'three replies at once',
      expect: allHold,
      story: [
        leaves,
        {
          when: { kind: 'end', type: 'send', nth: 2 },
          text: 'worker_1 is not on the list, so the master keeps the task until worker_1 is back.',
          label: 'Task 2 is buffered',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', type: 'send', nth: 4 },
          text: 'worker_1 is back and gets all three tasks, so one call returns three replies.',
          label: 'All three tasks are done',
          messages: rediscovery,
        },
      ],
    },
    {
      id: 'killed',
      title: 'refresh and buffering, worker killed',
      kind: 'tempting',
      rule: prose`worker_1 is killed, so its old address stays listed until it restarts; the master
        refreshes its copy, buffers tasks only for unlisted workers, and has no timeout.`,
      ends: 'waits forever',
      expect: { ...allHold, 'waits-for-ever': breaks, 'task-lost': breaks },
      story: [
        {
          when: { kind: 'crash', node: 'worker_1' },
          text: 'worker_1 is killed, but its entry stays in Redis.',
          label: 'Killed, but stays registered',
          looksBeyond: true,
        },
        {
          when: { violated: 'waits-for-ever' },
          text: prose`worker_1 is dead but still on the list, so the master sends it the task and
            waits.`,
          label: 'Sends to a dead process',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'asks-again',
      title: 'timeout and retry',
      kind: 'tempting',
      rule: prose`After a 12 s timeout the master rereads the directory and retries, and a
        restarted worker remembers nothing.`,
      ends: 'done twice',
      expect: { ...allHold, 'executed-twice': sometimes(38) },
      story: [
        {
          when: { kind: 'crash', node: 'worker_1' },
          unless: replyArrives,
          text: 'worker_1 is killed before the master has its reply.',
          label: 'Killed before the reply',
          looksBeyond: true,
        },
        {
          when: { kind: 'end', type: 'send' },
          unless: replyArrives,
          text: 'The call times out after 12 s, and the master retries.',
          label: 'Times out and retries',
        },
        {
          when: { violated: 'executed-twice' },
          text: '{node} had already done the task, and only its reply was lost.',
          label: 'Task 1 is done twice',
          looksBeyond: true,
        },
      ],
      otherwise: 'worker_1 was killed before finishing the work or after sending the reply.',
    },
  ],
};
