/**
 * A lane's last label would be taken for its final value. If that value has no label of its own,
 * because it has no room or comes after the figure, the last label names it:
 *
 *     ──┃ edit = 0, later 1        ┃┃
 */
import type { Label } from '../../../model/canvas/geometry.ts';
import { findFirst, FONT_SIZE, labelBox } from '../../../model/canvas/label-placer.ts';
import { getFigure } from '../../../model/figure/figure.ts';
import { getLaneValues, type ValueInterval } from '../../../model/trace-index/lane-values.ts';
import type { Drawing } from '../../plot/drawing.ts';
import { findFinalColumn } from './final-values.ts';

interface LabelledValue {
  readonly interval: ValueInterval;
  readonly label: Label | null;
  readonly right: number;
}

/** @param marks in the order of time on each lane */
export function addLaterValues<Mark extends LabelledValue>(
  drawing: Drawing,
  marks: Mark[],
): Mark[] {
  const at = findVerdictTime(drawing);
  if (at === null) return marks;
  const { stays } = getLaneValues(drawing.traceIndex, drawing.options);
  const toRow = ({ lane, strand }: ValueInterval): string => `${lane} ${strand}`;
  const lastByRow = new Map(
    marks.filter(({ label }) => label).map((one) => [toRow(one.interval), one]),
  );
  const finals = stays.filter(
    ({ from, until, endStep }) => from <= at && (endStep < 0 || at < until),
  );
  const labels = new Map<Mark, Label>();
  for (const final of finals) {
    const last = lastByRow.get(toRow(final));
    if (!last?.label || last.interval.step >= final.step || last.interval.text === final.text)
      continue;
    labels.set(last, extendLabel(drawing, last.label, last, final));
  }
  return marks.map((mark) => ({ ...mark, label: labels.get(mark) ?? mark.label }));
}

/** After more changes, the run's last values have nothing to do with the figure. */
const MAX_LATER_CHANGES = 6;

/** Returns the time of the state that the verdict is about, or null if this is not its figure. */
function findVerdictTime(drawing: Drawing): number | null {
  const { traceIndex, plot, verdicts } = drawing;
  const figure = getFigure(traceIndex.trace);
  const verdict = verdicts[0];
  if (!figure || figure.frame || !verdict || findFinalColumn(drawing)?.hasRoom) return null;
  const { from, until } = plot.visible;
  if (from > figure.window.from + 1 || until < figure.window.until - 1) return null;
  const later = getLaneValues(traceIndex, drawing.options).stays.filter((one) => one.from > until);
  const isAboutEnd = verdict.tone === 'holds' || verdict.witness.length === 0;
  return isAboutEnd && later.length <= MAX_LATER_CHANGES ? traceIndex.trace.ends : until;
}

function extendLabel(
  { placer, plot }: Drawing,
  label: Label,
  { interval, right }: LabelledValue,
  final: ValueInterval,
): Label {
  const changed = final.fields.filter(
    ({ text }) => !interval.fields.some((one) => one.text === text),
  );
  if (changed.length === 0) return label;
  const texts = changed.map(({ text, value }) => (final.fields.length > 1 ? text : value));
  // Without brackets, the second of several later values would seem to be a current one.
  const later = texts.length > 1 ? ` (later ${texts.join(', ')})` : `, later ${texts[0]}`;
  const choices = [label.text, interval.brief]
    .flatMap((text) =>
      [label.size ?? FONT_SIZE, FONT_SIZE].map((size) => ({
        ...label,
        size,
        text: `${text}${later}`,
      })),
    )
    .filter((one) => labelBox(one.text, 'value', one).right <= Math.min(right, plot.area.right));
  placer.remove(label);
  return (
    findFirst(choices, (one) => placer.place(one.text, 'value', one)) ??
    placer.restore(label, 'value')
  );
}
