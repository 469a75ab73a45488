/**
 * Multi-entry scenario. A changes several entries with one call while B alternately reads the first
 * and the last of them. Variants differ in the call.
 */
import { ms } from '../../../../sim-core/base/time.ts';
import { at, type ScriptedFault } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../../sim-core/network/faults.ts';
import { everyoneIsAnswered, halfDone, okAndNotDone } from '../../protocol/claims/hive-claims.ts';
import { hiveClient, hiveNode } from '../../protocol/index.ts';
import { scriptedCalls, type ScriptedCall } from '../../protocol/programs/scripted-calls.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, minimalModel, lookUp } from '../../../shared/vocabulary.ts';
import { CHECK_INTERVAL, NO_SUSPICION, ONE_BACKOFF, within } from '../hive.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface VariantConfig {
  readonly call: ScriptedCall['request'];
  readonly contents: Readonly<Record<string, string>>;
  readonly reads: readonly string[];
  readonly script: readonly ScriptedFault[];
}

/** N1 owns `car` (id 63,993), and N3 owns `bike` (id 36,202). */
const ids = { N1: 10_000, N2: 30_000, N3: 50_000 };
const fleet = { car: 'red', bus: 'red', boat: 'red', bike: 'red' };
const firstAndLast = ['car', 'bike'];

const VARIANTS: Readonly<Record<string, VariantConfig>> = {
  'remove-all': {
    call: { type: 'remove_all' },
    contents: fleet,
    reads: firstAndLast,
    // N3 restarts while the entries are being removed.
    script: [at(ms(40), crash('N3')), at(ms(80), restart('N3'))],
  },
  batch: {
    call: {
      type: 'run_batch',
      operations: Object.keys(fleet).map((alias) => ({ type: 'update', alias, content: 'blue' })),
    },
    contents: fleet,
    reads: firstAndLast,
    script: [],
  },
  'one-entry': {
    call: { type: 'compare_and_swap', alias: 'fleet', comparand: 'all red', content: 'all blue' },
    contents: { fleet: 'all red' },
    reads: ['fleet'],
    script: [],
  },
};

export const scenario: Scenario = { lesson, question, build, minimalModel: buildMinimalModel };

function build(variant: string, parameters: Parameters): Cluster {
  const config = lookUp(VARIANTS, variant);
  const { call, contents, reads, script } = config;
  const hive = { founders: ['N1', 'N2', 'N3'], ids, contents, stabilization: CHECK_INTERVAL };
  const client = { nodes: ['N1', 'N2'], timeout: ms(100), attempts: 20, backoff: within(5, 10) };
  const think = within(0, parameters['think'] ?? 100);
  const gets = [0, 1, 2, 3].map((n): ScriptedCall => {
    const alias = reads[n % reads.length] ?? '';
    return { after: n === 0 ? think : within(0, 5), request: { type: 'get', alias } };
  });
  return {
    nodes: [
      hiveClient('A', scriptedCalls([{ after: think, request: call }]), client),
      ...hive.founders.map((name) => hiveNode(name, hive)),
      hiveClient('B', scriptedCalls(gets), client),
    ],
    network: reliableNetwork,
    script,
    claims: selectClaims(lesson, variant, [
      halfDone(contents, call.type),
      okAndNotDone(contents, call.type),
      everyoneIsAnswered({ A: 1 }),
    ]),
    ends: ms(600),
  };
}

/** B reads twice. Neighbour checks are off, so `remove-all` with its crash has no minimal model. */
function buildMinimalModel(variant: string): MinimalModel | null {
  if (variant === 'remove-all') return null;
  const budgets = { timeouts: { ...ONE_BACKOFF.timeouts, 'B/program/pause': 2 } };
  return minimalModel(build(variant, {}), { disabled: NO_SUSPICION, budgets });
}
