/**
 * Scenario: many clients call a slow server at once, and retry. The variants differ in their
 * timeouts.
 */
import { ms, seconds } from '../../../../sim-core/base/time.ts';
import { clientGivesUp, someAreAnswered, waitsForever } from '../../protocol/claims.ts';
import {
  BACKOFF,
  LAZY_PIRATE,
  rpcClient,
  rpcServer,
  DOUBLING_BACKOFF,
} from '../../protocol/index.ts';
import type { ClientOptions } from '../../protocol/index.ts';
import { longestCall, timesWorked } from '../../protocol/measures.ts';
import { doneTooLate, executedIfAcknowledged } from '../../protocol/retry-claims.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import {
  reliableNetwork,
  selectClaims,
  minimalModel,
  lookUp,
  prose,
} from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const VARIANTS: Readonly<Record<string, Pick<ClientOptions, 'patience' | 'saysUntil'>>> = {
  fixed: { patience: LAZY_PIRATE },
  backoff: { patience: DOUBLING_BACKOFF },
  jitter: { patience: BACKOFF },
  deadline: { patience: LAZY_PIRATE, saysUntil: true },
};

export const scenario: Scenario = {
  lesson,
  question,
  build,
  minimalModel: buildMinimalModel,
  whyNoModel: prose`The claim depends on elapsed time: the clients’ timeouts, compared with the
    time that the server needs for all of them.`,
};

function build(variant: string, parameters: Parameters): Cluster {
  const config = lookUp(VARIANTS, variant);
  const clients = Array.from({ length: parameters['clients'] ?? 6 }, (_, n) => `C${n + 1}`);
  return {
    nodes: [
      rpcServer('S', { work: { takes: [{ low: ms(910), high: ms(950) }] } }),
      ...clients.map((name) =>
        rpcClient(name, { servers: ['S'], think: { low: 0, high: ms(50) }, ...config }),
      ),
    ],
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [
      clientGivesUp(),
      doneTooLate(),
      executedIfAcknowledged(),
      waitsForever(),
      someAreAnswered(),
    ]),
    measures: [timesWorked(), longestCall()],
    ends: seconds(60),
  };
}

/**
 * Minimal model: one client, which may time out at any point. The claims about giving up depend on
 * elapsed time, so they are omitted.
 */
function buildMinimalModel(variant: string): MinimalModel {
  return minimalModel(build(variant, { clients: 1 }), {
    but: ['client-gives-up', 'done-too-late'],
  });
}
