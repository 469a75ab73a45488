/**
 * Scenario: an operator at a leaf notifies a module on each rank. Variants differ in the mechanism.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import { fluxClient, fluxInstance, rankName } from '../../protocol/flux/index.ts';
import { contract } from '../../protocol/claims/claims.ts';
import { agentModule, kvsModules, operator } from '../../protocol/index.ts';
import {
  everybodyKnows,
  itIsAnnounced,
  messages,
  notifiedWithoutValue,
  propagationTime,
} from '../../protocol/claims/maintenance-claims.ts';
import type { Announcement } from '../../protocol/index.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, minimalModel, lookUp } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';
import { createTreeNetwork } from '../instance.ts';

const VARIANTS: Readonly<Record<string, Announcement>> = { watches: 'key', event: 'event' };

export const scenario: Scenario = { lesson, question, build, minimalModel: buildMinimalModel };

function build(variant: string, parameters: Parameters): Cluster {
  const by = lookUp(VARIANTS, variant);
  const size = parameters['brokers'] ?? 3;
  const contents = { maintenance: 'none' };
  return {
    nodes: [
      ...fluxInstance({
        size,
        hasIdleBrokers: true,
        modules: (rank) => [...kvsModules(rank, { contents }), agentModule(by)],
      }),
      fluxClient('operator', { rank: size - 1, program: operator(by, ms(5)) }),
    ],
    network: createTreeNetwork(['operator']),
    script: [],
    claims: selectClaims(lesson, variant, [
      notifiedWithoutValue(),
      everybodyKnows(Array.from({ length: size }, (_, rank) => rankName(rank))),
      itIsAnnounced(),
      ...contract(),
    ]),
    measures: [messages(), propagationTime(size)],
  };
}

/** Minimal model for the KVS contract. The event variant does not use the KVS. */
function buildMinimalModel(variant: string): MinimalModel | null {
  return variant === 'event' ? null : minimalModel(build(variant, {}));
}
