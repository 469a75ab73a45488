/** Three updates are enough, and one worker sends all three. */
import {
  FIRED_WITHOUT_EVERYONE,
  HANDLER_IS_CALLED,
} from '../../../sim-core/protocols/maro/batch-claim-words.ts';
import { WORK_IS_DONE } from '../../../sim-core/protocols/maro/call-claim-words.ts';
import { breaks, holds, prose, type Lesson } from '../../vocabulary.ts';
import { CONDITION } from '../condition.ts';
import { COMMUNICATION } from '../documents.ts';

const right = {
  'fired-without-everyone': holds,
  'handler-is-called': holds,
  'work-is-done': holds,
};

export const lesson: Lesson = {
  id: 'proxy/fast-worker',
  title: 'The fast worker',
  alsoCalled: ['straggler', 'gradient aggregation', 'quorum counts votes'],
  theme: 'gathering',
  question: 'A master with three workers waits for three updates. From which workers will they be?',
  source: { document: COMMUNICATION, where: 'Conditional Event Register Table' },
  text: [
    prose`Three workers train a model. One of them is three times as fast as the others, and each
      sends the master an \`update\` whenever it has learned something. The master needs an update
      from each before it goes on. In MARO, it registers a handler for the condition \`*:update:3\`
      in a table: three updates, from any process.`,
    prose`**The table counts messages, and does not look who sent them.** The fast worker can send
      its second and third update before another one has sent its first. The handler gets three
      updates, as the condition says. What the slow workers send waits for the next batch.`,
    prose`A condition can also ask for one update from each worker. The document’s own example does
      that: \`("worker_01:update:2", "worker_02:update:3", "AND")\`. But a source has to be a *type*
      of process, not the name of one. So here each worker was started with a type of its own.`,
  ],
  footnote: prose`To count senders is our repair, and not part of MARO. It needs to know the
    senders: in v0.3, an answer to a broadcast has only the *type* as its source, so three answers
    look like one sender. Ask each worker by itself, or let the workers put their names into the
    answer.`,
  advice: prose`If all have to answer, count the senders, not the answers.`,
  isOurAdvice: true,
  challenge: prose`With *three updates*, type a condition with which no worker is ever missing.`,
  goal: {
    variant: 'count',
    by: 'text',
    keeps: ['fired-without-everyone', 'handler-is-called'],
    why: prose`It names each worker, so a second update from the fast one waits for the next batch.
      But now the list of workers is in two places.`,
  },
  seed: 3,
  parameters: [CONDITION],
  picture: { messages: ['update'] },
  claims: [FIRED_WITHOUT_EVERYONE, HANDLER_IS_CALLED, WORK_IS_DONE],
  variants: [
    {
      id: 'count',
      title: 'three updates',
      ends: 'one worker counts up to three times',
      expect: { ...right, 'fired-without-everyone': breaks },
      story: [
        {
          when: { violated: 'fired-without-everyone' },
          text: prose`The handler gets its updates. The fast worker has sent more than one of them,
            and another worker is missing.`,
        },
      ],
    },
    {
      id: 'senders',
      title: 'three senders',
      ends: 'one from each',
      expect: right,
      story: [
        {
          when: { kind: 'begin', type: 'on_update' },
          text: prose`The handler gets one update from each worker. Further updates from the fast
            one wait for the next batch.`,
        },
      ],
    },
    {
      id: 'of-a-broadcast',
      title: 'three senders, asked by broadcast',
      ends: 'never acts',
      expect: { ...right, 'handler-is-called': breaks },
      story: [
        {
          when: { kind: 'deliver', node: 'master', type: 'update' },
          text: prose`An answer to a broadcast arrives. Its source is not the worker’s name, but its
            type: \`worker\`.`,
        },
        {
          when: { kind: 'deliver', node: 'master', type: 'update', nth: 3 },
          text: 'Three answers have arrived. To the table they are all from the same sender.',
        },
      ],
    },
  ],
};
