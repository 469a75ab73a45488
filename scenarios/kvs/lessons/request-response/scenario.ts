/**
 * Scenario: two clients and a clerk that crashes once. Variants differ in how it finds requests.
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import { at, when } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../../sim-core/network/faults.ts';
import { fluxClient, fluxInstance } from '../../protocol/flux/index.ts';
import { contract } from '../../protocol/claims/claims.ts';
import { kvsModules } from '../../protocol/index.ts';
import { clerk } from '../../protocol/programs/clerk.ts';
import { requester, responseKey, type RequestTrigger } from '../../protocol/programs/requests.ts';
import {
  eachRequestWritten,
  requestForgotten,
  servedTwice,
} from '../../protocol/claims/request-claims.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, minimalModel, prose } from '../../../shared/vocabulary.ts';
import { createTreeNetwork } from '../instance.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

const VARIANTS: readonly RequestTrigger[] = ['scattered', 'touch-point', 'event', 'rpc'];

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 1, change: { do: 'fault', at: 56_000, fault: crash('clerk') } },
  build,
  minimalModel: buildMinimalModel,
  whyNoModel: prose`This depends on elapsed time. A clerk that restarted before its last commit
    arrived would serve the request again.`,
};

const clients = ['A', 'B'];

function build(variant: string, { think = 0 }: Parameters): Cluster {
  const by = VARIANTS.find((style) => style === variant);
  assert(by !== undefined, `the variant ${variant} exists`);
  const requests = clients.map((client) => ({ client, response: responseKey(client) }));
  return {
    nodes: [
      fluxClient('clerk', { rank: 0, program: clerk(by, clients) }),
      ...fluxInstance({ size: 2, modules: (rank) => kvsModules(rank) }),
      ...clients.map((name) =>
        fluxClient(name, { rank: 1, program: requester({ name, by, think: ms(think) }) }),
      ),
    ],
    network: createTreeNetwork(['clerk', ...clients]),
    script: [at(ms(25), crash('clerk')), at(ms(55), restart('clerk'))],
    claims: selectClaims(lesson, variant, [
      servedTwice(requests),
      requestForgotten(requests),
      eachRequestWritten(requests),
      ...contract(),
    ]),
  };
}

/**
 * Minimal model: only A, and the clerk may crash at any point. Model checking ignores how long a
 * restart takes, so the clerk may restart before its last commit arrives and serve A again.
 */
function buildMinimalModel(variant: string): MinimalModel {
  const cluster = build(variant, {});
  return minimalModel(cluster, {
    nodes: cluster.nodes.filter(({ name }) => name !== 'B'),
    script: [at(0, crash('clerk')), when({ kind: 'crash' }, restart('clerk'))],
    budgets: { timeouts: { 'program/again': 1 } },
    but: ['served-twice'],
  });
}
