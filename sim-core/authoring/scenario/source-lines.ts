/** Finds the source line of each event of a run, by repeating the run with line tracing. */
import type { Effect } from '../../kernel/parts/effects.ts';
import type { Cluster } from '../../lesson/scenario.ts';
import { runCluster } from '../../run/run.ts';
import type { RunSpec } from '../../spec/spec.ts';
import type { EventKind, TraceEvent } from '../../trace/event.ts';
import type { StepReply } from '../program/program.ts';
import type { LineTracer } from './cluster/cluster.ts';

const EVENT_KINDS: Partial<Record<Effect['type'], EventKind>> = {
  send: 'send',
  reply: 'send',
  setTimer: 'timerSet',
  persist: 'persist',
  begin: 'begin',
  end: 'end',
  fact: 'fact',
  note: 'note',
  exit: 'crash',
};

/**
 * Returns one line per event, or 0 for an event without one. An effect has the line that requested
 * it. A delivery or a timeout has its handler's line, and other events have their cause's.
 */
export function findSourceLines(build: (tracer: LineTracer) => Cluster, spec: RunSpec): number[] {
  const lines: number[] = [];
  const pending = new Map<
    number,
    { readonly kind: EventKind | undefined; readonly line: number }[]
  >();
  let latest: StepReply = { changes: null, effects: [] };
  const event = ({ index, kind, cause }: TraceEvent): void => {
    if (kind === 'step') {
      // The kernel records a step just after its state machine has taken it.
      const [line = 0, ...ofEffects] = latest.lines ?? [];
      const effects = latest.effects.map(({ type }, n) => ({
        kind: EVENT_KINDS[type],
        line: ofEffects[n] || line,
      }));
      pending.set(index, effects);
      lines[index] = lines[cause] = line;
      latest = { changes: null, effects: [] };
      return;
    }
    const effects = pending.get(cause) ?? [];
    const position = effects.findIndex((effect) => effect.kind === kind);
    lines[index] = (position < 0 ? lines[cause] : effects.splice(position, 1)[0]?.line) ?? 0;
  };
  const cluster = build((reply) => void (latest = reply));
  runCluster({ ...cluster, claims: [] }, spec, { skipFingerprint: true, recorder: { event } });
  return lines;
}
