/**
 * The parting of two compared runs: the event from which they end differently.
 *
 * The first event that differs is usually a detail, such as the name of a call. The parting is
 * found from the outcomes instead. If a claim has different verdicts, it is the first event of the
 * witness that the other run does not repeat. Otherwise it is the first operation that returns
 * something else.
 */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { Axis } from '../axis/axis.ts';
import { getFigure } from '../figure/figure.ts';
import { sortBySeverity, type DisplayVerdict } from '../text/tone.ts';
import type { OpenRecording } from './open-run.ts';

export const PARTING_LABEL = 'outcomes part here';

export interface PairedRun {
  readonly run: Pick<OpenRecording, 'trace' | 'verdicts'>;
  /** For each event, its counterpart in the other run, or -1. */
  readonly counterparts: Int32Array;
}

export interface Parting {
  /** The trace of the run that has the event. */
  readonly trace: Trace;
  readonly event: number;
}

/** Returns null if the runs have the same verdicts and their operations return the same. */
export function findParting(a: PairedRun, b: PairedRun): Parting | null {
  const own = listOwnVerdicts(a, b);
  const differing = sortBySeverity([...own, ...listOwnVerdicts(b, a)]);
  const verdict = differing.find(({ witness }) => witness.length > 0);
  if (!verdict) return findOtherResult(a, b, differing.length > 0);
  const [one, other] = own.includes(verdict) ? [a, b] : [b, a];
  const { trace } = one.run;
  const witness = verdict.witness.toSorted((x, y) => x - y);
  const first = witness.find((event) => !isCall(trace, event) && !occursIn(other, one, event));
  return { trace, event: first ?? Math.max(...witness) };
}

/** Returns the time at which this axis draws the parting's event. */
export function findPartingTime({ trace, event }: Parting, axis: Axis): number {
  const early = axis === 'story' ? getFigure(trace)?.spreadTimes.get(event) : undefined;
  return early ?? trace.at(event);
}

/** Returns the verdicts that the other run does not share. */
function listOwnVerdicts({ run }: PairedRun, other: PairedRun): DisplayVerdict[] {
  return run.verdicts.filter(({ claim, tone }) => {
    // A claim that a variant does not check counts as holding in it.
    const there = other.run.verdicts.find((verdict) => verdict.claim === claim)?.tone ?? 'holds';
    return tone !== there;
  });
}

/**
 * Returns the end of the first operation that has another result in the other run.
 * @param countsUnpaired true to count an operation that ends in only one run
 */
function findOtherResult(a: PairedRun, b: PairedRun, countsUnpaired: boolean): Parting | null {
  const findEnd = (one: PairedRun, other: PairedRun): Parting[] => {
    const { trace } = one.run;
    const event = one.counterparts.findIndex((counterpart, own) => {
      const isCompared = trace.kind(own) === 'end' && (countsUnpaired || counterpart >= 0);
      return isCompared && !isRepeated(one, other, own);
    });
    return event < 0 ? [] : [{ trace, event }];
  };
  const ends = [...findEnd(a, b), ...findEnd(b, a)];
  return ends.sort((x, y) => x.trace.at(x.event) - y.trace.at(y.event))[0] ?? null;
}

/** True for the start of an operation, which is not yet an outcome. */
function isCall(trace: Trace, event: number): boolean {
  return trace.kind(event) === 'begin';
}

/** True if the other run has such an event on the same lane, whatever caused it there. */
function occursIn(other: PairedRun, one: PairedRun, event: number): boolean {
  if (isRepeated(one, other, event)) return true;
  const here = one.run.trace;
  const there = other.run.trace;
  const kind = here.kind(event);
  const type = here.type(event);
  const lane = here.lane(event);
  const { text } = here.event(event);
  // A fact describes its event in full. Two messages or timers with one text may be unrelated.
  for (let i = 0; kind === 'fact' && i < there.length; i++) {
    const isAlike = there.kind(i) === kind && there.type(i) === type && there.lane(i) === lane;
    if (isAlike && there.event(i).text === text) return true;
  }
  return false;
}

/** True if the event's counterpart has the same data, at any time. */
function isRepeated({ run, counterparts }: PairedRun, other: PairedRun, event: number): boolean {
  const counterpart = counterparts[event] ?? -1;
  if (counterpart < 0) return false;
  const here = run.trace.event(event);
  const there = other.run.trace.event(counterpart);
  return here.text === there.text && here.why === there.why;
}
