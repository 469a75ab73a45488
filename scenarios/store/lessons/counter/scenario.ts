/** Counter scenario. Two clients increment a counter from 10. Variants differ in how they write. */
import { ms } from '../../../../sim-core/base/time.ts';
import {
  callsAreExactlyOnce,
  conflictRefused,
  sessionGuaranteesHold,
  storeIsLinearizable,
} from '../../protocol/claims/claims.ts';
import { countingClient, storeServer, type Increment } from '../../protocol/index.ts';
import {
  attempts,
  casLoopEnds,
  everybodyCounts,
  everyLossIsNoticed,
  lostSilently,
  updateLost,
} from '../../protocol/claims/update-claims.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { excuseInterruptions } from '../interruptions.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const VARIANTS: Readonly<Record<string, Increment>> = {
  'get-and-update': 'update',
  'get-update': 'get_update',
  'compare-and-swap': 'compare_and_swap',
};

const contents = { counter: '10' };
const clients = ['A', 'B'];

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: (variant) => ({ ...build(variant, { think: 0 }), disabled: ['store/timeout'] }),
};

function build(variant: string, parameters: Parameters): Cluster {
  const how = lookUp(VARIANTS, variant);
  const client = { think: ms(parameters['think'] ?? 0), alias: 'counter', how };
  return {
    nodes: [
      countingClient('A', 'server', client),
      storeServer('server', contents),
      countingClient('B', 'server', client),
    ],
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      updateLost(),
      lostSilently(),
      everyLossIsNoticed(),
      conflictRefused(),
      excuseInterruptions(casLoopEnds(clients)),
      excuseInterruptions(everybodyCounts(clients)),
      storeIsLinearizable(contents),
      sessionGuaranteesHold(),
      callsAreExactlyOnce(),
    ]),
    measures: [attempts()],
  };
}
