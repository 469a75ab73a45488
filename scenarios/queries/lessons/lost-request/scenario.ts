/** Scenario in which a client requests the cached result of Q while FlowMachine restarts. */
import { ms, seconds } from '../../../../sim-core/base/time.ts';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../../sim-core/network/faults.ts';
import { aResultIsThere, paidTwice, waitsForEver } from '../../protocol/claims/claims.ts';
import { clientHasTheResult } from '../../protocol/claims/http-claims.ts';
import { flowApi, flowBroker, query } from '../../protocol/index.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, lookUp, prose, within } from '../../../shared/vocabulary.ts';
import { flowKit, forSeconds, LAN, step } from '../flowkit.ts';
import { API, client } from '../http.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig {
  /** Time of FlowMachine's crash, in milliseconds. The client sends its request at 2000. */
  readonly down: number;
  readonly asksAgain: 'no' | 'FlowAPI' | 'a broker';
}

const CONFIGS: Readonly<Record<string, VariantConfig>> = {
  'before-taking-it': { down: 1900, asksAgain: 'no' },
  'after-taking-it': { down: 2020, asksAgain: 'no' },
  'time-out': { down: 2020, asksAgain: 'FlowAPI' },
  broker: { down: 2020, asksAgain: 'a broker' },
};

const BROKER = 'Broker';
const TIMEOUT = forSeconds(2);

export const scenario: Scenario = {
  lesson,
  question,
  build,
  whyNoModel: prose`This claim depends on the fault script: once the result exists, FlowMachine
    crashes just before or just after it receives the request.`,
};

function build(variant: string): Cluster {
  const config = lookUp(CONFIGS, variant);
  const { down, asksAgain } = config;
  const hasBroker = asksAgain === 'a broker';
  const timeout = asksAgain === 'FlowAPI' ? { patience: TIMEOUT } : {};
  const machine = {
    queries: { Q: query(within(300, 500)) },
    users: { analyst: [step('store', 'Q', 0, 100)] },
    serves: true,
  };
  return {
    nodes: [
      client('C', within(2000, 2010)),
      flowApi(API, { flowmachines: [hasBroker ? BROKER : 'A'], ...timeout }),
      ...(hasBroker ? [flowBroker(BROKER, 'A', TIMEOUT)] : []),
      ...flowKit({ A: machine }),
    ],
    network: LAN,
    script: [at(ms(down), crash('A')), at(ms(down + 1000), restart('A'))],
    claims: selectClaims(lesson, variant, [
      waitsForEver(['run', 'get']),
      paidTwice(),
      clientHasTheResult(),
      aResultIsThere(),
    ]),
    ends: seconds(20),
  };
}
