/** A worker that is away for a while, and the tasks that are sent to it meanwhile. */
import { WAITS_FOR_EVER, WORK_IS_DONE } from '../../../sim-core/protocols/maro/call-claim-words.ts';
import { EXECUTED_TWICE, TASK_LOST } from '../../../sim-core/protocols/maro/process-claim-words.ts';
import { breaks, holds, prose, sometimes, type Beat, type Lesson } from '../../vocabulary.ts';
import { SOURCE } from '../documents.ts';

const right = {
  'waits-for-ever': holds,
  'task-lost': holds,
  'executed-twice': holds,
  'work-is-done': holds,
};

const leaves: Beat = {
  when: { kind: 'crash', node: 'worker_1' },
  text: 'worker_1 is shut down, and removes its entry from Redis.',
};

const waits: Beat = {
  when: { violated: 'waits-for-ever' },
  text: prose`The master sends a task to the old address, and waits for the result. When worker_1
    comes back, it has a new address.`,
};

export const lesson: Lesson = {
  id: 'proxy/rejoin',
  title: 'A worker that goes and comes back',
  alsoCalled: [
    'rejoin',
    'reconnect',
    'failover',
    'at least once',
    'membership refresh',
    'stale cache',
  ],
  theme: 'membership',
  question: prose`worker_1 is down for a while, and the master has three tasks for it. How many of
    them will be done?`,
  source: { document: SOURCE, where: 'proxy.py, _rejoin (v0.2)' },
  text: [
    prose`In MARO, workers register in a list in Redis, a small database. A worker that is started
      again has new ports, and a new entry. But the master has read the list only once, at its
      start. What it sends now goes to the old address, where no process is listening.`,
    prose`With the option \`enable_rejoin\`, the master reads the list again before it sends, if its
      copy is older than 10 s. So it notices that the worker has gone, and **drops the task**: it
      only writes a line into its log, and \`send\` returns without an answer. With the *message
      cache*, it keeps the task, and sends it together with the next one when the worker is back.
      Then one call returns the answers to three tasks.`,
    prose`All this works only if the worker removes its entry. If it is *killed*, the entry stays,
      and the master sends its tasks to a dead process. If no task may be lost, the program has to
      ask again by itself. Then a task may be done twice, because perhaps only the answer was
      lost.`,
  ],
  footnote: prose`In the first 10 s the master notices nothing, whatever the options. In v0.3,
    rejoining does not work with the names that MARO gives to processes: the first send ends the
    process with exit code 64. That the cache loses no task was checked with many seeds, and not in
    every possible order of events.`,
  advice: prose`Give each task a name, and let the worker remember which ones it has done.`,
  isOurAdvice: true,
  challenge: prose`With *killed, and asked again*, find a run in which the task is done only once.`,
  goal: {
    variant: 'asks-again',
    by: 'seed',
    keeps: ['executed-twice'],
    why: prose`The worker died before the work was done, or after the answer had been sent. If it
      dies in between, the master cannot know that the work was done.`,
  },
  seed: 1,
  parameters: [],
  picture: { messages: ['task', 'done'] },
  claims: [WAITS_FOR_EVER, TASK_LOST, EXECUTED_TWICE, WORK_IS_DONE],
  variants: [
    {
      id: 'no-rejoin',
      title: 'as it is',
      ends: 'waits for ever',
      expect: { ...right, 'waits-for-ever': breaks, 'task-lost': breaks },
      story: [leaves, waits],
    },
    {
      id: 'rejoin',
      title: 'with rejoin',
      ends: 'two tasks lost',
      expect: { ...right, 'task-lost': breaks },
      story: [
        leaves,
        {
          when: { kind: 'end', type: 'send', nth: 2 },
          text: prose`The master reads the list before it sends. worker_1 is not on it, so the call
            returns without an answer, and the task is dropped.`,
        },
        {
          when: { kind: 'end', type: 'send', nth: 4 },
          text: 'worker_1 is on the list again, and does this task. Two others are lost.',
        },
      ],
    },
    {
      id: 'cache',
      title: 'with the message cache',
      ends: 'three answers at once',
      expect: right,
      story: [
        leaves,
        {
          when: { kind: 'end', type: 'send', nth: 2 },
          text: 'worker_1 is not on the list. The master keeps the task for it.',
        },
        {
          when: { kind: 'end', type: 'send', nth: 4 },
          text: 'worker_1 is back, and gets all three tasks. One call returns three answers.',
        },
      ],
    },
    {
      id: 'killed',
      title: 'killed, with the cache',
      ends: 'waits for ever',
      expect: { ...right, 'waits-for-ever': breaks, 'task-lost': breaks },
      story: [
        {
          when: { kind: 'crash', node: 'worker_1' },
          text: 'worker_1 is killed. Its entry stays in Redis.',
        },
        {
          when: { violated: 'waits-for-ever' },
          text: prose`The master reads the list, and worker_1 is still on it. So the master sends
            the task to a dead process, and waits.`,
        },
      ],
    },
    {
      id: 'asks-again',
      title: 'killed, and asked again',
      ends: 'done twice',
      expect: { ...right, 'executed-twice': sometimes(38) },
      story: [
        {
          when: { kind: 'crash', node: 'worker_1' },
          text: 'worker_1 is killed. The master has no answer yet.',
        },
        {
          when: { kind: 'end', type: 'send' },
          text: 'The call returns after 12 s without an answer. The program asks again.',
        },
        {
          when: { violated: 'executed-twice' },
          text: 'The task had already been done. Only the answer was lost.',
        },
      ],
      otherwise: 'worker_1 was killed before the work was done, or after the answer had been sent.',
    },
  ],
};
