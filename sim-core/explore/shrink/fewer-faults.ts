/**
 * Shrinks a run whose claim is about its end, or about how long something takes. Leaving out steps
 * would prove nothing here: in any protocol an answer that is never delivered does not come, and
 * one that is kept back is slow. So the run keeps to the clock and comes to its own end, and only
 * what went wrong in it is left out, one fault, loss or delay after the other.
 *
 * What the long run mends is mended in the short one too: that nothing goes on behind a wall which
 * never falls is not the failure that was found.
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
  /** Nothing is late, so no other variant is asked. */
  readonly spared: readonly string[] = [];

  /**
   * @param long the run that `best` was made of, recorded
   * @param best at every moment the shortest so far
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
        // What is small may begin anywhere: a fault and its end stand side by side.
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

  /** Nothing of such a run can be moved. */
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
 * The run's steps as far as they are needed: to its witness if that settles it, else to a quiet
 * end, else past its witness and all that goes wrong, from where it goes on by itself.
 * @param known steps that have their origins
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
  // What has not happened is seen at the very end: that is no reason to list all before it.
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

/** All that went wrong in a run, by script, chance or hand, each as an intervention. */
function troublesIn(trace: Trace): Intervention[] {
  const faults = new Map(stepsIn(trace).map(({ step, event }) => [event, step]));
  return Array.from({ length: trace.length }, (_, index): Intervention[] => {
    const event = trace.event(index);
    const step = faults.get(index);
    if (!step || !('fault' in step)) return onMessage(event);
    // Of one instant the faults come first, and this one answers to something of its instant.
    const isAnswer = event.cause >= 0 && trace.at(event.cause) === event.at;
    return [{ do: 'fault', at: event.at + (isAnswer ? 1 : 0), fault: step.fault }];
  }).flat();
}

function onMessage({ kind, why, peer, node, type, n, copy, data }: TraceEvent): Intervention[] {
  const message = { from: peer, to: node, type, n, copy };
  if (kind === 'lose' && (why === 'loss' || why === 'you')) return [{ do: 'drop', ...message }];
  if (kind === 'duplicate') return [{ do: 'duplicate', ...message, copy: copy - 1 }];
  // The kernel tells of a delay with its length, or with null.
  const by = kind === 'delay' ? (data as { readonly by: number | null }).by : null;
  return by === null ? [] : [{ do: 'delay', by, ...message }];
}

/** What is not as it should be when the run is over: `S1 down`, `wall`. */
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
    // The last change counts.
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
