/**
 * Final values: the state in which a protocol violates its claim. They have a column of their own,
 * because the run often ends with the violation. In a run of steps, it follows the last step.
 */
import type { DiagramOptions } from '../../../sim-core/lesson/lesson.ts';
import { shorten } from '../../../sim-core/conventions/packed.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { Demand } from '../axis/solve-elastic.ts';
import { textWidth } from '../canvas/label-placer.ts';
import { getLaneValues, type LaneField, type ValueInterval } from '../trace-index/lane-values.ts';
import type { DisplayVerdict } from '../text/tone.ts';
import type { TraceIndex } from '../trace-index/trace-index.ts';
import { getTermName } from '../../../sim-core/trace/words/term.ts';

export type FinalValues = Pick<ValueInterval, 'lane' | 'strand' | 'fields'>;

/** Pixels between the last step and the values, where its undelivered messages end. */
export const FINAL_GAP = 34;
/** Pixels on each side of the text. */
export const FINAL_PADDING = 6;
/** Longer values are wrapped. */
const MAX_LENGTH = 24;
/** The column's width if no lane has a value. It still shows the final states and locks. */
const MIN_WIDTH = 110;
/** Spare width for a plot that is narrower than planned. A timed run is beside the editor. */
const SLACK = { steps: 1.1, timed: 2.1 } as const;
const MAX_WIDTH = 280;

/** Returns the event that completed the state which the most severe verdict read, if any. */
export function findReading(
  trace: Trace,
  [verdict]: readonly DisplayVerdict[],
): number | undefined {
  const hasRead = trace.data.claimReads?.some(({ claim }) => claim === verdict?.claim);
  return hasRead ? verdict?.witness.toSorted((a, b) => a - b).at(-1) : undefined;
}

/**
 * Returns the event after which a figure has the column, or undefined if it has none.
 * @param until the time of the figure's last event
 */
export function findFinalEvent(trace: Trace, until: number, reading?: number): number | undefined {
  return trace.data.isStepwise ? trace.lastBefore(until) : reading;
}

/** Returns the values just after this event. A timed run lists only the nodes that were read. */
export function listFinalValues(
  traceIndex: TraceIndex,
  options: DiagramOptions | null,
  last: number,
): FinalValues[] {
  const { stays } = getLaneValues(traceIndex, options);
  const { isStepwise, claimReads = [], nodes } = traceIndex.trace.data;
  return stays
    .filter(({ step, endStep }) => step <= last && (endStep < 0 || endStep > last))
    .filter(({ lane }) => isStepwise || claimReads.some(({ node }) => node === nodes[lane]?.name))
    .map(({ lane, strand, fields }) => {
      return { lane, strand, fields: [...findRole(traceIndex, lane, last), ...fields] };
    });
}

/** Returns a node's role in an election, because the values cover the label of its band. */
function findRole({ trace, states }: TraceIndex, lane: number, last: number): LaneField[] {
  const now = states.findLast((one) => one.lane === lane && one.term !== null && one.step <= last);
  if (!now || now.until <= trace.at(last)) return [];
  const term = `${getTermName(trace.data.guide, trace.nodes[lane]?.name)} ${now.term}`;
  const text = [...now.states, term].join(' · ');
  return [{ name: '', text, value: text, step: now.step }];
}

/**
 * Returns the demand of the column, which lasts until the next whole microsecond.
 * @param last the event before the column, if there is one
 * @param getTime returns the time at which an event is drawn
 */
export function demandForFinalValues(
  traceIndex: TraceIndex,
  options: DiagramOptions | null,
  last: number | undefined,
  getTime: (event: number) => number,
): Demand[] {
  if (last === undefined) return [];
  const from = getTime(last);
  const values = listFinalValues(traceIndex, options, last);
  const lines = values.flatMap(({ fields }) => fields.flatMap(({ text }) => wrapValue(text)));
  const slack = SLACK[traceIndex.trace.data.isStepwise ? 'steps' : 'timed'];
  const widths = lines.map(
    (line) => textWidth(line, 'value') * slack + FINAL_GAP + 2 * FINAL_PADDING,
  );
  const width = Math.min(MAX_WIDTH, Math.max(MIN_WIDTH, ...widths));
  return [{ from, until: traceIndex.trace.at(last) + 1, width, rank: 'fixed' }];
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
