/** Scenario: a master broadcasts as soon as it assumes that its workers are ready. */
import { ms, seconds, type Micros } from '../../../../sim-core/base/time.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { allAsk, waitsForever } from '../../protocol/claims/call-claims.ts';
import { broadcast, makeProxy, receiveById } from '../../protocol/nodes/calls.ts';
import { broadcastIsMissed } from '../../protocol/claims/process-claims.ts';
import { greeting } from '../../protocol/programs/greeting.ts';
import { inOrder, rests } from '../../protocol/programs/in-order.ts';
import { serving } from '../../protocol/programs/serving.ts';
import type { Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import type { Cluster, Scenario, MinimalModel } from '../../../../sim-core/lesson/scenario.ts';
import {
  reliableNetwork,
  selectClaims,
  minimalModel,
  lookUp,
  within,
} from '../../../shared/vocabulary.ts';
import { createCluster, MASTER, nodeNames } from '../cluster.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { connectionMessages, ONLINE } from '../reductions.ts';
import { createRedisCluster } from '../through-redis.ts';

interface VariantConfig {
  /** Time that every process sleeps after connecting. */
  readonly sleep: Micros;
  readonly greets: boolean;
}

const CONFIGS: Readonly<Record<string, VariantConfig>> = {
  sleep: { sleep: seconds(3), greets: false },
  'sleep-longer': { sleep: seconds(10), greets: false },
  handshake: { sleep: seconds(3), greets: true },
};

const WORKERS = nodeNames(2);

const news = { component_type: 'worker', tag: 'begin', payload: 'round 1' } as const;

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant) => buildCluster(variant, ms(700)),
  minimalModel: (variant) =>
    variant === 'handshake' ? buildMinimalModel(variant) : minimalModel(buildMinimalModel(variant)),
};

/**
 * Minimal model. The processes know each other. When the master starts, no worker has called
 * `receive`, so none has subscribed.
 */
function buildMinimalModel(variant: string): MinimalModel {
  const workers = WORKERS;
  const work = within(1, 1);
  return {
    nodes: createCluster({
      workers,
      master: [
        variant === 'handshake'
          ? greeting({ starts: work, workers: workers.length, tells: () => broadcast(news) })
          : inOrder({ beginning: () => broadcast(news) }),
      ],
      worker: (name) => [
        serving({
          // Stands in for the sleep: the worker is connected but not reading.
          work,
          first: { after: work, calls: () => receiveById([]) },
          answer: () => ({ tag: 'here', payload: name }),
        }),
      ],
    }),
    network: reliableNetwork,
    script: [],
    claims: claimsFor(variant, workers),
    disabled: [],
    whenIdle: ['proxy/silence'],
    keepsEager: true,
    eager: [
      ONLINE,
      'program/starts',
      'program/work',
      // The race is whether a subscription arrives before the master's hello.
      ...connectionMessages(workers, MASTER).filter((link) => !/^worker.*subscribe$/.test(link)),
    ],
  };
}

/** @param spread all processes start within this time */
function buildCluster(variant: string, spread: Micros): Cluster {
  const config = lookUp(CONFIGS, variant);
  const starts = { low: 0, high: spread };
  const master: Part = config.greets
    ? greeting({ starts, workers: WORKERS.length, tells: () => broadcast(news) })
    : inOrder({
        starting: rests(0, spread),
        joining: makeProxy,
        beginning: () => broadcast(news),
      });
  return {
    nodes: createRedisCluster({
      workers: WORKERS,
      expected: WORKERS.length,
      master: [master],
      worker: (name) => [
        serving({
          starts,
          work: within(10, 20),
          answer: () => ({ tag: 'here', payload: name }),
        }),
      ],
      options: { delay_for_slow_joiner: config.sleep },
    }),
    network: reliableNetwork,
    script: [],
    claims: claimsFor(variant, WORKERS),
    ends: config.sleep + seconds(3),
  };
}

function claimsFor(variant: string, workers: readonly string[]): readonly Claim[] {
  return selectClaims(lesson, variant, [
    broadcastIsMissed(workers, news.payload),
    waitsForever(),
    allAsk([MASTER]),
  ]);
}
