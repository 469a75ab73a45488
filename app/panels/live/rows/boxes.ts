/**
 * The live timeline's calls, states and waits. Each text stays at one end of its box.
 */
import { formatTimes } from '../../../../sim-core/base/text/format.ts';
import type { Operation } from '../../../../sim-core/trace/spans.ts';
import { getTermName } from '../../../../sim-core/trace/words/term.ts';
import type { Box, Label } from '../../../model/canvas/geometry.ts';
import {
  findFirst,
  FONT_SIZE,
  LINE_HEIGHT,
  textWidth,
} from '../../../model/canvas/label-placer.ts';
import { getBarLabels } from '../../../model/figure/bar-labels.ts';
import { isBroadcast } from '../../../model/figure/fold/exchanges.ts';
import { getBars, type BarMark } from '../../../timeline/marks/bars.ts';
import { outages, type OutageMark } from '../../../timeline/marks/lane/outages.ts';
import { STEP_RADIUS } from '../../../timeline/marks/steps.ts';
import type { WaitMark } from '../../../timeline/marks/waits.ts';
import type { Row } from '../../../timeline/plot/row-layout.ts';
import { getLaneBoxes, PADDING } from '../../../timeline/marks/placement/lane-boxes.ts';
import type { BandMark } from '../../../timeline/marks/lane/bands.ts';
import type { Drawing } from '../../../timeline/plot/drawing.ts';
import type { LiveFigure } from './figure.ts';

export function layOutCalls(drawing: Drawing, figure: LiveFigure): BarMark[] {
  const { traceIndex, plot } = drawing;
  const isCut = plot.stop !== plot.area.right;
  return getBars(drawing).map((bar) => {
    const call = traceIndex.spans.operations[bar.operation]!;
    const names = getBarLabels(traceIndex, call).filter(Boolean);
    const tries = describeTries(figure, call, isCut);
    const endings =
      call.ended < 0 && (tries || isCut) ? [`${tries}, no result yet`, tries] : [tries];
    const texts = [...endings.map((ending) => `${names[0]}${ending}`), ...names];
    return {
      ...bar,
      outcome: call.ended < 0 ? 'waiting' : bar.outcome,
      label: fitText(drawing, bar, texts),
    };
  });
}

/** The window has no tries from before its start, or from the time that is cut. */
function describeTries(
  { traceIndex: { trace }, focus, episode }: LiveFigure,
  { lane, begun, ended }: Operation,
  isCut: boolean,
): string {
  const request = trace.requestNumber(begun);
  const sends = focus.folding.messages.filter((message) => {
    const { sent, copy } = message.span;
    const isOwn = trace.lane(sent) === lane && trace.requestNumber(sent) === request;
    return isOwn && copy === 0 && focus.folding.isListed(message) && !isBroadcast(message);
  });
  // A call may also send different requests, such as a read and then a write.
  const isRetried = sends.length > 1 && sends.every(({ series }) => series === sends[0]?.series);
  if (request === 0 || !isRetried) return '';
  const isPartial = trace.at(begun) < episode.starts || (isCut && ended < 0);
  return isPartial ? ', retried' : `, sent ${formatTimes(sends.length)}`;
}

function fitText({ plot, fontSize }: Drawing, box: Box, texts: readonly string[]): Label | null {
  const x = Math.max(box.left, plot.area.left) + PADDING;
  const room = Math.min(box.right, plot.stop ?? Infinity) - x - 2;
  const y = (box.top + box.bottom) / 2;
  return findFirst(texts, (text): Label | null => {
    const size = [fontSize, FONT_SIZE].find((one) => textWidth(text, 'value', one) <= room);
    return size ? { text, x, y, size, align: 'left' } : null;
  });
}

/** A follower's stripe has only its term's colour. */
export function layOutStates(
  drawing: Drawing,
  { phase }: LiveFigure,
  calls: readonly BarMark[],
): BandMark[] {
  const { guide } = drawing.traceIndex.trace.data;
  return getLaneBoxes(drawing).states.map(({ row, box, interval }) => {
    const { term, stance, states, endStep } = interval;
    const tally = endStep < 0 && row.lane === phase?.lane ? phase.texts : [];
    const names = [states.join(', '), ...states.slice(-1)].filter(Boolean);
    const hasTerm = term !== null && !guide?.words?.leadsAcrossTerms;
    const withTerm = hasTerm
      ? names.map((name) => `${name}, ${getTermName(guide, row.name)} ${term}`)
      : [];
    const texts =
      stance === 'follows'
        ? []
        : [...tally, ...withTerm, ...names, ...names.map((name) => name.replace(/:.*/, ''))];
    const label = fitAtEnd(drawing, findUncovered(drawing, row, box, calls), texts);
    return { ...box, tone: 'state', term, stance, label, hasGround: stance === null };
  });
}

/** Returns a state's box after its last value or call's label, and before a pause at its end. */
function findUncovered(drawing: Drawing, row: Row, box: Box, calls: readonly BarMark[]): Box {
  const { plot, traceIndex } = drawing;
  let { left, right } = box;
  for (const { label } of calls) {
    if (label && Math.abs(label.y - row.y) < LINE_HEIGHT && label.x < right)
      left = Math.max(left, label.x + textWidth(label.text, 'value', label.size) + PADDING);
  }
  for (const value of getLaneBoxes(drawing).values) {
    if (value.row === row && value.box.left < right) left = Math.max(left, value.box.right);
  }
  for (const { lane, from, until } of traceIndex.outages) {
    if (lane !== row.lane || plot.x(from) >= right) continue;
    if (plot.x(until) >= right) right = plot.x(from);
    else left = Math.max(left, plot.x(until));
  }
  return { ...box, left, right };
}

/** Arrows crowd the start of a state, and the end of the latest one is beside the present. */
function fitAtEnd(drawing: Drawing, box: Box, texts: readonly string[]): Label | null {
  const label = fitText(drawing, box, texts);
  const x = Math.min(box.right, drawing.plot.stop ?? Infinity) - PADDING;
  return label && drawing.placer.restore({ ...label, x, align: 'right' }, 'value');
}

/** The text leaves room for a crash's disc. */
export function layOutOutages(drawing: Drawing): OutageMark[] {
  return outages.layOut({ ...drawing, furniture: 'bare' }).map((box) => ({
    ...box,
    label: fitAtEnd(drawing, { ...box, left: box.left + 2 * STEP_RADIUS }, [box.kind]),
  }));
}

export function layOutWaits(drawing: Drawing, { waits }: LiveFigure): WaitMark[] {
  const { plot, placer } = drawing;
  return waits.flatMap(({ from, until, texts }) => {
    const row = plot.rowOf(from) ?? plot.rowOf(until);
    if (!row) return [];
    const top = row.y + row.half + 2;
    const right = until < 0 ? plot.area.right : plot.xOf(until);
    const box = { left: plot.xOf(from), right, top, bottom: top + LINE_HEIGHT };
    placer.block(box);
    return { ...box, until, label: fitText(drawing, box, texts) };
  });
}
