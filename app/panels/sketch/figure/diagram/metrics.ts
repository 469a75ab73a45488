/** The sizes of a diagram's figure that do not depend on the positions of its events. */
import { getItem } from '../../../../../sim-core/base/checked.ts';
import { formatVector } from '../../../../../sim-core/sketches/notation/answer-key.ts';
import { listStops, type Stop } from '../../../../../sim-core/sketches/diagram/columns.ts';
import type { Diagram, DiagramEvent } from '../../../../../sim-core/sketches/notation/diagram.ts';
import { FONT_SIZE, textWidth } from '../../../../model/canvas/label-placer.ts';
import { NAME_SIZE } from '../scene/scene.ts';

export interface Metrics {
  readonly diagram: Diagram;
  readonly lanes: readonly (readonly Stop[])[];
  readonly ys: readonly number[];
  /** The depth of the tags beside a lane. */
  readonly band: number;
  /** The distance between two lanes. */
  readonly gap: number;
  /** The distances from the middle of a gap at which a line can run level, clear of all tags. */
  readonly tracks: readonly number[];
  /** The y at which a cut's line starts. */
  readonly cutTop: number;
  /** By event. Hidden stamps keep their room, so that nothing moves when they appear. */
  readonly tags: readonly Tag[];
  /** By event, the messages that it receives or that it sends to nobody. */
  readonly arrows: readonly (readonly number[])[];
}

/** The text at an event: its name and its stamps, from the dot outwards. */
export interface Tag {
  readonly lines: readonly TagLine[];
  readonly width: number;
}

interface TagLine {
  readonly text: string;
  readonly size: number;
  readonly width: number;
}

/** The distance from a lane to its tags, which leaves room for a ring around a dot. */
export const TAG_OFFSET = 11;
export const LEADING = 2;
export const CUT_END = 18;

/** A long diagram has more long arrows, which need more room between two bands of tags. */
const LONG_DIAGRAM = 30;
const TRACKS = { short: [0, -7, 7], long: [0, -18, 18, -9, 9] } as const;
const MIN_BAND = 32;
const CUT_NAME = 22;

export function measureDiagram(diagram: Diagram): Metrics {
  const { events, messages, processes, cuts } = diagram;
  const tags = events.map((event) => createTag(diagram, event));
  const depths = tags.map(({ lines }) => lines.reduce((sum, { size }) => sum + size + LEADING, 0));
  const band = Math.max(CUT_END, TAG_OFFSET + Math.max(0, ...depths));
  const tracks = events.length > LONG_DIAGRAM ? TRACKS.long : TRACKS.short;
  const gap = 2 * (Math.max(MIN_BAND, band) + Math.max(...tracks) + 3);
  const cutTop = 6 + (cuts.length > 0 ? CUT_NAME : 0);
  const ys = processes.map((_, process) => cutTop + band + process * gap);
  const arrows = events.map((): number[] => []);
  messages.forEach(({ send, receive }, index) => getItem(arrows, receive ?? send).push(index));
  return { diagram, lanes: listStops(diagram), ys, band, gap, tracks, cutTop, tags, arrows };
}

/** Returns the stamps that the diagram asks for: `3 [2,1,0]`. */
export function formatStamp({ asked }: Diagram, { lamport, vector }: DiagramEvent): string {
  const stamps = { lamport: String(lamport), vector: formatVector(vector) };
  const clocks = (['lamport', 'vector'] as const).filter((clock) => asked.clocks.includes(clock));
  return clocks.map((clock) => stamps[clock]).join(' ');
}

/** Returns the side of a lane that faces the other lanes: 1 for below, and -1 for above. */
export function getInnerSide({ ys }: Metrics, process: number): 1 | -1 {
  return process > 0 && process === ys.length - 1 ? -1 : 1;
}

function createTag(diagram: Diagram, event: DiagramEvent): Tag {
  const { name, isNamed } = event;
  const stamp = formatStamp(diagram, event);
  // A hidden stamp's room must not depend on its digits. A bracket is as narrow as an r.
  const room = textWidth(stamp.replace(/\d/g, '0').replace(/[[\]]/g, 'r'), 'words');
  const lines = [
    { text: isNamed ? name : '', size: NAME_SIZE, width: textWidth(name, 'value', NAME_SIZE) },
    { text: stamp, size: FONT_SIZE, width: room },
  ].filter(({ text }) => text !== '');
  return { lines, width: Math.max(0, ...lines.map(({ width }) => width)) };
}
