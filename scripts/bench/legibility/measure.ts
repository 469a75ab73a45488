/**
 * Legibility of one run's diagram. It uses the page's own layout and painter, without a browser.
 *
 *   steep     A message is steep if less than 12 px of its width are in the plot, or it is hidden.
 *   labelled  It has a label that is turned by at most 45 degrees and overlaps no other text. One
 *             label serves all messages of a type that one event causes, such as a broadcast.
 *   legible   It is labelled and not steep.
 */
import { boxAround, crossesBox, type Label } from '../../../app/model/canvas/geometry.ts';
import type { OpenRun } from '../../../app/model/run/open-run.ts';
import type { ArrowMark } from '../../../app/timeline/marks/arrow-layout.ts';
import type { Scene } from '../../../app/timeline/scene.ts';
import { findRequiredMessages, listStepEvents } from './messages.ts';
import { layOutOpeningScene } from './opening-scene.ts';
import { findOverlappingPairs, findPaintedLabel, isOverlapping } from './painted-texts.ts';
import { listPaintedTexts, type PaintedText } from './painted-texts.ts';
import { WINDOW, type DiagramSize } from './size.ts';

export interface Legibility {
  readonly lesson: string;
  /** The visible diagram's share of the window's area. */
  readonly windowShare: number;
  readonly key: MessageShares;
  readonly important: MessageShares;
  /** The important messages that are not legible, in the order of sending. */
  readonly illegible: readonly IllegibleMessage[];
  readonly hasAllStepsInside: boolean;
  readonly hasNumberedSteps: boolean;
  readonly labels: LabelCounts;
  /** The pairs of texts that overlap anywhere in the scene. */
  readonly overlaps: readonly (readonly [PaintedText, PaintedText])[];
}

/** The shares are NaN if there are no messages. */
interface MessageShares {
  readonly count: number;
  readonly steep: number;
  readonly labelled: number;
  readonly legible: number;
}

interface IllegibleMessage {
  /** The send event. */
  readonly sent: number;
  readonly isKey: boolean;
  /** The first of these that applies. */
  readonly reason: 'hidden' | 'steep' | 'unlabelled';
}

/** Counts of the labels of all arrows. */
interface LabelCounts {
  readonly all: number;
  readonly level: number;
  /** Level labels that another arrow in the foreground crosses. */
  readonly crossed: number;
  /** Labels that are turned by more than 45 degrees. */
  readonly turned: number;
}

const MIN_WIDTH = 12;
const MAX_TURN = Math.PI / 4 + 1e-9;
/** Space around a label's text in which an arrow counts as crossing it, both sides together. */
const LABEL_PADDING = { width: 4, height: 3 } as const;

/** @param scene defaults to the scene with which the run opens */
export function measureLegibility(
  run: OpenRun,
  size: DiagramSize,
  scene: Scene = layOutOpeningScene(run, size),
  texts: readonly PaintedText[] = listPaintedTexts(scene),
): Legibility {
  const { key, important } = findRequiredMessages(run);
  const judged = judgeMessages(run, scene, texts).filter(({ message }) => important.has(message));
  const steps = listStepEvents(run);
  return {
    lesson: run.lesson.id,
    windowShare: (size.width * size.visibleHeight) / (WINDOW.width * WINDOW.height),
    key: computeShares(judged.filter(({ message }) => key.has(message))),
    important: computeShares(judged),
    illegible: judged
      .filter(({ isSteep, isLabelled }) => isSteep || !isLabelled)
      .map(({ message, sent, isHidden, isSteep }) => ({
        sent,
        isKey: key.has(message),
        reason: isHidden ? 'hidden' : isSteep ? 'steep' : 'unlabelled',
      })),
    hasAllStepsInside: hasAllStepsInside(run, scene, size),
    hasNumberedSteps: steps.length > 0 && scene.steps.length >= new Set(steps).size,
    labels: countLabels(scene, texts),
    overlaps: findOverlappingPairs(texts),
  };
}

export function hasAllStepsInside(run: OpenRun, scene: Scene, size: DiagramSize): boolean {
  return listStepEvents(run).every((event) => isInside(event, scene, size));
}

interface JudgedMessage {
  readonly message: number;
  readonly sent: number;
  readonly isHidden: boolean;
  readonly isSteep: boolean;
  readonly isLabelled: boolean;
}

function judgeMessages(
  { trace, spans }: OpenRun,
  scene: Scene,
  texts: readonly PaintedText[],
): readonly JudgedMessage[] {
  const getBroadcast = (sent: number): string => `${trace.cause(sent)} ${trace.type(sent)}`;
  const labelled = new Set(
    scene.arrows
      .filter(({ label }) => label && isReadable(label, texts))
      .map(({ sent }) => getBroadcast(sent)),
  );
  const arrows = new Map(scene.arrows.map((arrow) => [arrow.message, arrow]));
  return spans.messages.map(({ sent }, message) => {
    const arrow = arrows.get(message);
    return {
      message,
      sent,
      isHidden: !arrow,
      isSteep: !arrow || measureWidth(arrow, scene) < MIN_WIDTH,
      isLabelled: arrow !== undefined && labelled.has(getBroadcast(sent)),
    };
  });
}

function isReadable(label: Label, texts: readonly PaintedText[]): boolean {
  const own = findPaintedLabel(texts, label);
  if (!own || isTurned(own)) return false;
  return !texts.some((other) => other !== own && isOverlapping(own, other));
}

function isTurned({ turn }: PaintedText): boolean {
  return Math.abs(turn) > MAX_TURN;
}

/** Returns the width of the part of an arrow that is in the plot. */
function measureWidth({ points }: ArrowMark, { plot: { area } }: Scene): number {
  const xs = points.map(({ x }) => Math.max(area.left, Math.min(area.right, x)));
  return Math.max(...xs) - Math.min(...xs);
}

function computeShares(messages: readonly JudgedMessage[]): MessageShares {
  const share = (predicate: (message: JudgedMessage) => boolean): number =>
    messages.filter(predicate).length / messages.length;
  return {
    count: messages.length,
    steep: share(({ isSteep }) => isSteep),
    labelled: share(({ isLabelled }) => isLabelled),
    legible: share(({ isLabelled, isSteep }) => isLabelled && !isSteep),
  };
}

function isInside(event: number, { plot }: Scene, { visibleHeight }: DiagramSize): boolean {
  const x = plot.xOf(event);
  const y = plot.rowOf(event)?.y ?? 0;
  return x >= plot.area.left - 0.5 && x <= plot.area.right + 0.5 && y <= visibleHeight;
}

function countLabels({ arrows }: Scene, texts: readonly PaintedText[]): LabelCounts {
  const labelled = arrows.flatMap((arrow) => {
    const text = arrow.label && findPaintedLabel(texts, arrow.label);
    return text ? [{ arrow, text }] : [];
  });
  const level = labelled.filter(({ text }) => text.turn === 0);
  const foreground = arrows.filter(({ idle, isBackground }) => !idle && !isBackground);
  const crossed = level.filter(({ arrow, text }) => {
    const { width, height } = LABEL_PADDING;
    const box = boxAround(text, text.width + width, text.fontSize + height);
    return foreground.some((other) => other !== arrow && crossesBox(other.points, box));
  });
  return {
    all: labelled.length,
    level: level.length,
    crossed: crossed.length,
    turned: labelled.filter(({ text }) => isTurned(text)).length,
  };
}
