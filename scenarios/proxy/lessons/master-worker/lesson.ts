/** Lesson: six ways to distribute work, and what each call waits for. */
import {
  WAITS_FOR_ITS_TURN,
  WAITS_FOR_THE_DEAD,
  WORK_IS_DONE,
} from '../../protocol/claims/call-claim-words.ts';
import { PACKINGS, UNTIL_THE_LAST_REPLY } from '../../protocol/claims/measure-words.ts';
import { breaks, holds, prose, type Beat, type Lesson } from '../../../shared/vocabulary.ts';
import { COMMUNICATION } from '../documents.ts';

const atOnce = { 'waits-for-its-turn': holds, 'waits-for-the-dead': holds, 'work-is-done': holds };

const together: Beat = {
  when: { kind: 'begin', type: 'work', node: 'worker_3' },
  text: 'worker_3 starts without waiting for the others, so all three work in parallel.',
  label: 'All three work in parallel',
  looksBeyond: true,
};

const meanwhile: Beat = {
  when: { kind: 'begin', type: 'work', node: 'master' },
  text: 'The call returned immediately, so the master does its own work in the meantime.',
  label: 'The master works meanwhile',
};

const collected: Beat = {
  when: { kind: 'end', type: 'receive_by_id' },
  text: 'The master has done its own work, and now has the replies of all three workers.',
  label: 'Collects all three replies',
};

