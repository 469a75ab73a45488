/** A trigger that overtakes the data: what has to be sent with it? */
import type { Settings } from '../../../sim-core/run/spec.ts';
import { gradeRule, type Trial, type Words } from '../../../sim-core/teaching/grade-rule.ts';
import { bySwitches } from '../../../sim-core/teaching/grade.ts';
import { FAMILY } from '../../kvs/family.ts';
import { scenario as outOfBandTrigger } from '../../kvs/out-of-band-trigger/scenario.ts';
import { prose } from '../../vocabulary.ts';
import { READY_WHEN_YOU_ARE as card } from './cards.ts';

export const challenge = bySwitches(card, ({ does = '' }) =>
  gradeRule(card, { answer: does, steps: 1 }, trial(does), words),
);

/** Most options are variants of the lesson. */
const SLOWER: { readonly variant: string; readonly parameters: Settings } = {
  variant: 'trigger-only',
  parameters: { trigger: 200 },
};

export function trial(does: string): Trial {
  const scenario = { ...outOfBandTrigger, family: FAMILY };
  const way = does === 'slower' ? SLOWER : { variant: does };
  return { scenario, ...way, hasOrders: true };
}

const words: Words<string> = {
  known: [
    {
      like: (does) => does === 'slower',
      hint: 'How slow may the other way be? Send something that B can wait for.',
    },
    {
      like: (does) => does === 'commit-version',
      hint: 'Compare the version that B waits for with the one that has the new value.',
    },
  ],
  hint: 'The word and the data go two ways. How could B know that the data have arrived?',
  idea: prose`The right cure with the wrong number is no cure. A’s rank answers the commit with the
    version that it still has, and takes the new one afterwards: so we read the source, and have not
    tried it on a real Flux.`,
};
