/** Two answers end a round, and the third one counts towards the next. */
import {
  BATCH_MIXES_ROUNDS,
  HANDLER_IS_CALLED,
} from '../../../sim-core/protocols/maro/batch-claim-words.ts';
import { WORK_IS_DONE } from '../../../sim-core/protocols/maro/call-claim-words.ts';
import { breaks, holds, prose, sometimes, type Lesson } from '../../vocabulary.ts';
import { COMMUNICATION } from '../documents.ts';

const right = { 'batch-mixes-rounds': holds, 'handler-is-called': holds, 'work-is-done': holds };

export const lesson: Lesson = {
  id: 'proxy/straggler',
  title: 'The third of three answers',
  alsoCalled: [
    'stale gradient',
    'late reply',
    'missing epoch',
    'old answer for a new question',
    'A late answer counts for the next round',
  ],
  theme: 'gathering',
  question: prose`Two answers were enough for round 1, and round 2 has begun. Now the third answer
    to round 1 arrives. What happens to it?`,
  source: { document: COMMUNICATION, where: 'Conditional Event Register Table' },
  text: [
    prose`The master trains a model in rounds. In each round it sends a task to three workers, and
      goes on when two have answered. In MARO, the condition for that is \`worker:update:2\`. So the
      master does not wait for the slowest worker, the *straggler*. But that one answers, too, a
      little later.`,
    prose`**The table that counts the answers knows nothing of rounds.** It keeps the late answer.
      Together with the first answer to the new round there are two, and the handler is called,
      although one of them is old. The master goes on too early, and gets no error.`,
    prose`Does it help to \`clear()\` the table between two rounds? That removes only answers that
      have already arrived, **and the late ones may arrive after that.** What helps is to put the
      number of the round into the tag of each answer, and to have a condition for each round.`,
  ],
  advice: prose`Let each answer say which question it answers.`,
  isOurAdvice: true,
  challenge: prose`With *clear() between rounds*, find a run in which no answer counts for the wrong
    round.`,
  goal: {
    variant: 'clear',
    by: 'seed',
    keeps: ['batch-mixes-rounds'],
    why: prose`All late answers arrived while the handler was still working, and were removed. When
      there is little to do, that is always so, and tests pass.`,
  },
  seed: 3,
  parameters: [],
  picture: { messages: ['train', 'update', 'update.1', 'update.2', 'update.3'] },
  claims: [BATCH_MIXES_ROUNDS, HANDLER_IS_CALLED, WORK_IS_DONE],
  variants: [
    {
      id: 'untagged',
      title: 'the round is not in the answer',
      ends: 'old and new answers mixed',
      expect: { ...right, 'batch-mixes-rounds': breaks },
      story: [
        {
          when: { kind: 'begin', type: 'on_update' },
          text: 'Two workers have answered. The master has finished round 1, and begins round 2.',
        },
        {
          when: { violated: 'batch-mixes-rounds' },
          text: prose`The handler is called with one answer to the new round and one to an earlier
            round.`,
        },
      ],
    },
    {
      id: 'clear',
      title: 'clear() between rounds',
      ends: 'often still mixed',
      expect: { ...right, 'batch-mixes-rounds': sometimes(44) },
      story: [
        {
          when: { kind: 'call', type: 'clear' },
          text: 'The table is emptied before the next round begins.',
        },
        {
          when: { violated: 'batch-mixes-rounds' },
          text: 'A late answer arrived after the table was emptied, and counts for the next round.',
        },
      ],
      otherwise: 'Each time, the third answer came soon enough to be removed.',
    },
    {
      id: 'tagged',
      title: 'the round in the tag',
      ends: 'each counts for its round',
      expect: right,
      story: [
        {
          when: { kind: 'begin', type: 'on_update_2' },
          text: prose`The handler gets two answers to round 2. The late answer to round 1 is kept
            separately, and does not count here.`,
        },
      ],
    },
  ],
};
