/**
 * Multi-entry scenario. A changes several entries with one call while B alternately reads the first
 * and the last of them. Variants differ in the call.
 */
import { ms } from '../../../sim-core/base/time.ts';
import { at, type ScriptedFault } from '../../../sim-core/kernel/script.ts';
import { crash, restart } from '../../../sim-core/network/faults.ts';
import {
  everyoneIsAnswered,
  halfDone,
  okAndNotDone,
} from '../../../sim-core/protocols/store/hive-claims.ts';
import { hiveClient, hiveNode } from '../../../sim-core/protocols/store/index.ts';
import { errands, type Errand } from '../../../sim-core/protocols/store/programs/errands.ts';
import type { Built, Parameters, Scenario, Smallest } from '../../../sim-core/run/scenario.ts';
import { calmConnections, claimsOf, inStates, lookUp } from '../../vocabulary.ts';
import { CHECKS, NO_SUSPICION, RESTS_ONCE, within } from '../hive.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface Way {
  readonly call: Errand['request'];
  readonly contents: Readonly<Record<string, string>>;
  readonly reads: readonly string[];
  readonly script: readonly ScriptedFault[];
}

/** N1 owns `car` (id 63,993), and N3 owns `bike` (id 36,202). */
const ids = { N1: 10_000, N2: 30_000, N3: 50_000 };
const fleet = { car: 'red', bus: 'red', boat: 'red', bike: 'red' };
const ends = ['car', 'bike'];

const WAYS: Readonly<Record<string, Way>> = {
  'remove-all': {
    call: { type: 'remove_all' },
    contents: fleet,
    reads: ends,
    // N3 restarts while the entries are being removed.
    script: [at(ms(40), crash('N3')), at(ms(80), restart('N3'))],
  },
  batch: {
    call: {
      type: 'run_batch',
      operations: Object.keys(fleet).map((alias) => ({ type: 'update', alias, content: 'blue' })),
    },
    contents: fleet,
    reads: ends,
    script: [],
  },
  'one-entry': {
    call: { type: 'compare_and_swap', alias: 'fleet', comparand: 'all red', content: 'all blue' },
    contents: { fleet: 'all red' },
    reads: ['fleet'],
    script: [],
  },
};

export const scenario: Scenario = { lesson, question, build, smallest };

function build(variant: string, parameters: Parameters): Built {
  const way = lookUp(WAYS, variant);
  const { call, contents, reads, script } = way;
  const hive = { founders: ['N1', 'N2', 'N3'], ids, contents, stabilization: CHECKS };
  const client = { nodes: ['N1', 'N2'], timeout: ms(100), attempts: 20, backoff: within(5, 10) };
  const think = within(0, parameters['think'] ?? 100);
  const looks = [0, 1, 2, 3].map((n): Errand => {
    const alias = reads[n % reads.length] ?? '';
    return { after: n === 0 ? think : within(0, 5), request: { type: 'get', alias } };
  });
  return {
    nodes: [
      hiveClient('A', errands([{ after: think, request: call }]), client),
      ...hive.founders.map((name) => hiveNode(name, hive)),
      hiveClient('B', errands(looks), client),
    ],
    network: calmConnections,
    script,
    claims: claimsOf(lesson, variant, [
      halfDone(contents),
      okAndNotDone(contents, call.type),
      everyoneIsAnswered({ A: 1 }),
    ]),
    ends: ms(600),
  };
}

/** B reads twice. Neighbour checks are off, so `remove-all` with its crash has no minimal model. */
function smallest(variant: string): Smallest | null {
  if (variant === 'remove-all') return null;
  const budgets = { timeouts: { ...RESTS_ONCE.timeouts, 'B/program/pause': 2 } };
  return inStates(build(variant, {}), { disabled: NO_SUSPICION, budgets });
}
