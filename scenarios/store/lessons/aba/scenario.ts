/** ABA scenario. A reads a car and buys it later. Meanwhile B takes it and C adds another. */
import { ms } from '../../../../sim-core/base/time.ts';
import { conflictRefused, storeIsLinearizable } from '../../protocol/claims/claims.ts';
import { storeClient, storeServer } from '../../protocol/index.ts';
import { scriptedCalls } from '../../protocol/programs/scripted-calls.ts';
import { lookAndTake } from '../../protocol/programs/look-and-take.ts';
import { everybodyIsAnswered } from '../../protocol/claims/reply-claims.ts';
import { fooled } from '../../protocol/claims/check-then-act-claims.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

/** The entry's value initially, after B's swap and after C's swap. */
const CARS: Readonly<Record<string, readonly [string, string, string]>> = {
  'value-only': ['roadster', 'sedan', 'roadster'],
  versioned: ['roadster 1', 'sedan 2', 'roadster 3'],
};

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: (variant) => ({
    ...build(variant, { think: 0 }),
    disabled: ['store/timeout'],
    eager: ['server>A', 'server>B', 'server>C'],
  }),
};

function build(variant: string, parameters: Parameters): Cluster {
  const cars = lookUp(CARS, variant);
  const [first, second, third] = cars;
  const contents = { car: first };
  const buy = {
    alias: 'car',
    wanted: first,
    content: 'sold to A',
    how: 'compare_and_swap',
  } as const;
  const think = ms(parameters['think'] ?? 0);
  const swap = (comparand: string, content: string) => {
    const request = { type: 'compare_and_swap', alias: 'car', content, comparand } as const;
    return scriptedCalls([{ after: { low: 0, high: ms(60) }, request }]);
  };
  return {
    nodes: [
      storeClient('A', 'server', [lookAndTake(buy, { start: ms(20), think })]),
      storeServer('server', contents),
      storeClient('B', 'server', [swap(first, second)]),
      storeClient('C', 'server', [swap(second, third)]),
    ],
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      fooled(),
      conflictRefused(),
      everybodyIsAnswered(['A', 'B', 'C']),
      storeIsLinearizable(contents),
    ]),
  };
}
