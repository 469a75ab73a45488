/** Two clients put an entry each, the power fails for a moment, and they look at what is there. */
import { ms, type Micros } from '../../../sim-core/base/time.ts';
import type { NodeSpec } from '../../../sim-core/kernel/part.ts';
import { at, when } from '../../../sim-core/kernel/script.ts';
import { crash, restart } from '../../../sim-core/network/faults.ts';
import { sessionsAreKept, storeIsLinearizable } from '../../../sim-core/protocols/store/claims.ts';
import {
  acknowledgedWriteLost,
  answeredInTheEnd,
  refusedWriteNeverAppears,
} from '../../../sim-core/protocols/store/durability-claims.ts';
import { storeServer, writingClient, type Care } from '../../../sim-core/protocols/store/index.ts';
import type { Built, Parameters, Scenario, Smallest } from '../../../sim-core/run/scenario.ts';
import { calmConnections, claimsOf, lookUp } from '../../vocabulary.ts';
import { lesson } from './lesson.ts';
import { question } from './question.ts';

interface Daemon {
  readonly care: Care;
  /** What fails: the whole machine, or nothing but the daemon's process. */
  readonly fails: 'power' | 'process' | 'nothing';
  /** How often, where every order is tried: as often as that comes to an end. */
  readonly times: number;
}

/** `car` and its roadster need 11 bytes, `bike` and its tandem 10. */
const EITHER = 15;
const BIKE = 10;

const DAEMONS: Readonly<Record<string, Daemon>> = {
  'write-cache': { care: { disk: 'write cache' }, fails: 'power', times: 2 },
  'process-dies': { care: { disk: 'write cache' }, fails: 'process', times: 3 },
  sync: { care: { disk: 'sync' }, fails: 'power', times: 3 },
  'no-memory': { care: { disk: 'sync', room: BIKE }, fails: 'power', times: 3 },
  evicted: { care: { disk: 'sync', room: EITHER }, fails: 'power', times: 3 },
  transient: { care: { disk: 'transient', room: EITHER }, fails: 'nothing', times: 0 },
};

export const scenario: Scenario = {
  lesson,
  question,
  solution: { seed: 4, change: { do: 'fault', at: 20_000, fault: crash('server') } },
  build,
  smallest,
};

function build(variant: string, parameters: Parameters): Built {
  const { care, fails } = daemonOf(variant);
  const think = ms(parameters['think'] ?? 0);
  const sync = ms(parameters['sync'] ?? 0);
  return {
    nodes: [
      putting('A', think, { alias: 'car', content: 'roadster' }),
      storeServer('server', {}, care),
      putting('B', think, { alias: 'bike', content: 'tandem' }),
    ],
    network: calmConnections,
    script: fails === 'nothing' ? [] : [at(ms(30), crash('server')), at(ms(40), restart('server'))],
    // Of a process that dies the operating system has what it was handed, and writes it.
    ...(fails === 'power' ? { disks: { low: sync, high: sync } } : {}),
    claims: claimsOf(lesson, variant, [
      acknowledgedWriteLost(),
      refusedWriteNeverAppears(),
      answeredInTheEnd(['A', 'B']),
      storeIsLinearizable({}),
      sessionsAreKept(),
    ]),
  };
}

/**
 * A alone, and a daemon that may fail at any moment and is back at once. A request at that moment
 * is never answered, since no timeout ends: that all are answered is checked over seeds only.
 */
function smallest(variant: string): Smallest | null {
  const { care, times } = daemonOf(variant);
  // A alone has nothing evicted, and nothing else is lost here.
  if (care.disk === 'transient') return null;
  const { claims, ...built } = build(variant, { sync: 1 });
  return {
    ...built,
    nodes: [
      putting('A', 0, { alias: 'car', content: 'roadster' }),
      storeServer('server', {}, care),
    ],
    script: [
      ...Array.from({ length: times }, () => at(0, crash('server'))),
      when({ kind: 'crash' }, restart('server'), { times }),
    ],
    claims: claims.filter(({ kind }) => kind !== 'eventually'),
    endless: ['store/timeout'],
  };
}

function daemonOf(variant: string): Daemon {
  const daemon = lookUp(DAEMONS, variant);
  return daemon;
}

/** Puts its entry, and looks for it when the power is back, whatever it was told. */
function putting(
  name: string,
  think: Micros,
  entry: { readonly alias: string; readonly content: string },
): NodeSpec {
  const pace = { think, rest: ms(60), pause: ms(20) };
  return writingClient(name, 'server', { ...entry, write: { type: 'put' }, ...pace }, ms(60));
}
