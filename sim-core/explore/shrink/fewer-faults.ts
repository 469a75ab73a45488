/**
 * Fault removal, for claims about the end of a run or about elapsed time. Removing steps would
 * prove nothing here, because in any protocol an undelivered reply never arrives and a delayed one
 * is slow. The run therefore follows the clock to its natural end, and only its faults, losses and
 * delays are removed, one by one.
 *
 * A fault that the original run repairs is also repaired in the short run. A lack of progress
 * behind a partition that never heals would be a different failure.
 */
import { calmed } from '../../kernel/by-steps.ts';
import type { RunResult } from '../../run/run.ts';
import type { Intervention } from '../../run/spec.ts';
import { stepsIn } from '../../run/steps-in.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { Trace } from '../../trace/trace.ts';
import { isTrouble } from './reading.ts';
import { traceOf, type Failure, type Piece, type Trials, type Work } from './trials.ts';

export class FewerFaults {
  /** Empty: no step is late, so there is no need to compare with other variants. */
  readonly spared: readonly string[] = [];

  /**
   * @param long the recorded run that `best` was derived from
   * @param best the shortest failure so far
   */
  constructor(
    private readonly trials: Trials,
    private readonly long: RunResult,
    public best: Failure,
  ) {}

  *shrink(): Work {
    const trace = traceOf(this.long);
    const broken = leftBroken(trace);
    let troubles = troublesIn(trace);
    for (let before = Infinity; troubles.length < before;) {
      before = troubles.length;
      for (let size = before; size >= 1; size = size > 2 ? Math.max(2, size >> 1) : size - 1) {
        // Small ranges may start anywhere, because a fault and its repair are often adjacent.
        const stride = size > 2 ? size : 1;
        for (
          let end = troubles.length;
          end >= size;
          end = Math.min(end - stride, troubles.length)
        ) {
          const rest = troubles.toSpliced(end - size, size);
          if (this.attempt(rest, broken)) troubles = rest;
          yield;
        }
      }
    }
  }

  /** Does nothing, because the steps of a timed run cannot be moved. */
  *polish(): Work {}

  private attempt(troubles: readonly Intervention[], broken: ReadonlySet<string>): boolean {
    const { trials, long } = this;
    const { interventions, ...calm } = calmed({ ...trials.whole, ...long.spec });
    const built = { ...trials.whole, network: calm.network, script: calm.script };
    const spec = { ...long.spec, interventions: [...interventions, ...troubles] };
    const result = trials.run(spec, { record: true }, built);
    if (result === null || (long.ended === 'quiet' && result.ended !== 'quiet')) return false;
    if (![...leftBroken(traceOf(result))].every((one) => broken.has(one))) return false;
    const failure = toItsEnd(trials, result, this.best.pieces);
    if (failure) this.best = failure;
    return failure !== null;
  }
}

/**
 * Returns the prefix of the run's steps that the failure needs. The prefix ends at the witness if
 * that settles the claim, or else where the run is quiescent. Failing both, it ends after the
 * witness and all faults, and the run continues normally from there.
 * @param known steps whose origins are known
 */
export function toItsEnd(trials: Trials, run: RunResult, known?: readonly Piece[]): Failure | null {
  const trace = traceOf(run);
  const found = stepsIn(trace);
  const origins = new Map(known?.map(({ step, origin }) => [textOf(step), origin]));
  const last = Math.max(...(run.verdicts[0]?.witness ?? []));
  const pieces = found.map(({ step, event }) => {
    return { step, origin: known ? (origins.get(textOf(step)) ?? -1) : event };
  });
  const shown = found.filter(({ event }) => event <= last).length;
  const troubled = pieces.findLastIndex(({ step }) => isTrouble(step)) + 1;
  // A missing event is witnessed at the very end, which does not require listing every step before
  // it.
  const needed = Math.max(troubled, shown < pieces.length ? shown : 0);
  const stopped = trials.needsTime ? trials.follow(run.spec, pieces.slice(0, shown)) : null;
  if (stopped && trials.follow(run.spec, stopped.pieces, 'goes on')) return stopped;
  return (
    (run.ended === 'quiet' ? trials.follow(run.spec, pieces, 'quiet') : null) ??
    trials.follow(run.spec, pieces.slice(0, needed), 'goes on')
  );
}

function textOf(step: Piece['step']): string {
  return 'take' in step ? step.take : `${step.fault.type} ${step.at}`;
}

/**
 * Returns every fault, loss, duplicate and delay of a run (scripted, random or manual) as an
 * intervention.
 */
function troublesIn(trace: Trace): Intervention[] {
  const faults = new Map(stepsIn(trace).map(({ step, event }) => [event, step]));
  return Array.from({ length: trace.length }, (_, index): Intervention[] => {
    const event = trace.event(index);
    const step = faults.get(index);
    if (!step || !('fault' in step)) return onMessage(event);
    // Faults come first within an instant, but this fault reacts to an event of its own instant.
    const isAnswer = event.cause >= 0 && trace.at(event.cause) === event.at;
    return [{ do: 'fault', at: event.at + (isAnswer ? 1 : 0), fault: step.fault }];
  }).flat();
}

function onMessage({ kind, why, peer, node, type, n, copy, data }: TraceEvent): Intervention[] {
  const message = { from: peer, to: node, type, n, copy };
  if (kind === 'lose' && (why === 'loss' || why === 'you')) return [{ do: 'drop', ...message }];
  if (kind === 'duplicate') return [{ do: 'duplicate', ...message, copy: copy - 1 }];
  // The kernel reports a delay with its length, or with null.
  const by = kind === 'delay' ? (data as { readonly by: number | null }).by : null;
  return by === null ? [] : [{ do: 'delay', by, ...message }];
}

/** Returns the faults that are still in effect at the end of the run, such as `S1 down`. */
function leftBroken(trace: Trace): ReadonlySet<string> {
  const broken = new Set<string>();
  const set = (what: string, is: boolean) => (is ? broken.add(what) : broken.delete(what));
  for (let index = 0; index < trace.length; index++) {
    const kind = trace.kind(index);
    if (!LASTING.has(kind)) continue;
    const { node, text } = trace.event(index);
    if (kind === 'crash' || kind === 'restart') set(`${node} down`, kind === 'crash');
    if (kind === 'crash' || kind === 'pause' || kind === 'resume')
      set(`${node} paused`, kind === 'pause');
    if (kind === 'partition' || kind === 'clog') set(`${kind} ${text}`, true);
    if (kind === 'unclog') set(`clog ${text}`, false);
    if (kind === 'heal') forget(broken, 'partition ');
    if (kind === 'unclog' && text === '{}') forget(broken, 'clog ');
    if (kind !== 'weather' && kind !== 'slowSync' && !text.includes('"ppm"')) continue;
    // Only the last change counts.
    forget(broken, `${kind} ${node} `);
    set(`${kind} ${node} ${text}`, true);
  }
  return broken;
}

const LASTING: ReadonlySet<string> = new Set([
  'crash',
  'restart',
  'pause',
  'resume',
  'partition',
  'heal',
  'clog',
  'unclog',
  'weather',
  'slowSync',
  'clock',
]);

function forget(broken: Set<string>, beginning: string): void {
  for (const one of broken) if (one.startsWith(beginning)) broken.delete(one);
}
