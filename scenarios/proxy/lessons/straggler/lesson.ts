/** Lesson: two replies end a round, and the third counts towards the next round. */
import { BATCH_MIXES_ROUNDS, HANDLER_IS_CALLED } from '../../protocol/claims/batch-claim-words.ts';
import { WORK_IS_DONE } from '../../protocol/claims/call-claim-words.ts';
import { breaks, holds, prose, sometimes, type Lesson } from '../../../shared/vocabulary.ts';
import { FIRST_RULE } from '../condition.ts';
import { COMMUNICATION } from '../documents.ts';
import { unlessFailed } from '../labels.ts';

const allHold = { 'batch-mixes-rounds': holds, 'handler-is-called': holds, 'work-is-done': holds };

const UPDATES = ['update', 'update.1', 'update.2', 'update.3'];

export const lesson: Lesson = {
  id: 'proxy/straggler',
  title: 'The third of three replies',
  concept: 'Correlation IDs',
  alsoCalled: [
    'stale gradient',
    'late reply',
    'missing epoch',
    'old reply for a new request',
    'A late reply counts for the next round',
    'The third of three answers',
  ],
  theme: 'gathering',
  level: 'intermediate',
  setting: prose`In each round, the master gives three workers a task and queues their replies.
    Whenever a queue holds two replies, it removes them, has the evaluator score the result, and
    starts the next round.`,
  explanation: prose`A caller that stops waiting does not stop the reply. Unless each reply names
    the request that it answers, a straggler’s late reply looks like an answer to the next
    request. A correlation ID, such as a round number, tells them apart.`,
  reading: {
    title: 'Apache Camel, Correlation Identifier',
    url: 'https://camel.apache.org/components/eips/correlation-identifier.html',
  },
  fix: {
    variant: 'tagged',
    text: prose`Each reply now carries its round number in its tag, and each round has its own
      queue. However late a reply is, it cannot count towards another round.`,
  },
  question: prose`A master needed only two of three replies to finish round 1, and has started round
    2. What happens to the late third reply to round 1?`,
  source: { document: COMMUNICATION, where: 'Conditional Event Register Table' },
  text: [
    prose`The master trains a model in rounds. In each round it sends a task to three workers and
      continues when two have replied. In MARO, the condition for that is \`worker:update:2\`. So
      the master does not wait for the slowest worker, the *straggler*. But that worker still
      replies a little later.`,
    prose`**The table that counts the replies knows nothing about rounds.** It keeps the late reply.
      The late reply and the first reply of the new round make two, so the handler is called
      although one of them is stale. The master continues too early and gets no error.`,
    prose`Does it help to \`clear()\` the table between rounds? That removes only the replies that
      have already arrived, **and late ones may arrive afterwards.** The fix is to put the round
      number in the tag of each reply, and to have one condition per round.`,
  ],
  advice: prose`Make each reply identify its request.`,
  isOurAdvice: true,
  challenge: prose`In the variant *clear() between rounds*, find a run in which no reply counts for
    the wrong round.`,
  goal: {
    variant: 'clear',
    by: 'seed',
    keeps: ['batch-mixes-rounds'],
    why: prose`All late replies arrived while the handler was still running, and \`clear()\` removed
      them. Under light load that always happens, so tests pass.`,
  },
  seed: 3,
  parameters: [],
  picture: {
    holds: [FIRST_RULE],
    labels: {
      messages: {
        train: ['train, round {body.payload}', 'round {body.payload}'],
        ...Object.fromEntries(
          UPDATES.map((type) => [type, ['update, round {body.payload}', 'update r{body.payload}']]),
        ),
      },
      operations: {
        on_update: unlessFailed(
          'handler: rounds {messages.0.payload} and {messages.1.payload}',
          'rounds {messages.0.payload}, {messages.1.payload}',
        ),
      },
    },
  },
  claims: [BATCH_MIXES_ROUNDS, HANDLER_IS_CALLED, WORK_IS_DONE],
  variants: [
    {
      id: 'untagged',
      title: 'no correlation ID',
      kind: 'buggy',
      rule: prose`All replies have the same tag, \`update\`, and share one queue, whichever round
        they are for.`,
      ends: 'old and new replies mixed',
      expect: { ...allHold, 'batch-mixes-rounds': breaks },
      story: [
        {
          when: { kind: 'begin', type: 'on_update' },
          text: 'The master has two replies, so it finishes round 1 and starts round 2.',
          label: '2 of 3 replies end round 1',
          looksBeyond: true,
        },
        {
          when: { kind: 'deliver', node: 'master', type: 'update', nth: 3 },
          unless: { kind: 'end', type: 'work', after: { kind: 'begin', data: { key: 'train 2' } } },
          text: prose`The reply to round 1 from the straggler, {peer}, arrives and stays in the
            master’s queue.`,
          label: 'Late round 1 update is kept',
        },
        {
          when: { violated: 'batch-mixes-rounds' },
          text: prose`The queue holds two replies again, so the master ends the round, but one of
            them is from an earlier round.`,
          label: 'Stale update is counted',
        },
      ],
    },
    {
      id: 'clear',
      title: 'clear() between rounds',
      kind: 'tempting',
      rule: prose`All replies have the same tag and share one queue, which the master empties just
        before it starts a round.`,
      ends: 'often still mixed',
      expect: { ...allHold, 'batch-mixes-rounds': sometimes(44) },
      story: [
        {
          when: { kind: 'call', type: 'clear' },
          text: 'The queue is cleared before the next round starts.',
          label: 'The queue is cleared',
        },
        {
          when: { violated: 'batch-mixes-rounds' },
          text: prose`A late reply entered the master’s queue after it was cleared, and counts for a
            later round.`,
          label: 'Stale update is counted',
        },
      ],
      otherwise: 'In every round, the third reply arrived in time to be removed.',
    },
    {
      id: 'tagged',
      title: 'round number as correlation ID',
      kind: 'fixed',
      rule: 'Each reply is tagged with its round number, and each tag has its own queue.',
      ends: 'each counts for its round',
      expect: allHold,
      story: [
        {
          when: { kind: 'begin', type: 'on_update_1' },
          text: 'The master has two replies, which ends round 1.',
          label: '2 of 3 replies end round 1',
        },
        {
          when: { kind: 'deliver', node: 'master', type: 'update.1', nth: 3 },
          text: prose`The reply from the straggler, {peer}, arrives, and its tag puts it in the
            queue for round 1, which is over.`,
          label: 'Late reply is tagged round 1',
        },
        {
          when: { kind: 'begin', type: 'on_update_2' },
          text: prose`The master takes two replies from round 2, and the late reply from round 1
            cannot count because it has another tag.`,
          label: 'Only round 2 counts',
          looksBeyond: true,
        },
      ],
    },
  ],
};
