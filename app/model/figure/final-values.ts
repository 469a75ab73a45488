/**
 * Final values: the state in which a run of steps leaves each node. The figure has a column for
 * them after its last step, because a counterexample ends at the event that violates the claim.
 */
import type { DiagramOptions } from '../../../sim-core/lesson/lesson.ts';
import { shorten } from '../../../sim-core/base/packed.ts';
import type { Demand } from '../axis/elastic.ts';
import { textWidth } from '../canvas/label-placer.ts';
import { getLaneValues, type LaneField, type ValueInterval } from '../trace-index/lane-values.ts';
import type { TraceIndex } from '../trace-index/trace-index.ts';

export type FinalValues = Pick<ValueInterval, 'lane' | 'strand' | 'fields'>;

/** Pixels between the last step and the values, where its undelivered messages end. */
export const FINAL_GAP = 34;
/** Pixels on each side of the text. */
export const FINAL_PADDING = 6;
/** Longer values are wrapped. */
const MAX_LENGTH = 24;
/** The column's width if no lane has a value. It still shows the final states and locks. */
const MIN_WIDTH = 110;
/** Spare width for a plot that is narrower than planned. */
const SLACK = 1.1;

/** Returns the values of each lane and strand just after this event. */
export function listFinalValues(
  traceIndex: TraceIndex,
  options: DiagramOptions | null,
  last: number,
): FinalValues[] {
  const { stays } = getLaneValues(traceIndex, options);
  return stays
    .filter(({ step, endStep }) => step <= last && (endStep < 0 || endStep > last))
    .map(({ lane, strand, fields }) => {
      return { lane, strand, fields: [...findRole(traceIndex, lane, last), ...fields] };
    });
}

/** Returns a node's role in an election, because the values cover the label of its band. */
function findRole({ trace, states }: TraceIndex, lane: number, last: number): LaneField[] {
  const now = states.findLast((one) => one.lane === lane && one.term !== null && one.step <= last);
  if (!now || now.until <= trace.at(last)) return [];
  const term = `${trace.data.guide?.words?.term ?? 'term'} ${now.term}`;
  const text = [...now.states, term].join(' · ');
  return [{ name: '', text, value: text, step: now.step }];
}

/**
 * Returns the demand of the column, which lasts until the next whole microsecond.
 * @param from the time at which the last event is drawn
 */
export function demandForFinalValues(
  traceIndex: TraceIndex,
  options: DiagramOptions | null,
  from: number,
): Demand {
  const values = listFinalValues(traceIndex, options, traceIndex.trace.lastBefore(from));
  const lines = values.flatMap(({ fields }) => fields.flatMap(({ text }) => wrapValue(text)));
  const widths = lines.map(
    (line) => textWidth(line, 'value') * SLACK + FINAL_GAP + 2 * FINAL_PADDING,
  );
  const width = Math.max(MIN_WIDTH, ...widths);
  return { from, until: Math.floor(from) + 1, width, rank: 'fixed' };
}

/** Breaks a value's text into lines, after a comma or else after its name. */
export function wrapValue(text: string, maxLength = MAX_LENGTH): string[] {
  const pieces = text
    .split(/(?<=,) /)
    .flatMap((piece) => (piece.length > maxLength ? piece.split(/(?<=[=:]) /) : piece));
  const lines: string[] = [];
  for (const piece of pieces) {
    const joined = `${lines.at(-1)} ${piece}`;
    if (lines.length > 0 && joined.length <= maxLength) lines[lines.length - 1] = joined;
    else lines.push(shorten(lines.length > 0 ? ` ${piece}` : piece, maxLength));
  }
  return lines;
}
