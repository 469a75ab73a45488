/**
 * Message labels: the content, and the reason for a delay or a loss. While the run plays, a label
 * stands still beside the middle of its link for as long as its message is in flight.
 */
import { boxAround, type Point, type Label } from '../../../model/canvas/geometry.ts';
import {
  findFirst,
  type LabelAnchor,
  type LabelPlacer,
} from '../../../model/canvas/label-placer.ts';
import { pointOn } from './curve.ts';
import { findDividerFraction } from './links.ts';
import { createPlacer, NOTE_SIZE } from './notes.ts';
import { isRoutine } from './routine.ts';
import { isExplained, type Ground, type MessageMark, type Stage, type Traffic } from './scene.ts';

export interface TrafficLabel {
  readonly label: Label;
  readonly of: 'request' | 'reply' | 'held' | 'loss';
}

/** The label of each message in flight, or null if it has none. */
export type PlayingLabels = ReadonlyMap<string, TrafficLabel | null>;

/** With more messages, labels would be unreadable. */
const MAX_LABELLED = 40;

/** Places the labels of a paused run. A live run labels only its news, and a broadcast once. */
export function placeLabels(stage: Stage, ground: Ground, traffic: Traffic): TrafficLabel[] {
  const { messages, losses } = traffic;
  const { isLive } = stage.talk;
  if (messages.length + losses.length > MAX_LABELLED) return [];
  const room = createRoom(ground);
  for (const { at } of [...messages, ...losses]) room.block(boxAround(at, 16, 16));
  const unexplained = losses.filter(({ event }) => !isExplained(stage, event));
  const lost = latestByReason(unexplained).flatMap(({ at, words }): TrafficLabel[] => {
    const label = place(room, at, [words]);
    return label ? [{ label, of: 'loss' }] : [];
  });
  const told = new Set<string>();
  const contents = messages.flatMap((mark) => {
    const isOmitted = isLive ? told.has(getSubject(mark)) || !isNews(stage, mark) : mark.copy;
    const label = isOmitted ? null : placeMessage(room, mark, mark.at);
    if (label) told.add(getSubject(mark));
    return label ?? [];
  });
  return [...lost, ...contents];
}

/** Keeps each label of the previous frame, and decides once about each new message. */
export function followLabels(
  stage: Stage,
  ground: Ground,
  { messages }: Traffic,
  before: PlayingLabels,
): PlayingLabels {
  if (stage.layout.isSliding || messages.length > MAX_LABELLED) return new Map();
  // Events are numbered anew in each window of a live run.
  const marks = new Map(
    messages.map((mark) => [
      `${stage.trace.at(mark.event)} ${mark.lane} ${mark.peer} ${getSubject(mark)}`,
      mark,
    ]),
  );
  const labels = new Map([...before].filter(([key]) => marks.has(key)));
  if (labels.size === marks.size) return labels;
  const room = createRoom(ground);
  const told = new Set<string>();
  for (const [key, kept] of labels) {
    if (!kept) continue;
    room.restore(kept.label, 'words');
    told.add(getSubject(marks.get(key)!));
  }
  for (const [key, mark] of marks) {
    if (labels.has(key)) continue;
    const { curve, lane, peer, held } = mark;
    const reach = findDividerFraction(stage.layout, curve, [lane, peer]) ?? 1;
    const at = held === '' ? pointOn(curve, reach / 2) : mark.at;
    const isDue = !told.has(getSubject(mark)) && isNews(stage, mark);
    const label = isDue ? placeMessage(room, mark, at) : null;
    if (label) told.add(getSubject(mark));
    labels.set(key, label);
  }
  return labels;
}

function isNews(stage: Stage, { event, held, copy }: MessageMark): boolean {
  return held !== '' || (!copy && !isRoutine(stage, event));
}

/** The messages of a broadcast have one subject, and so have equal replies to it. */
function getSubject({ words, held }: MessageMark): string {
  return `${words[0]} ${held}`;
}

/** Labels each reason once, at its latest ✕. */
function latestByReason(losses: Traffic['losses']): Traffic['losses'] {
  return [...new Map(losses.map((loss) => [loss.words, loss])).values()];
}

function createRoom({ layout, notes }: Ground): LabelPlacer {
  const room = createPlacer(layout);
  for (const { box } of notes) room.block(box);
  return room;
}

function placeMessage(room: LabelPlacer, mark: MessageMark, at: Point): TrafficLabel | null {
  const { words, held, shape } = mark;
  const texts = held === '' ? words : [...words.map((text) => `${text} (${held})`), held];
  const label = place(room, at, texts);
  return label && { label, of: held === '' ? shape : 'held' };
}

/** Offset that clears a message's arrowhead. */
const ASIDE = 17;

function place(room: LabelPlacer, at: Point, words: readonly string[]): Label | null {
  const { x, y } = at;
  const spots: readonly LabelAnchor[] = [
    { x: x + ASIDE, y, align: 'left' },
    { x: x - ASIDE, y, align: 'right' },
    { x, y: y - 20, align: 'center' },
    { x, y: y + 20, align: 'center' },
    { x: x + ASIDE, y: y + 12, align: 'left' },
    { x: x - ASIDE, y: y - 12, align: 'right' },
    { x: x + 8, y: y - 20, align: 'right' },
    { x: x - 8, y: y - 20, align: 'left' },
    { x: x + 8, y: y + 20, align: 'right' },
    { x: x - 8, y: y + 20, align: 'left' },
  ];
  return findFirst(words, (text) =>
    findFirst(spots, (spot) => room.place(text, 'words', { ...spot, size: NOTE_SIZE })),
  );
}
