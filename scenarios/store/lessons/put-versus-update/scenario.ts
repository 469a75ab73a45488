/** Put versus update scenario. Two clients write one entry. Variants differ in the calls used. */
import { ms } from '../../../../sim-core/base/time.ts';
import {
  bothClientsReadBack,
  conflictRefused,
  oneSuccessfulPutPerAlias,
  overwritesOnlyWhatItSaw,
  silentConflict,
  storeIsLinearizable,
  callsAreExactlyOnce,
  sessionGuaranteesHold,
} from '../../protocol/claims/claims.ts';
import { storeServer, writingClient, type Write } from '../../protocol/index.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, drop, lookUp } from '../../../shared/vocabulary.ts';
import { excuseInterruptions } from '../interruptions.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig {
  readonly a: Write;
  readonly b: Write;
  readonly contents: Readonly<Record<string, string>>;
}

const put: Write = { type: 'put' };
const update: Write = { type: 'update' };
const takeIfFree: Write = { type: 'compare_and_swap', comparand: 'free' };
const readFirst: Write = { type: 'get, then compare_and_swap' };
const free = { car: 'free' };

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  'both-update': { a: update, b: update, contents: {} },
  'a-put-b-update': { a: put, b: update, contents: {} },
  'a-update-b-put': { a: update, b: put, contents: {} },
  'both-put': { a: put, b: put, contents: {} },
  'compare-and-swap': { a: takeIfFree, b: takeIfFree, contents: free },
  'get-then-compare-and-swap': { a: readFirst, b: readFirst, contents: free },
};

export const scenario = {
  lesson,
  question,
  solution: { seed: 1, change: drop('B', 'server', 'put') },
  build,
  minimalModel: (variant) => ({
    ...build(variant, { think: 0, pause: 0 }),
    disabled: ['store/timeout'],
  }),
} satisfies Scenario;

function build(variant: string, parameters: Parameters): Cluster {
  const config = lookUp(VARIANTS, variant);
  const timing = { think: ms(parameters['think'] ?? 0), pause: ms(parameters['pause'] ?? 0) };
  return {
    nodes: [
      writingClient('A', 'server', {
        ...timing,
        alias: 'car',
        content: 'roadster',
        write: config.a,
      }),
      storeServer('server', config.contents),
      writingClient('B', 'server', { ...timing, alias: 'car', content: 'sedan', write: config.b }),
    ],
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      silentConflict(),
      storeIsLinearizable(config.contents),
      sessionGuaranteesHold(),
      callsAreExactlyOnce(),
      oneSuccessfulPutPerAlias(),
      excuseInterruptions(conflictRefused(), ['put', 'compare_and_swap']),
      overwritesOnlyWhatItSaw(),
      excuseInterruptions(bothClientsReadBack(['A', 'B'])),
    ]),
  };
}
