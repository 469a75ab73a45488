/**
 * Message labels, shown while playback is paused: the content, and the reason for a delay or a
 * loss.
 */
import { boxAround, type Point, type Label } from '../../model/canvas/geometry.ts';
import {
  findFirst,
  LabelPlacer,
  type FontFace,
  type LabelAnchor,
} from '../../model/canvas/label-placer.ts';
import type { Layout } from './layout.ts';
import type { MessageMark, Traffic } from './scene.ts';

export interface TrafficLabel {
  readonly label: Label;
  readonly of: 'message' | 'held' | 'loss';
}

/** With more messages, labels would be unreadable. */
const MAX_LABELLED = 40;

export function placeLabels(
  { messages, losses }: Traffic,
  layout: Layout,
): readonly TrafficLabel[] {
  if (messages.length + losses.length > MAX_LABELLED) return [];
  const room = createRoom(layout);
  for (const { at } of [...messages, ...losses]) room.block(boxAround(at, 16, 16));
  const lost = latestByReason(losses).flatMap(({ at, words }) =>
    tagLabel('loss', place(room, at, [words], 'words')),
  );
  const held = messages.flatMap((mark) =>
    mark.held === '' ? [] : tagLabel('held', place(room, mark.at, [mark.held], 'words')),
  );
  const contents = messages.flatMap((mark) => tagLabel('message', placeBeside(room, mark)));
  return [...lost, ...held, ...contents];
}

/** Labels each reason once, at its latest ✕. */
function latestByReason(losses: Traffic['losses']): Traffic['losses'] {
  return [...new Map(losses.map((loss) => [loss.words, loss])).values()];
}

/** Keeps labels clear of nodes and their captions. */
function createRoom({ at, size, room: { width, height } }: Layout): LabelPlacer {
  const room = new LabelPlacer({ left: 4, right: width - 4, top: 4, bottom: height - 4 });
  const { radius, aside, above, below } = size;
  for (const { x, y } of at) {
    room.block(boxAround({ x, y }, 2 * Math.max(radius, above), 2 * Math.max(radius, above)));
    room.block({ left: x - aside, right: x + aside, top: y, bottom: y + below });
  }
  return room;
}

function tagLabel(of: TrafficLabel['of'], label: Label | null): TrafficLabel[] {
  return label ? [{ label, of }] : [];
}

/** Places a label next to a message. Duplicates get no label. */
function placeBeside(room: LabelPlacer, { words, at, copy }: MessageMark): Label | null {
  return copy ? null : place(room, at, words, 'words');
}

/** Offset that clears a message's arrowhead. */
const ASIDE = 17;

function place(
  room: LabelPlacer,
  at: Point,
  words: readonly string[],
  face: FontFace,
): Label | null {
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
  return findFirst(words, (text) => findFirst(spots, (spot) => room.place(text, face, spot)));
}
