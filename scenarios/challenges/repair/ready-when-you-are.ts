/** Repair challenge. A "reload" message (the trigger) overtakes the data that it announces. */
import type { Settings } from '../../../sim-core/spec/spec.ts';
import { gradeRule, type Trial, type Feedback } from '../../../sim-core/teaching/grade-rule.ts';
import { createSwitchChallenge } from '../../../sim-core/teaching/grade.ts';
import { FAMILY } from '../../kvs/family.ts';
import { scenario as outOfBandTrigger } from '../../kvs/lessons/out-of-band-trigger/scenario.ts';
import { prose } from '../../shared/vocabulary.ts';
import { READY_WHEN_YOU_ARE as card } from './cards.ts';

export const challenge = createSwitchChallenge(card, ({ does = '' }) =>
  gradeRule(card, { answer: does, steps: 1 }, trial(does), feedback),
);

/** The `slower` option changes a parameter. Every other option is a variant of the lesson. */
const SLOWER: { readonly variant: string; readonly parameters: Settings } = {
  variant: 'trigger-only',
  parameters: { trigger: 200 },
};

export function trial(does: string): Trial {
  const scenario = { ...outOfBandTrigger, family: FAMILY };
  const config = does === 'slower' ? SLOWER : { variant: does };
  return { scenario, ...config, hasOrders: true };
}

const feedback: Feedback<string> = {
  known: [
    {
      like: (does) => does === 'slower',
      hint: 'How slow can the data be? Send something that B can wait for.',
    },
    {
      like: (does) => does === 'commit-version',
      hint: 'Compare the version that B waits for with the version that contains the new value.',
    },
  ],
  hint:
    'The trigger and the data take different routes. How could B know that the data has ' +
    'arrived?',
  idea: prose`Waiting for a version works only with the right version. A’s rank (its local broker)
    replies to the commit with the old version and adopts the new one afterwards. This is our
    reading of the source code, and we have not tested it on a real Flux.`,
};