export const lesson: Lesson = {
  id: 'proxy/master-worker',
  title: 'Six ways to distribute work',
  concept: 'Scatter-gather',
  alsoCalled: [
    'blocking and non-blocking',
    'scatter gather',
    'map reduce',
    'MPI_Isend',
    'Six ways to hand out work',
  ],
  theme: 'gathering',
  level: 'beginner',
  setting: prose`The master is a single-threaded program with one task for each of three workers,
    which run on separate machines. The network is reliable, and no call has a timeout.`,
  explanation: prose`Independent requests overlap only if all are sent before the caller waits.
    Blocking calls in a loop take the sum of their times. Scatter-gather sends everything first
    and then collects the replies, so it takes as long as the slowest one.`,
  reading: {
    title: 'Hohpe and Woolf, Scatter-Gather',
    url: 'https://www.enterpriseintegrationpatterns.com/patterns/messaging/BroadcastAggregate.html',
  },
  fix: {
    variant: 'scatter',
    text: prose`The master now sends all three tasks before it waits for any reply. The workers run
      in parallel, so the call takes only as long as the slowest of them.`,
  },
  question: prose`A master has one task for each of three workers. How long does the master wait for
    all three results?`,
  source: { document: COMMUNICATION, where: 'Communication Primitives' },
  text: [
    prose`In MARO, a toolkit for multi-process simulations, each process sends its messages through
      a *proxy*, which has six calls for this. \`send\` sends a message to one worker and waits for
      the reply. \`scatter\` sends each worker its own message and waits for all replies.
      \`broadcast\` sends all workers the same message. Each call also has a non-blocking form with
      the prefix *i*, which returns an ID immediately. The replies can be fetched later with
      \`receive_by_id\`.`,
    prose`If you call \`send\` in a loop, the workers run one after the other: **the second worker
      gets its task only after the first has replied.** \`scatter\` takes as long as the slowest
      worker. With the *i* forms, the master can do useful work in the meantime.`,
    prose`\`broadcast\` is no faster than \`scatter\` here, because each worker is sent a copy
      anyway. It only saves serialization: the message is turned into bytes once instead of three
      times. But \`broadcast\` waits for one reply per worker on the master’s list. If one of the
      workers is dead, the call waits forever.`,
  ],
  footnote: prose`Here the proxies know each other from the start. The lesson \`proxy/discovery\`
    shows how they find each other. The documentation says that \`broadcast\` performs better, which
    can only be due to serialization.`,
  advice: prose`If the message you want to send is the same for all, use \`broadcast\`.`,
  challenge: prose`In the variant *scatter-gather*, make one edit while all three workers are
    working, so that the master waits forever.`,
  goal: {
    variant: 'scatter',
    by: 'hand',
    edits: { most: 1, spares: ['master'] },
    shows: [{ kind: 'begin', type: 'work', nth: 3 }, { violated: 'waits-for-the-dead' }],
    why: prose`Two results have arrived, but the call does not return them. It waits for all three,
      and has no timeout unless you set one.`,
  },
  seed: 1,
  parameters: [],
  picture: { axis: 'physical' },
  claims: [WAITS_FOR_ITS_TURN, WAITS_FOR_THE_DEAD, WORK_IS_DONE],
  measures: [UNTIL_THE_LAST_REPLY, PACKINGS],
  pairs: [
    {
      name: 'sooner',
      sentence: 'With scatter, all results arrive sooner than with send in a loop.',
      measure: UNTIL_THE_LAST_REPLY.name,
      less: 'scatter',
      than: 'send',
      expect: holds,
    },
    {
      name: 'fewer-packings',
      sentence: 'Broadcast serializes its message fewer times than scatter.',
      measure: PACKINGS.name,
      less: 'ibroadcast',
      than: 'scatter',
      expect: holds,
    },
  ],
  variants: [
    {
      id: 'send',
      title: 'blocking send in a loop',
      kind: 'buggy',
      rule: prose`The master loops over the workers and calls \`send\`, which sends one task and
        returns its result.`,
      ends: 'one after the other',
      expect: { ...atOnce, 'waits-for-its-turn': breaks },
      story: [
        {
          when: { kind: 'begin', type: 'work', node: 'worker_1' },
          text: 'The master waits while worker_1 is working, and worker_2 and worker_3 are idle.',
          label: 'The other two are idle',
          looksBeyond: true,
        },
        {
          when: { violated: 'waits-for-its-turn' },
          text: prose`The master only now sends worker_2 its task, although worker_2 has been idle
            all along.`,
          label: 'Only now is worker_2 asked',
          looksBeyond: true,
        },
        {
          when: { kind: 'begin', type: 'work', node: 'worker_3' },
          text: 'worker_3 starts after both of the others have finished.',
          label: 'worker_3 waited for both',
        },
        {
          when: { kind: 'end', type: 'send', nth: 3 },
          text: 'The master has waited for the sum of the three working times.',
          label: 'The three times add up',
        },
      ],
    },
    {
      id: 'isend',
      title: 'non-blocking send (isend)',
      kind: 'fixed',
      rule: prose`The master loops over the workers and calls \`isend\`, which sends one task and
        returns at once, and it collects the results later.`,
      ends: 'works meanwhile',
      expect: atOnce,
      story: [meanwhile, together, collected],
    },
    {
      id: 'scatter',
      title: 'scatter-gather',
      kind: 'fixed',
      rule: prose`The master calls \`scatter\`, which sends every worker its task and then waits
        for all the results.`,
      ends: 'as long as the slowest',
      expect: atOnce,
      story: [
        {
          when: { kind: 'begin', type: 'scatter' },
          text: 'The master sends all three tasks before it waits for any result.',
          label: 'Sends all three tasks',
        },
        together,
        {
          when: { kind: 'end', type: 'scatter' },
          text: 'The slowest worker has replied, and the call returns all three results.',
          label: 'Returns with the slowest',
        },
      ],
    },
    {
      id: 'iscatter',
      title: 'non-blocking scatter (iscatter)',
      kind: 'fixed',
      rule: prose`The master calls \`iscatter\`, which sends every worker its task and returns at
        once, and it collects the results later.`,
      ends: 'works meanwhile',
      expect: atOnce,
      story: [meanwhile, together, collected],
    },
    {
      id: 'broadcast',
      title: 'broadcast, one worker dead',
      kind: 'buggy',
      rule: prose`The master calls \`broadcast\`, which sends all three the same task and waits for
        three results, but worker_2 has crashed.`,
      ends: 'waits forever',
      expect: { ...atOnce, 'waits-for-the-dead': breaks },
      story: [
        {
          when: { kind: 'crash', node: 'worker_2' },
          text: 'worker_2 crashes, but it is still on the master’s list.',
          label: 'worker_2 crashes',
          looksBeyond: true,
        },
        {
          when: { kind: 'begin', type: 'broadcast' },
          text: 'There are three workers on the list, so the call waits for three replies.',
          label: 'Waits for three replies',
        },
        {
          when: { kind: 'deliver', node: 'master', type: 'done', nth: 2 },
          text: prose`Two replies have arrived, and the third never will, with no error, because the
            sender of a broadcast does not know who receives it.`,
          soFar: prose`Two replies have arrived, and the master waits for the third: the sender of a
            broadcast does not know who receives it.`,
          label: 'The third reply never comes',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'ibroadcast',
      title: 'non-blocking broadcast (ibroadcast)',
      kind: 'fixed',
      rule: prose`The master calls \`ibroadcast\`, which sends all three the same task and returns
        at once, and it collects the results later.`,
      ends: 'serialized once',
      expect: atOnce,
      story: [meanwhile, together, collected],
    },
  ],
};
