/** The Elastic axis of a history: every operation is as wide as its label (`axis/widened.ts`). */
import { getContent, hasLogicalTime } from '../../../../sim-core/trace/annotations.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { setElasticScale } from '../../axis/elastic-axis.ts';
import { createWidenedScale, type EventDemand } from '../../axis/widened.ts';
import { textWidth } from '../../canvas/label-placer.ts';
import { getBarLabels } from '../bar-labels.ts';
import type { FigureSource } from '../figure.ts';

export type AxisSource = Omit<FigureSource, 'beats'>;

/** Room in a bar beside its label: the padding, and the tick and number of an order. */
const BAR = { padding: 14, tick: 18, digit: 6 } as const;
/** Width of a message, of one in a small run, and of one in a witness. */
const ARROW = { plain: 14, small: 60, witness: 90 } as const;
/** The messages of a small run share `width`. */
const SMALL_RUN = { messages: 48, operations: 12, width: 700 } as const;

/** True for a run with so few messages that the diagram shows it whole, such as a shrunk one. */
export function isSmallRun({
  spans: { messages, operations },
}: Pick<AxisSource, 'spans'>): boolean {
  return (
    messages.length > 0 &&
    messages.length <= SMALL_RUN.messages &&
    operations.length <= SMALL_RUN.operations
  );
}

/** True for a history, and for a run whose operations have labels of their own. */
export function needsLabelAxis({ trace, spans }: AxisSource): boolean {
  const content = getContent(trace.data);
  if (content === 'spans' || content === 'log') return false;
  if (spans.operations.length === 0 || trace.ends === 0) return false;
  return spans.messages.length === 0 || Boolean(trace.data.annotations?.label.text);
}

export function attachLabelAxis(run: AxisSource): void {
  setElasticScale(run.trace, () => {
    const demands = [...demandForBars(run), ...demandForMessages(run)];
    return createWidenedScale(run.trace, demands, !hasLogicalTime(run.trace.data));
  });
}

/** Returns for each event the `begin` of the operation that certainly caused it, or -1. */
export function findOwners(trace: Trace): Int32Array {
  const guessed = trace.data.annotations?.guessed;
  const owners = new Int32Array(trace.length).fill(-1);
  for (let event = 0; event < trace.length; event++) {
    if (trace.kind(event) === 'begin') owners[event] = event;
    else if (!guessed?.[event]) owners[event] = owners[trace.cause(event)] ?? -1;
  }
  return owners;
}

function demandForBars(run: AxisSource): EventDemand[] {
  const ticks = new Map<number, number>();
  for (const { steps, stuck } of run.verdicts.flatMap(({ evidence }) => evidence?.orders ?? [])) {
    steps.forEach(({ begun }, i) => ticks.set(begun, BAR.tick + BAR.digit * `${i + 1}`.length));
    if (stuck) ticks.set(stuck.begun, 2 * BAR.tick);
  }
  return run.spans.operations.map((operation) => {
    const { begun, ended } = operation;
    const [label = ''] = getBarLabels(run, operation);
    const width = textWidth(label, 'words') + BAR.padding + (ticks.get(begun) ?? 0);
    return { first: begun, last: ended < 0 ? run.trace.length : ended, width };
  });
}

/** A message outside the operations may get less, because a busy cluster would need too much. */
function demandForMessages({ trace, spans, verdicts }: AxisSource): EventDemand[] {
  const owners = findOwners(trace);
  const witnesses = new Set(verdicts.flatMap(({ witness }) => witness));
  const plain = isSmallRun({ spans })
    ? Math.min(ARROW.small, SMALL_RUN.width / spans.messages.length)
    : ARROW.plain;
  return spans.messages.flatMap(({ sent, until }) => {
    const isWitness = witnesses.has(sent) || witnesses.has(until);
    if (until < 0) return [];
    const width = isWitness ? ARROW.witness : plain;
    return { first: sent, last: until, width, isSoft: !isWitness && owners[sent] === -1 };
  });
}
