/** Random faults for the wide lease models: those that leases tolerate on TCP connections. */
import { ratio, uniformBelow, uniformBetween } from '../../../sim-core/base/random/integers.ts';
import { ms, type Micros } from '../../../sim-core/base/time.ts';
import type { Pattern } from '../../../sim-core/kernel/events/pattern.ts';
import {
  at,
  when,
  type FaultDrawer,
  type ScriptedFault,
} from '../../../sim-core/kernel/schedule/script.ts';
import {
  crash,
  heal,
  isolate,
  pause,
  restart,
  resume,
  THAT_NODE,
  THAT_PEER,
  type Fault,
} from '../../../sim-core/network/faults.ts';
import { within } from '../../shared/vocabulary.ts';

/** A fault, and the fault that ends it. */
export type Episode = readonly [begins: Fault, ends?: Fault];

export function listStalls(node: string): Episode[] {
  return [
    [pause(node), resume(node)],
    [isolate(node), heal()],
    [
      { type: 'clog', from: node },
      { type: 'unclog', from: node },
    ],
  ];
}

export function listReboots(node: string): Episode[] {
  return [
    [crash(node, 'lost'), restart(node)],
    [crash(node, 'torn'), restart(node)],
  ];
}

export function listClockSteps(node: string): Episode[] {
  return [ms(-80), ms(80)].map((by) => [{ type: 'clockStep', node, by }]);
}

const SLOT = ms(150);

/** Draws one episode per slot. Half of them are brief, so that a lease can outlast them. */
export function drawEpisodes(episodes: readonly Episode[], until: Micros): FaultDrawer {
  return (choices) =>
    Array.from({ length: Math.floor(until / SLOT) }, (_, n) => n).flatMap((n) => {
      const draw = (key: string, high: number): number =>
        uniformBetween({ low: 0, high }, choices.u32('swarm', key, n));
      const lasts = 1 + draw('lasts', draw('brief', 1) === 0 ? ms(5) : ms(140));
      const start = n * SLOT + draw('start', SLOT - lasts - 1);
      const [begins, ends] = episodes[draw('episode', episodes.length - 1)] ?? [];
      return [...(begins ? [at(start, begins)] : []), ...(ends ? [at(start + lasts, ends)] : [])];
    });
}

/** The most matches that a trigger may have. */
const EVERY_TIME = 1000;

/** Breaks the connection of one in `among` such messages. */
export function resetAfter(message: Pattern, among: number): ScriptedFault {
  const reset: Fault = { type: 'reset', between: [THAT_NODE, THAT_PEER] };
  return when(message, reset, { chance: ratio(1, among), times: EVERY_TIME });
}

/** Pauses some processes as Redis replies to them, for a time that each run draws. */
export const pauseHolders: FaultDrawer = (choices) => [
  when({ kind: 'send', node: 'Redis' }, pause(THAT_PEER), {
    chance: ratio(1, 8),
    times: EVERY_TIME,
  }),
  when({ kind: 'pause' }, resume(THAT_NODE), {
    after: uniformBetween(within(20, 200), choices.u32('swarm', 'pause', 0)),
    times: EVERY_TIME,
  }),
];

/** The master crashes while its replica lags, and returns empty after the takeover. */
export function drawFailover(master: string, replica: string): FaultDrawer {
  return (choices) => {
    const link = { from: master, to: replica };
    const crashesAt = uniformBetween(within(400, 1100), choices.u32('swarm', 'failover', 0));
    const lag = uniformBetween(within(0, 150), choices.u32('swarm', 'lag', 0));
    const resync = uniformBetween(within(50, 200), choices.u32('swarm', 'resync', 0));
    return [
      at(crashesAt - lag - resync, { type: 'reset', between: [master, replica] }),
      at(crashesAt - lag, { type: 'clog', ...link }),
      at(crashesAt + 1, crash(master)),
      at(crashesAt + 2, { type: 'unclog', ...link }),
      at(crashesAt + ms(30), restart(master)),
    ];
  };
}

/** Redis syncs slowly, and sometimes reboots as soon as a process has learnt of its lease. */
export const UNRELIABLE_REDIS: readonly ScriptedFault[] = [
  at(0, { type: 'slowSync', node: 'Redis', range: within(0, 4) }),
  when({ kind: 'fact', type: 'holds' }, crash('Redis'), {
    chance: ratio(1, 12),
    times: EVERY_TIME,
  }),
  when({ kind: 'crash', node: 'Redis' }, restart('Redis'), { after: ms(2), times: EVERY_TIME }),
];

/** The clients reboot while a server holds their first requests, and then get the old replies. */
export function drawOldReplies(
  clients: readonly string[],
  servers: readonly string[],
): FaultDrawer {
  return (choices) => {
    const server = servers[uniformBelow(2 * servers.length, choices.u32('swarm', 'old', 0))];
    if (server === undefined) return [];
    return [
      at(1, pause(server)),
      ...clients.flatMap((client) => [at(ms(30), crash(client)), at(ms(31), restart(client))]),
      at(ms(140), resume(server)),
    ];
  };
}
