/** Lost reply scenario. A's connection breaks now and then. Variants differ in how A reacts. */
import { ratio } from '../../../../sim-core/base/random/integers.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import { storeIsLinearizable } from '../../protocol/claims/claims.ts';
import { storeClient, storeServer } from '../../protocol/index.ts';
import { retryWrite, type RetryOptions } from '../../protocol/programs/retry-write.ts';
import {
  clientKnowsInTheEnd,
  everybodyIsAnswered,
  noReplyIsNoFailure,
  refusedByOwnPut,
  retryUndoesAnother,
} from '../../protocol/claims/reply-claims.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { connectionBreaks } from '../broken-connections.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const VARIANTS: Readonly<Record<string, Pick<RetryOptions, 'write' | 'onSilence'>>> = {
  'retry-put': { write: 'put', onSilence: 'write again' },
  'token-and-get': { write: 'put', onSilence: 'look' },
  'retry-update': { write: 'update', onSilence: 'write again' },
};

export const scenario: Scenario = {
  lesson,
  question,
  build,
  /** A's connection breaks twice, at any point. A times out only when nothing else can happen. */
  minimalModel: (variant) => ({
    ...build(variant, { patience: 100 }),
    script: [1, 2].map(() => at(0, { type: 'reset', between: ['A', 'server'] })),
    disabled: [],
    whenIdle: ['store/timeout'],
    eager: ['server>B'],
  }),
};

function build(variant: string, parameters: Parameters): Cluster {
  const config = lookUp(VARIANTS, variant);
  const timeout = ms(parameters['patience'] ?? 100);
  const a = retryWrite({ ...config, alias: 'car', content: 'roadster', think: ms(20) });
  const b = retryWrite({ ...config, alias: 'car', content: 'sedan', think: ms(100) });
  const resetRate = ratio(1, parameters['breaks'] ?? 5);
  return {
    nodes: [
      storeClient('A', 'server', [a], timeout),
      storeServer('server', {}),
      storeClient('B', 'server', [b], timeout),
    ],
    network: reliableNetwork,
    script: connectionBreaks('A', { requests: resetRate, answers: resetRate }),
    claims: selectClaims(lesson, variant, [
      refusedByOwnPut(),
      clientKnowsInTheEnd(),
      retryUndoesAnother(),
      noReplyIsNoFailure(),
      everybodyIsAnswered(['A', 'B']),
      storeIsLinearizable({}),
    ]),
  };
}
