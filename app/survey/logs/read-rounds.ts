/**
 * Rounds of heartbeats for which reads waited at a leader, from the step that sent one to the step
 * in which a majority had answered it, or the leader gave up (Ongaro's thesis, section 6.4).
 */
import type { Json } from '../../../sim-core/base/json.ts';
import { chartChanges } from '../../../sim-core/trace/states.ts';
import type { Intervals } from '../../axis/intervals.ts';
import { once } from '../../page/once.ts';
import { fieldsOf } from '../../words/words.ts';
import { over } from '../resources.ts';
import type { Survey } from '../survey.ts';

interface ReadRound {
  /** The step that began it. */
  readonly event: number;
  readonly round: number;
  /** Microseconds. */
  readonly from: number;
  readonly until: number;
  /** By a majority. Else its leader stepped down or died first, or still waits at the end. */
  readonly isAnswered: boolean;
}

export interface ReadRounds {
  readonly rounds: readonly ReadRound[];
  readonly intervals: Intervals;
}

const known = new WeakMap<Survey, ReadRounds>();

export function readRoundsOf(survey: Survey): ReadRounds {
  return once(known, survey, () => {
    const rounds = survey.trace.data.states.fields.some(isReading) ? roundsIn(survey) : [];
    return { rounds, intervals: over(rounds) };
  });
}

/** The rounds that reads wait for in a leader's `reading`. One with round 0 waits for none. */
export function awaitedIn(reading: Json): readonly number[] {
  const { waiting } = fieldsOf(reading);
  const reads = Array.isArray(waiting) ? (waiting as readonly Json[]) : [];
  return reads.map((read) => Number(fieldsOf(read)['round'])).filter(Boolean);
}

function isReading(field: string): boolean {
  return field.endsWith('reading');
}

/** Of the rounds that a leader waits for at one time, only the oldest. */
function roundsIn({ trace }: Survey): readonly ReadRound[] {
  const rounds: ReadRound[] = [];
  const open = new Map<number, ReadRound>();
  for (const { step, lane, field, value } of chartChanges(trace.data, new Set(['reading']))) {
    const isDown = field !== 'reading' && value === null;
    if (field !== 'reading' && !isDown) continue;
    const [at, before, [round]] = [trace.at(step), open.get(lane), awaitedIn(value)];
    if (before?.round === round) continue;
    // The count of rounds begins anew when a leader steps down.
    const isAnswered = Number(fieldsOf(value)['round']) > 0;
    if (before) rounds.push({ ...before, until: at, isAnswered });
    if (round === undefined) open.delete(lane);
    else open.set(lane, { event: step, round, from: at, until: trace.ends, isAnswered: false });
  }
  return [...rounds, ...open.values()];
}
