/**
 * Scenario: C calls a server that crashes once, and D calls it after the restart. The variants
 * differ in how C waits.
 */
import { ms, seconds } from '../../../../sim-core/base/time.ts';
import { at, when } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../../sim-core/network/faults.ts';
import {
  anotherIsServed,
  answeredOrGivenUp,
  threeSendsAtMost,
  waitsForever,
} from '../../protocol/claims.ts';
import {
  BACKOFF,
  LAZY_PIRATE,
  rpcClient,
  rpcServer,
  type ClientOptions,
} from '../../protocol/index.ts';
import type { Cluster, Parameters, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { connectAtOnce } from '../reductions.ts';

const VARIANTS: Readonly<Record<string, Pick<ClientOptions, 'patience' | 'speaks'>>> = {
  'no-time-out': { patience: [] },
  'missing-frame': { patience: [], speaks: 'DEALER' },
  'lazy-pirate': { patience: LAZY_PIRATE },
  backoff: { patience: BACKOFF },
};

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant, parameters) => build(variant, parameters),
  /** The server may crash at any point, and restart at any later point. */
  minimalModel: (variant) => {
    const crashAndRestart = [at(0, crash('S')), when({ kind: 'crash' }, restart('S'))];
    return {
      ...build(variant, { away: 300 }, LAZY_PIRATE),
      script: variant === 'missing-frame' ? [] : crashAndRestart,
      disabled: [],
      whenIdle: ['client/patience'],
      eager: [...connectAtOnce('C', 'S'), ...connectAtOnce('D', 'S'), 'D>S', 'S>D'],
    };
  },
};

/** @param timeouts D's timeouts. If omitted, D waits indefinitely. */
function build(
  variant: string,
  parameters: Parameters,
  timeouts: ClientOptions['patience'] = [],
): Cluster {
  const config = lookUp(VARIANTS, variant);
  const downtime = ms(parameters['away'] ?? 300);
  const servers = ['S'];
  return {
    nodes: [
      rpcClient('C', { servers, think: { low: 0, high: ms(200) }, ...config }),
      rpcServer('S', { work: { takes: [{ low: ms(50), high: ms(100) }] } }),
      rpcClient('D', { servers, think: { low: ms(350), high: ms(450) }, patience: timeouts }),
    ],
    network: reliableNetwork,
    script:
      variant === 'missing-frame'
        ? []
        : [
            at(ms(120), crash('S')),
            when({ kind: 'crash', node: 'S' }, restart('S'), { after: downtime }),
          ],
    claims: selectClaims(lesson, variant, [
      waitsForever(),
      // The longer of the two retry schedules: 2.5, 5 and 10 s, plus up to 25% jitter.
      answeredOrGivenUp(seconds(22)),
      anotherIsServed('D'),
      threeSendsAtMost(),
    ]),
    ends: seconds(25),
  };
}
