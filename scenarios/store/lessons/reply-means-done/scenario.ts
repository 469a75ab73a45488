/**
 * Durability scenario. Two clients each put an entry, the power fails briefly, and they read back.
 */
import { ms, type Micros } from '../../../../sim-core/base/time.ts';
import type { NodeSpec } from '../../../../sim-core/kernel/parts/part.ts';
import { at, when } from '../../../../sim-core/kernel/schedule/script.ts';
import { crash, restart } from '../../../../sim-core/network/faults.ts';
import { sessionGuaranteesHold, storeIsLinearizable } from '../../protocol/claims/claims.ts';
import {
  acknowledgedWriteLost,
  answeredInTheEnd,
  refusedWriteNeverAppears,
} from '../../protocol/claims/durability-claims.ts';
import { storeServer, writingClient, type StorageOptions } from '../../protocol/index.ts';
import type {
  Cluster,
  Parameters,
  Scenario,
  MinimalModel,
} from '../../../../sim-core/lesson/scenario.ts';
import { reliableNetwork, selectClaims, lookUp } from '../../../shared/vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface DaemonConfig {
  readonly care: StorageOptions;
  /** Kind of failure: the whole machine, only the daemon's process, or none. */
  readonly fails: 'power' | 'process' | 'nothing';
  /** Number of crashes in the minimal model: the most for which model checking still finishes. */
  readonly times: number;
}

/** `car` with its roadster needs 11 bytes, and `bike` with its tandem needs 10. */
const ROOM_FOR_EITHER = 15;
const ROOM_FOR_BIKE = 10;

const DAEMONS: Readonly<Record<string, DaemonConfig>> = {
  'write-cache': { care: { disk: 'write cache' }, fails: 'power', times: 2 },
  'process-dies': { care: { disk: 'write cache' }, fails: 'process', times: 3 },
  sync: { care: { disk: 'sync' }, fails: 'power', times: 3 },
  'no-memory': { care: { disk: 'sync', room: ROOM_FOR_BIKE }, fails: 'power', times: 3 },
  evicted: { care: { disk: 'sync', room: ROOM_FOR_EITHER }, fails: 'power', times: 3 },
  transient: { care: { disk: 'transient', room: ROOM_FOR_EITHER }, fails: 'nothing', times: 0 },
};

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 4, change: { do: 'fault', at: 20_000, fault: crash('server') } },
  build,
  minimalModel: buildMinimalModel,
};

function build(variant: string, parameters: Parameters): Cluster {
  const { care, fails } = getDaemon(variant);
  const think = ms(parameters['think'] ?? 0);
  const sync = ms(parameters['sync'] ?? 0);
  return {
    nodes: [
      puttingClient('A', think, { alias: 'car', content: 'roadster' }),
      storeServer('server', {}, care),
      puttingClient('B', think, { alias: 'bike', content: 'tandem' }),
    ],
    network: reliableNetwork,
    script: fails === 'nothing' ? [] : [at(ms(30), crash('server')), at(ms(40), restart('server'))],
    // After a process crash the operating system still writes the buffered data.
    ...(fails === 'power' ? { disks: { low: sync, high: sync } } : {}),
    claims: selectClaims(lesson, variant, [
      acknowledgedWriteLost(),
      refusedWriteNeverAppears(),
      answeredInTheEnd(['A', 'B']),
      storeIsLinearizable({}),
      sessionGuaranteesHold(),
    ]),
  };
}

/**
 * The minimal model has only A, and a daemon that may crash at any point and restarts immediately.
 * Timeouts are disabled, so a request in flight during a crash never gets a reply. The liveness
 * claim is therefore only sampled.
 */
function buildMinimalModel(variant: string): MinimalModel | null {
  const { care, times } = getDaemon(variant);
  // The transient variant loses data only by eviction, and with one client nothing is evicted.
  if (care.disk === 'transient') return null;
  const { claims, ...cluster } = build(variant, { sync: 1 });
  return {
    ...cluster,
    nodes: [
      puttingClient('A', 0, { alias: 'car', content: 'roadster' }),
      storeServer('server', {}, care),
    ],
    script: [
      ...Array.from({ length: times }, () => at(0, crash('server'))),
      when({ kind: 'crash' }, restart('server'), { times }),
    ],
    claims: claims.filter(({ kind }) => kind !== 'eventually'),
    disabled: ['store/timeout'],
  };
}

function getDaemon(variant: string): DaemonConfig {
  const daemon = lookUp(DAEMONS, variant);
  return daemon;
}

/** Creates a client that puts its entry and, whatever the reply, reads it after the restart. */
function puttingClient(
  name: string,
  think: Micros,
  entry: { readonly alias: string; readonly content: string },
): NodeSpec {
  const timing = { think, rest: ms(60), pause: ms(20) };
  return writingClient(name, 'server', { ...entry, write: { type: 'put' }, ...timing }, ms(60));
}
