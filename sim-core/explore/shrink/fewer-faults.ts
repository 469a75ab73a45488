/**
 * Fault removal, for claims about the end of a run or about elapsed time. Removing steps would
 * prove nothing for such claims, because any protocol violates them if a reply is withheld or
 * delayed. The run therefore follows the clock to its natural end, and only its faults, losses and
 * delays are removed, one by one.
 *
 * A fault that the original run repairs is also repaired in the short run. A lack of progress
 * behind a partition that never heals would be a different failure.
 */
import { proposeRemovals } from '../../base/delta-debugging.ts';
import { withoutRandomFaults } from '../../kernel/follow-steps.ts';
import type { RunResult } from '../../run/run.ts';
import { isPerturbed } from '../../spec/steps.ts';
import type { Intervention, Fault } from '../../spec/spec.ts';
import { extractSteps } from '../../run/steps/extract-steps.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { FAULT_EVENTS } from '../../trace/faults/descriptors.ts';
import { isFaultEvent } from '../../trace/faults/event-kinds.ts';
import { listStanding } from '../../trace/faults/standing.ts';
import type { Trace } from '../../trace/trace.ts';
import { getTrace, type Failure, type TracedStep, type Trials } from './trials.ts';

export class FaultShrinker {
  /**
   * Always empty. Removing faults delays no step, so there is no need to compare with the safe
   * variants.
   */
  readonly spared: readonly string[] = [];

  /**
   * @param original the recorded run that `best` was derived from
   * @param best the shortest failure so far
   */
  constructor(
    private readonly trials: Trials,
    private readonly original: RunResult,
    public best: Failure,
  ) {}

  *shrink(): Generator<void> {
    const trace = getTrace(this.original);
    const unrepaired = findUnrepaired(trace);
    let faults = listFaults(trace);
    for (let before = Infinity; faults.length < before;) {
      before = faults.length;
      // A fault and its repair are often adjacent.
      const order = { largest: before, triesPairs: true, slides: true };
      for (const range of proposeRemovals(() => faults.length, order)) {
        const rest = faults.toSpliced(...range);
        if (this.attempt(rest, unrepaired)) faults = rest;
        yield;
      }
    }
  }

  /** Does nothing, because the steps of a timed run cannot be moved. */
  *polish(): Generator<void> {}

  private attempt(faults: readonly Intervention[], unrepaired: ReadonlySet<string>): boolean {
    const { trials, original } = this;
    const { interventions, network, script, drawFaults } = withoutRandomFaults({
      ...trials.whole,
      ...original.spec,
    });
    const cluster = { ...trials.whole, network, script, drawFaults };
    const spec = { ...original.spec, interventions: [...interventions, ...faults] };
    const result = trials.run(spec, { record: true }, cluster);
    if (result === null || (original.ended === 'quiet' && result.ended !== 'quiet')) return false;
    if (![...findUnrepaired(getTrace(result))].every((one) => unrepaired.has(one))) return false;
    const failure = followToEnd(trials, result, this.best.pieces);
    if (!failure || !trials.keepsRace(failure)) return false;
    this.best = failure;
    return true;
  }
}

/**
 * Returns the prefix of the run's steps that the failure needs. The prefix ends at the witness if
 * that settles the claim, or else where the run is quiescent. Failing both, it ends after the
 * witness and all faults, and the run continues normally from there.
 * @param known steps whose origins are known
 */
export function followToEnd(
  trials: Trials,
  run: RunResult,
  known?: readonly TracedStep[],
): Failure | null {
  const trace = getTrace(run);
  const found = extractSteps(trace);
  const origins = new Map(known?.map(({ step, origin }) => [getStepKey(step), origin]));
  const last = Math.max(...(run.verdicts[0]?.witness ?? []));
  const pieces = found.map(({ step, event }) => {
    return { step, origin: known ? (origins.get(getStepKey(step)) ?? -1) : event };
  });
  const witnessed = found.filter(({ event }) => event <= last).length;
  const throughLastFault = pieces.findLastIndex(({ step }) => isPerturbed(step)) + 1;
  // If the violation is that an event never occurs, the witness is the run's last event. The steps
  // before it then need not all be listed.
  const needed = Math.max(throughLastFault, witnessed < pieces.length ? witnessed : 0);
  const stopped = trials.needsTime ? trials.follow(run.spec, pieces.slice(0, witnessed)) : null;
  if (stopped && trials.follow(run.spec, stopped.pieces, 'goes on')) return stopped;
  return (
    (run.ended === 'quiet' ? trials.follow(run.spec, pieces, 'quiet') : null) ??
    trials.follow(run.spec, pieces.slice(0, needed), 'goes on')
  );
}

function getStepKey(step: TracedStep['step']): string {
  return 'take' in step ? step.take : `${step.fault.type} ${step.at}`;
}

/**
 * Returns every fault, loss, duplicate and delay of a run (scripted, random or manual) as an
 * intervention.
 */
function listFaults(trace: Trace): Intervention[] {
  const faults = new Map(extractSteps(trace).map(({ step, event }) => [event, step]));
  return Array.from({ length: trace.length }, (_, index): Intervention[] => {
    const event = trace.event(index);
    const step = faults.get(index);
    if (!step || !('fault' in step)) return toMessageFault(event);
    // Faults run first within an instant. A fault that reacts to an event of the same instant is
    // therefore scheduled 1 µs later.
    const isReaction = event.cause >= 0 && trace.at(event.cause) === event.at;
    return [{ do: 'fault', at: event.at + (isReaction ? 1 : 0), fault: step.fault }];
  }).flat();
}

function toMessageFault({
  kind,
  why,
  peer,
  node,
  type,
  n,
  copy,
  data,
}: TraceEvent): Intervention[] {
  const message = { from: peer, to: node, type, n, copy };
  if (kind === 'lose' && (why === 'loss' || why === 'you')) return [{ do: 'drop', ...message }];
  if (kind === 'duplicate') return [{ do: 'duplicate', ...message, copy: copy - 1 }];
  // The kernel reports a delay with its length, or with null.
  const by = kind === 'delay' ? (data as { readonly by: number | null }).by : null;
  return by === null ? [] : [{ do: 'delay', by, ...message }];
}

/** Returns a key for each fault that is still in effect at the end of the run. */
function findUnrepaired(trace: Trace): ReadonlySet<string> {
  const faults: { readonly fault: Fault; readonly key: string }[] = [];
  for (let index = 0; index < trace.length; index++) {
    const kind = trace.kind(index);
    if (!isFaultEvent(kind)) continue;
    const event = trace.event(index);
    // A node is equally down however it crashed.
    const key = `${kind} ${event.node} ${kind === 'crash' ? '' : event.text}`;
    faults.push({ fault: FAULT_EVENTS[kind].toFault(event), key });
  }
  return new Set(listStanding(faults).map(({ key }) => key));
}
