/** Scenario: C makes one request after another, and the server is down for a while. */
import { ms, seconds } from '../../../../sim-core/base/time.ts';
import { at, when } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../../sim-core/network/faults.ts';
import { waitsForever } from '../../protocol/claims.ts';
import { LAZY_PIRATE, rpcClient, rpcServer } from '../../protocol/index.ts';
import type { ClientOptions } from '../../protocol/index.ts';
import {
  lateReplyTaken,
  responseAfterReconnect,
  sentAfterGivingUp,
} from '../../protocol/retry-claims.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { connectAtOnce } from '../reductions.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const VARIANTS: Readonly<Record<string, Pick<ClientOptions, 'renews' | 'socket'>>> = {
  relaxed: { renews: false, socket: { relaxed: true } },
  correlated: { renews: false, socket: { relaxed: true, correlate: true } },
  'fresh-socket': { renews: true },
  'fresh-and-lingering': { renews: true, socket: { linger: -1 } },
};

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant, parameters) => build(variant, parameters, 5),
  /** The server may crash at any point and restart at any later point. C makes two requests. */
  minimalModel: (variant) => {
    const cluster = build(variant, { away: 3000 }, 2);
    return {
      ...cluster,
      script: [at(0, crash('S')), when({ kind: 'crash' }, restart('S'))],
      // Omits the liveness claims, because the server might not restart until after C's last
      // request.
      claims: cluster.claims.filter(({ kind }) => kind !== 'eventually'),
      disabled: [],
      eager: [...connectAtOnce('C', 'S'), 'client/think'],
    };
  },
};

function build(variant: string, parameters: Parameters, requests: number): Cluster {
  const config = lookUp(VARIANTS, variant);
  const [once = { low: 0, high: 0 }] = LAZY_PIRATE;
  return {
    nodes: [
      rpcClient('C', {
        servers: ['S'],
        requests,
        think: { low: 0, high: seconds(1) },
        // C does not retry. After 2.5 s it moves on to the next request. It does not check request
        // numbers either.
        patience: [once],
        compares: false,
        ...config,
      }),
      rpcServer('S', { work: { takes: [{ low: ms(200), high: ms(600) }] } }),
    ],
    network: reliableNetwork,
    script: [
      at(seconds(1), crash('S')),
      when({ kind: 'crash', node: 'S' }, restart('S'), { after: ms(parameters['away'] ?? 3000) }),
    ],
    claims: selectClaims(lesson, variant, [
      lateReplyTaken(),
      sentAfterGivingUp(),
      responseAfterReconnect(),
      waitsForever(),
    ]),
    ends: seconds(20),
  };
}
