/** Lesson: the master waits for three updates, and one worker sends all three. */
import {
  FIRED_WITHOUT_EVERYONE,
  HANDLER_IS_CALLED,
} from '../../protocol/claims/batch-claim-words.ts';
import { WORK_IS_DONE } from '../../protocol/claims/call-claim-words.ts';
import { breaks, holds, prose, type Lesson } from '../../../shared/vocabulary.ts';
import { CONDITION, FIRST_RULE } from '../condition.ts';
import { COMMUNICATION } from '../documents.ts';

const allHold = {
  'fired-without-everyone': holds,
  'handler-is-called': holds,
  'work-is-done': holds,
};

export const lesson: Lesson = {
  id: 'proxy/fast-worker',
  title: 'The fast worker',
  concept: 'Barrier synchronisation',
  alsoCalled: ['straggler', 'gradient aggregation', 'quorum counts votes'],
  theme: 'gathering',
  level: 'intermediate',
  setting: prose`The master wants an update from each of three workers before it acts. worker_1
    computes an update in 10 to 20 ms and the others in 30 to 60 ms, and each update takes 1 to 10
    ms to arrive.`,
  explanation: prose`A barrier must wait for every participant, not for a number of messages. If
    it only counts, a fast participant can fill a slow one’s place. Quorums and elections count
    distinct senders for the same reason.`,
  reading: {
    title: 'Apache ZooKeeper, Recipes: Barriers',
    url: 'https://github.com/apache/zookeeper/blob/3677123f7557d35eb3a848e127ec9b2e554dae13/zookeeper-docs/src/main/resources/markdown/recipes.md',
  },
  fix: {
    variant: 'senders',
    text: prose`The master now counts distinct senders. A second update from the fast worker waits
      for the next batch, so every batch has one update from each worker.`,
  },
  question:
    'A master with three workers waits for three updates. Which workers will the updates come from?',
  source: { document: COMMUNICATION, where: 'Conditional Event Register Table' },
  text: [
    prose`Three workers train a model. One is three times as fast as the others, and each sends the
      master an \`update\` whenever it has learned something. The master needs an update from each
      worker before it continues. In MARO, the master registers a handler in a table for the
      condition \`*:update:3\`, which means three updates from any process.`,
    prose`**The table counts messages and ignores who sent them.** The fast worker can send its
      second and third updates before another worker sends its first. The handler gets three
      updates, as the condition says. The slow workers’ updates wait for the next batch.`,
    prose`A condition can also require one update from each worker. The documentation’s own example
      does that: \`("worker_01:update:2", "worker_02:update:3", "AND")\`. But a condition identifies
      a sender by its process *type*, not by its name. So here each worker was started with its own
      type.`,
  ],
  footnote: prose`Counting senders is our fix and not part of MARO. It requires the senders to be
    identifiable. In MARO v0.3, a reply to a broadcast names only the sender’s process *type*, so
    three replies appear to come from one sender. Send each worker its own request, or have the
    workers put their names in the reply.`,
  advice: prose`If every worker has to reply, count senders, not replies.`,
  isOurAdvice: true,
  challenge: prose`In the variant *count updates*, type a condition that never misses a worker.`,
  goal: {
    variant: 'count',
    by: 'text',
    keeps: ['fired-without-everyone', 'handler-is-called'],
    why: prose`The condition names each worker, so a second update from the fast one waits for the
      next batch. But the list of workers is now in two places.`,
  },
  seed: 3,
  parameters: [CONDITION],
  picture: { holds: [FIRST_RULE] },
  claims: [FIRED_WITHOUT_EVERYONE, HANDLER_IS_CALLED, WORK_IS_DONE],
  variants: [
    {
      id: 'count',
      title: 'count updates',
      kind: 'buggy',
      rule: prose`The workers send updates one after another without waiting, and the master acts
        as soon as it has any three.`,
      ends: 'one worker counts up to three times',
      expect: { ...allHold, 'fired-without-everyone': breaks },
      story: [
        {
          when: { kind: 'deliver', node: 'master', peer: 'worker_1', type: 'update' },
          text: 'The first update from worker_1, the fast worker, arrives.',
          label: 'First update from worker_1',
        },
        {
          when: { kind: 'deliver', node: 'master', peer: 'worker_1', type: 'update', nth: 2 },
          unless: { kind: 'begin', type: 'on_update' },
          text: 'A second update from worker_1 arrives before the master has acted.',
          label: 'worker_1 again',
        },
        {
          when: { violated: 'fired-without-everyone' },
          text: prose`The master calls its handler with three updates, but the fast worker_1 sent
            more than one of them, so at least one worker is missing.`,
          label: 'Acts without every worker',
          looksBeyond: true,
        },
        {
          when: { kind: 'begin', type: 'on_update' },
          unless: { kind: 'deliver', node: 'master', peer: 'worker_1', type: 'update', nth: 2 },
          text: 'The master acts before worker_1’s second update has arrived.',
          label: 'Acts before worker_1 repeats',
        },
      ],
    },
    {
      id: 'senders',
      title: 'count distinct senders',
      kind: 'fixed',
      rule: prose`The workers send updates one after another without waiting, and the master acts
        once it has updates from three different senders.`,
      ends: 'one from each',
      expect: allHold,
      story: [
        {
          when: { kind: 'deliver', node: 'master', peer: 'worker_1', type: 'update' },
          text: 'The first update from worker_1, the fast worker, arrives.',
          label: 'First update from worker_1',
        },
        {
          when: { kind: 'deliver', node: 'master', peer: 'worker_1', type: 'update', nth: 2 },
          unless: { kind: 'begin', type: 'on_update' },
          text: 'A second update from worker_1 arrives, but it does not count as another sender.',
          label: 'worker_1 counts only once',
        },
        {
          when: { kind: 'begin', type: 'on_update' },
          text: prose`The master acts on one update from each worker, and further updates from
            worker_1 wait for the next batch.`,
          label: 'One update from each worker',
          looksBeyond: true,
        },
      ],
    },
    {
      id: 'of-a-broadcast',
      title: 'count senders, after a broadcast',
      kind: 'tempting',
      rule: prose`The master asks by broadcast and acts once three different senders have replied,
        but a reply to a broadcast gives its sender only as \`worker\`.`,
      ends: 'never acts',
      expect: { ...allHold, 'handler-is-called': breaks },
      story: [
        {
          when: { kind: 'deliver', node: 'master', type: 'update' },
          text: prose`{peer}’s reply to a broadcast names only the sender’s type, \`worker\`, and
            not {peer} itself.`,
          label: 'Sender is just “worker”',
        },
        {
          when: { kind: 'deliver', node: 'master', type: 'update', nth: 3 },
          text: prose`Three replies have arrived, but the master sees them all as coming from the
            same sender.`,
          label: '3 replies count as 1 sender',
        },
      ],
    },
  ],
};
