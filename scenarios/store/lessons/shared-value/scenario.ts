/** Shared value scenario: *both update* with prices. The variants differ only in their claims. */
import { ms } from '../../../../sim-core/base/time.ts';
import {
  bothClientsReadBack,
  readsTheNewest,
  silentConflict,
  storeIsLinearizable,
  callsAreExactlyOnce,
  sessionGuaranteesHold,
} from '../../protocol/claims/claims.ts';
import { storeServer, writingClient, type Write } from '../../protocol/index.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims } from '../../../shared/vocabulary.ts';
import { excuseInterruptions } from '../interruptions.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: (variant) => ({
    ...build(variant, { think: 0, pause: 0 }),
    disabled: ['store/timeout'],
  }),
};

function build(variant: string, parameters: Parameters): Cluster {
  const timing = { think: ms(parameters['think'] ?? 0), pause: ms(parameters['pause'] ?? 0) };
  const write: Write = { type: 'update' };
  return {
    nodes: [
      writingClient('A', 'server', { ...timing, alias: 'stock3', content: '503.5', write }),
      storeServer('server', {}),
      writingClient('B', 'server', { ...timing, alias: 'stock3', content: '504.5', write }),
    ],
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      silentConflict(),
      readsTheNewest(),
      storeIsLinearizable({}),
      sessionGuaranteesHold(),
      callsAreExactlyOnce(),
      excuseInterruptions(bothClientsReadBack(['A', 'B'])),
    ]),
  };
}
