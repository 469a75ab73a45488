/**
 * Single-writer scenario. Two clients each set a price, and a till reads both. Variants differ in
 * which client writes which entry.
 */
import { ratio } from '../../../../sim-core/base/random/integers.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import type { Fault } from '../../../../sim-core/network/faults.ts';
import { storeIsLinearizable } from '../../protocol/claims/claims.ts';
import { storeClient, storeServer } from '../../protocol/index.ts';
import { amend } from '../../protocol/programs/amend.ts';
import { scriptedCalls } from '../../protocol/programs/scripted-calls.ts';
import { retryWrite } from '../../protocol/programs/retry-write.ts';
import { everyChangeArrives } from '../../protocol/claims/purpose-claims.ts';
import { everybodyIsAnswered } from '../../protocol/claims/reply-claims.ts';
import { lostSilently, updateLost } from '../../protocol/claims/update-claims.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { connectionBreaks } from '../broken-connections.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig {
  /** One list that all clients write, or one entry per price. */
  readonly entries: 'list' | 'each its own';
  readonly losesReplies?: true;
  /** Restrictions that keep the minimal model's state space small. */
  readonly orders: Pick<MinimalModel, 'disabled' | 'whenIdle' | 'eager'>;
}

const TILL_TIMERS = ['program/pause'];

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  everybody: {
    entries: 'list',
    orders: { disabled: ['store/timeout'], whenIdle: TILL_TIMERS },
  },
  'one-producer': {
    entries: 'each its own',
    orders: { disabled: ['store/timeout'], eager: ['server>A', 'server>B', 'server>till'] },
  },
  'answers-lost': {
    entries: 'each its own',
    losesReplies: true,
    orders: {
      disabled: [],
      whenIdle: ['store/timeout', ...TILL_TIMERS],
      eager: ['server>B', 'server>till'],
    },
  },
};

const LIST = { prices: 'tea 2, milk 1' };
const SEPARATE_ENTRIES = { tea: 'tea 2', milk: 'milk 1' };

export const scenario: Scenario = {
  lesson,
  question,
  build,
  /** In the lossy variant, A's connection breaks twice, at any point. */
  minimalModel: (variant) => ({
    ...build(variant, {}),
    script: lookUp(VARIANTS, variant).losesReplies ? [1, 2].map(() => at(0, BREAK)) : [],
    ...lookUp(VARIANTS, variant).orders,
  }),
};

const BREAK: Fault = { type: 'reset', between: ['A', 'server'] };

function build(variant: string, parameters: Parameters): Cluster {
  const config = lookUp(VARIANTS, variant);
  const think = ms(parameters['think'] ?? 0);
  const start = ms(60);
  const setPrice = (alias: keyof typeof SEPARATE_ENTRIES, to: string): Part =>
    config.entries === 'list'
      ? amend({ alias: 'prices', from: SEPARATE_ENTRIES[alias], to, start, think })
      : retryWrite({ alias, content: to, write: 'update', onSilence: 'write again', think: start });
  const contents = config.entries === 'list' ? LIST : SEPARATE_ENTRIES;
  // The till reads after both lists are written, which takes 110 ms plus the time for a change.
  const changed = config.entries === 'list' ? think + ms(110) : 0;
  const later = { low: Math.max(ms(130), changed), high: Math.max(ms(130), changed) };
  const reads = Object.keys(contents).map((alias, n) => ({
    after: n === 0 ? later : { low: 0, high: 0 },
    request: { type: 'get', alias } as const,
  }));
  const resetRates = { answers: ratio(1, 3) };
  return {
    nodes: [
      storeClient('A', 'server', [setPrice('tea', 'tea 3')], ms(50)),
      storeServer('server', contents),
      storeClient('B', 'server', [setPrice('milk', 'milk 2')], ms(50)),
      storeClient('till', 'server', [scriptedCalls(reads)]),
    ],
    network: reliableNetwork,
    script: config.losesReplies
      ? ['A', 'B'].flatMap((who) => connectionBreaks(who, resetRates))
      : [],
    claims: selectClaims(lesson, variant, [
      lostSilently(),
      updateLost(),
      everyChangeArrives('till', ['tea 3', 'milk 2']),
      everybodyIsAnswered(['A', 'B']),
      storeIsLinearizable(contents),
    ]),
  };
}
