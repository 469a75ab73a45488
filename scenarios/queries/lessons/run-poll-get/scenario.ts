/**
 * Scenario with one query over HTTP, from `run` to `get`, and one or two processes behind FlowAPI.
 */
import { seconds } from '../../../../sim-core/base/time.ts';
import { isAccepted, paidTwice } from '../../protocol/claims/claims.ts';
import {
  clientHasTheResult,
  unknownToTheOtherBackend,
  twoJobs,
} from '../../protocol/claims/http-claims.ts';
import { flowApi, query } from '../../protocol/index.ts';
import type { Cluster, Scenario, MinimalModel } from '../../../../sim-core/lesson/scenario.ts';
import { selectClaims, minimalModel, lookUp, within } from '../../../shared/vocabulary.ts';
import { flowKit, forSeconds, POLL_ONCE, LAN } from '../flowkit.ts';
import { API, client } from '../http.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig {
  readonly clients: readonly string[];
  readonly machines: readonly string[];
  readonly isKeptInProcess: boolean;
}

const CONFIGS: Readonly<Record<string, VariantConfig>> = {
  'one-backend': { clients: ['C'], machines: ['A'], isKeptInProcess: false },
  'equal-requests': { clients: ['C', 'D'], machines: ['A'], isKeptInProcess: false },
  'in-the-process': { clients: ['C'], machines: ['A', 'B'], isKeptInProcess: true },
  'in-redis': { clients: ['C'], machines: ['A', 'B'], isKeptInProcess: false },
};

export const scenario: Scenario = { lesson, question, build, minimalModel: buildMinimalModel };

function build(variant: string): Cluster {
  const config = lookUp(CONFIGS, variant);
  const { clients, machines, isKeptInProcess } = config;
  const machine = {
    queries: { Q: query(forSeconds(2, 3)) },
    users: {},
    serves: true,
    isKeptInProcess,
  };
  return {
    nodes: [
      ...clients.map((name) => client(name, within(0, 50))),
      flowApi(API, { flowmachines: machines }),
      ...flowKit(Object.fromEntries(machines.map((name) => [name, machine]))),
    ],
    network: LAN,
    script: [],
    claims: selectClaims(lesson, variant, [
      unknownToTheOtherBackend(),
      twoJobs(),
      paidTwice(),
      isAccepted('run'),
      clientHasTheResult(),
    ]),
    ends: seconds(12),
  };
}

/**
 * The full scenario, except that a client polls at most three times. With two clients, each polls
 * once.
 */
function buildMinimalModel(variant: string): MinimalModel {
  const polls = variant === 'equal-requests' ? 0 : 2;
  return minimalModel(build(variant), {
    budgets: { timeouts: { ...POLL_ONCE, 'program/poll': polls } },
  });
}
