/**
 * Scenario: two processes call each other at about the same time. Variants differ in how they wait.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Part } from '../../../../sim-core/kernel/parts/part.ts';
import { allAsk, deadlock, waitsForever } from '../../protocol/claims/call-claims.ts';
import { component } from '../../protocol/index.ts';
import { asking, type WaitStrategy } from '../../protocol/programs/asking.ts';
import type { Cluster, Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp, within } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { connectionMessages } from '../reductions.ts';

const CONFIGS: Readonly<Record<string, WaitStrategy>> = {
  crossed: 'send',
  'until-quiet': 'serve until quiet',
  'serve-one': 'serve one',
};

export const scenario: Scenario = {
  lesson,
  question,
  build: (variant, { spread = 22 }) => buildCluster(variant, ms(spread)),
  // The variant that serves until idle depends on elapsed time, so it has no minimal model.
  minimalModel: (variant) =>
    variant === 'until-quiet'
      ? null
      : { ...buildCluster(variant, 0), disabled: [], eager: EAGER_MESSAGES },
  whyNoModel:
    'This claim depends on elapsed time: each process serves until it has been idle for a while.',
};

const EAGER_MESSAGES = connectionMessages(['A'], 'B');

/** @param spread each process starts within this time */
function buildCluster(variant: string, spread: number): Cluster {
  const manner = lookUp(CONFIGS, variant);
  const createParts = (other: NodeId): readonly Part[] => [
    asking({ other, manner, before: { low: ms(20), high: ms(20) + spread }, work: within(5, 10) }),
  ];
  const peer = (name: NodeId, other: NodeId) =>
    component(name, {
      component_type: name,
      group: 'peers',
      runs: createParts(other),
      expected_peers: { [other]: 1 },
      knows: { [other]: [other] },
    });
  return {
    nodes: [peer('A', 'B'), peer('B', 'A')],
    network: reliableNetwork,
    script: [],
    claims: selectClaims(lesson, variant, [deadlock(), waitsForever(), allAsk(['A', 'B'])]),
    ends: ms(1000),
  };
}
