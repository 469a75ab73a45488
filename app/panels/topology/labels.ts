/**
 * Message labels, shown while playback is paused: the content, and the reason for a delay or a
 * loss.
 */
import { boxAbout, type Point, type Label } from '../../canvas/geometry.ts';
import { firstOf, Room, type Face, type Spot } from '../../canvas/room.ts';
import type { Layout } from './layout.ts';
import type { MessageMark, Traffic } from './scene.ts';

export interface Wording {
  readonly label: Label;
  readonly of: 'message' | 'held' | 'loss';
}

/** With more messages, labels would be unreadable. */
const MOST = 40;

export function labelsOf({ messages, losses }: Traffic, layout: Layout): readonly Wording[] {
  if (messages.length + losses.length > MOST) return [];
  const room = roomOf(layout);
  for (const { at } of [...messages, ...losses]) room.block(boxAbout(at, 16, 16));
  const lost = freshest(losses).flatMap(({ at, words }) =>
    worded('loss', place(room, at, [words], 'words')),
  );
  const held = messages.flatMap((mark) =>
    mark.held === '' ? [] : worded('held', place(room, mark.at, [mark.held], 'words')),
  );
  const said = messages.flatMap((mark) => worded('message', placeBeside(room, mark)));
  return [...lost, ...held, ...said];
}

/** Labels each reason once, at its latest ✕. */
function freshest(losses: Traffic['losses']): Traffic['losses'] {
  return [...new Map(losses.map((loss) => [loss.words, loss])).values()];
}

/** Keeps labels clear of nodes and their captions. */
function roomOf({ at, size, room: { width, height } }: Layout): Room {
  const room = new Room({ left: 4, right: width - 4, top: 4, bottom: height - 4 });
  const { radius, aside, above, below } = size;
  for (const { x, y } of at) {
    room.block(boxAbout({ x, y }, 2 * Math.max(radius, above), 2 * Math.max(radius, above)));
    room.block({ left: x - aside, right: x + aside, top: y, bottom: y + below });
  }
  return room;
}

function worded(of: Wording['of'], label: Label | null): Wording[] {
  return label ? [{ label, of }] : [];
}

/** Places a label next to a message. Duplicates get no label. */
function placeBeside(room: Room, { words, at, copy }: MessageMark): Label | null {
  return copy ? null : place(room, at, words, 'code');
}

/** Offset that clears a message's arrowhead. */
const ASIDE = 17;

function place(room: Room, at: Point, words: readonly string[], face: Face): Label | null {
  const { x, y } = at;
  const spots: readonly Spot[] = [
    { x: x + ASIDE, y, align: 'left' },
    { x: x - ASIDE, y, align: 'right' },
    { x, y: y - 20, align: 'center' },
    { x, y: y + 20, align: 'center' },
    { x: x + ASIDE, y: y + 12, align: 'left' },
    { x: x - ASIDE, y: y - 12, align: 'right' },
  ];
  return firstOf(words, (text) => firstOf(spots, (spot) => room.place(text, face, spot)));
}
