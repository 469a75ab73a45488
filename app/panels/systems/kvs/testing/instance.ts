/** Test instance of Flux's KVS, with clients that call it at fixed times. Messages take 1 ms. */
import { ms } from '../../../../../sim-core/base/time.ts';
import type { PartCall } from '../../../../../sim-core/kernel/parts/effects.ts';
import type { Part } from '../../../../../sim-core/kernel/parts/part.ts';
import type { ScriptedFault } from '../../../../../sim-core/kernel/schedule/script.ts';
import { fluxClient, fluxInstance } from '../../../../../scenarios/kvs/protocol/flux/index.ts';
import { kvsModules, type KvsOptions } from '../../../../../scenarios/kvs/protocol/index.ts';
import { programPart } from '../../../../../scenarios/shared/program/index.ts';
import { runTiny } from '../../../../../sim-core/testing/tiny.ts';
import { openMoments } from '../../../../../sim-core/trace/moment.ts';
import { computeSpans } from '../../../../../sim-core/trace/spans.ts';

export interface KvsInstance {
  readonly size: number;
  readonly options?: KvsOptions;
  /** Each client's rank, and its calls by time in milliseconds. */
  readonly clients: Readonly<Record<string, readonly [rank: number, calls: TimedCalls]>>;
  readonly script?: readonly ScriptedFault[];
}

export type TimedCalls = Readonly<Record<number, PartCall>>;

export function kvsRun({ size, options = {}, clients, script = [] }: KvsInstance) {
  const { trace } = runTiny({
    nodes: [
      ...fluxInstance({ size, modules: (rank) => kvsModules(rank, options) }),
      ...Object.entries(clients).map(([name, [rank, calls]]) =>
        fluxClient(name, { rank, program: callsAt(calls) }),
      ),
    ],
    network: {
      links: 'ordered',
      rules: [{ type: 'latency', latency: { shape: 'fixed', micros: ms(1) } }],
    },
    script,
  });
  const momentAt = openMoments(trace, computeSpans(trace));
  /** Returns the last event up to a time in milliseconds, or the run's last event. */
  const by = (time?: number) => trace.lastBefore(time === undefined ? trace.ends : ms(time));
  return { trace, momentAt, by };
}

function callsAt(calls: TimedCalls): Part {
  const times = Object.keys(calls).map(Number);
  const states = times.map((time, place) => {
    const path = { asks: () => calls[time] as PartCall, go: `after ${place + 1}` };
    return [`after ${place}`, { waits: { [`call ${place}`]: path } }];
  });
  const timers = times.map((time, place) => {
    const length = ms(time - (times[place - 1] ?? 0));
    return [`call ${place}`, { low: length, high: length }];
  });
  return programPart<Record<never, never>, { readonly type: string }>({
    memory: {},
    begins: 'after 0',
    states: { ...Object.fromEntries(states), [`after ${times.length}`]: {} },
    timers: Object.fromEntries(timers),
  });
}
