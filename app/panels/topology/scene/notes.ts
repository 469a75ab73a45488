/**
 * Placement of the text around the nodes, the most important first. A text takes the first free
 * place, gets shorter if there is none, and is left out as a last resort. Messages are ignored, so
 * that nothing moves while they pass.
 */
import { range } from 'd3-array';
import { getWindow } from '../../../model/axis/window.ts';
import {
  boxAround,
  contains,
  type Box,
  type Label,
  type Point,
} from '../../../model/canvas/geometry.ts';
import { findFirst, LabelPlacer, textWidth } from '../../../model/canvas/label-placer.ts';
import { formatTimerName } from '../../../model/text/format-data.ts';
import { onCircle } from '../../systems/shared/circle.ts';
import { pointOn, type LinkCurve } from './curve.ts';
import type { Stage, TimerMark } from './scene.ts';
import {
  findEnds,
  findBand,
  getBodyBox,
  HALO,
  limit,
  listBands,
  listControls,
  listDividerBoxes,
} from './seats.ts';
import type { Body, Direction, Layout } from './seats.ts';
import type { Ink, NodeLook, Note } from './looks.ts';
import { fitName } from './fit-name.ts';
import { describeSide, type Votes } from './voters.ts';

export interface NoteMark {
  readonly box: Box;
  readonly lines: readonly Label[];
  readonly ink: Ink;
  /** Dots below the lines. */
  readonly votes: Votes | null;
}

export const NOTE_SIZE = 15;
export const NOTE_LINE = 19;
/** The distance between two dots. */
export const VOTE_PITCH = 15;

/** @param timer the timer to name */
export function placeNotes(
  stage: Stage,
  votes: readonly LinkCurve[],
  timer: TimerMark | undefined,
): NoteMark[] {
  const { layout, looks } = stage;
  if (layout.isSliding) return [];
  const placer = createPlacer(layout);
  const placeAll = (isSoft: boolean) =>
    looks.map((look, lane) => {
      const body = layout.at[lane];
      const isDue = body && body.radius > 0 && (look.note.ink === 'soft') === isSoft;
      return isDue ? placeNodeNote(placer, layout, body, look) : null;
    });
  return [
    ...placeCounts(placer, stage),
    ...placeAll(false),
    ...placeAll(true),
    ...votes.map((curve) => placeVote(placer, curve)),
    ...placeSpares(placer, stage),
    timer ? placeTimerName(placer, stage, timer) : null,
  ].filter((mark) => mark !== null);
}

/** Returns a placer that keeps clear of the nodes, the buttons, the partitions and a job ring. */
export function createPlacer(layout: Layout): LabelPlacer {
  const { room, at, dial } = layout;
  const placer = new LabelPlacer({
    left: EDGE,
    right: room.width - EDGE,
    top: EDGE,
    bottom: room.height - EDGE,
  });
  for (const body of at) if (body.radius > 0) placer.block(getBodyBox(body, 2));
  for (const box of [...listControls(layout), ...listDividerBoxes(layout)]) placer.block(box);
  for (let step = 0; dial && step < DIAL_STEPS; step++) {
    const side = 0.8 * dial.width;
    placer.block(boxAround(onCircle(dial, (step / DIAL_STEPS) * 2 * Math.PI), side, side));
  }
  return placer;
}

const EDGE = 3;
const DIAL_STEPS = 48;

interface Content extends Pick<NoteMark, 'ink' | 'votes'> {
  readonly texts: readonly string[];
}

/** Returns the centres to try for a box of this size. */
type ListCentres = (width: number, height: number) => readonly Point[];

function place(placer: LabelPlacer, content: Content, listCentres: ListCentres): NoteMark | null {
  const { texts, ink, votes } = content;
  const widths = texts.map((text) => textWidth(text, 'value', NOTE_SIZE));
  const width = Math.max(...widths, (votes?.voters ?? 0) * VOTE_PITCH) + 6;
  const height = (texts.length + Number(votes !== null)) * NOTE_LINE;
  const centre = listCentres(width, height).find((one) =>
    placer.isFree(boxAround(one, width, height)),
  );
  if (!centre) return null;
  const box = boxAround(centre, width, height);
  placer.block(box);
  const lines = texts.map((text, row): Label => {
    const y = box.top + (row + 0.5) * NOTE_LINE;
    return { text, x: centre.x, y, align: 'center', size: NOTE_SIZE };
  });
  return { box, lines, ink, votes };
}

/** A count stands as near to its partition as it can, and then as far left. */
function placeCounts(placer: LabelPlacer, { layout, moment }: Stage): (NoteMark | null)[] {
  const bands = listBands(layout);
  const shared = layout.at.filter(({ isShared }) => isShared).map(({ x, radius }) => x + radius);
  return layout.sides.map((lanes, side) => {
    const { left: start, top, bottom, right } = bands[side]!;
    const gap = Math.min(NOTE_LINE / 2 + 3, (bottom - top) / 2);
    const [near, far] = side === 0 ? [bottom - gap, top + gap] : [top + gap, bottom - gap];
    const ys = [...range(near, far, side === 0 ? -8 : 8), far];
    const lefts = range(6 + Math.max(start, ...shared), right, 12);
    const texts = describeSide(moment, lanes);
    const placeAt = (y: number, starts: readonly number[]) =>
      findFirst(texts, (text) =>
        place(placer, { texts: [text], ink: 'wall', votes: null }, (width) =>
          starts.map((left) => ({ x: left + width / 2, y })),
        ),
      );
    return findFirst(ys, (y) => placeAt(y, lefts.slice(0, 1)) ?? placeAt(y, lefts));
  });
}

function placeNodeNote(placer: LabelPlacer, layout: Layout, body: Body, look: NodeLook) {
  const { name, note, votes, hasTimers } = look;
  const places = listAnchors(body, getBodyBox(body, hasTimers ? HALO + 1 : 4), layout);
  const choices = listLines(note, fitName(name, body).text === name ? [] : [name]);
  const contents = [
    ...(votes ? [...choices, []] : []).map((texts) => ({ texts, votes })),
    ...choices.map((texts) => ({ texts, votes: null })),
  ];
  return findFirst(contents, (content) =>
    place(placer, { ...content, ink: note.ink }, (width, height) =>
      places
        .flatMap(([anchor, direction]) => listBeside(anchor, direction, { width, height }, layout))
        .filter((centre) => contains(findBand(layout, body), centre)),
    ),
  );
}

/** The places to try after each first choice. */
const FALLBACKS: Readonly<Record<Direction, Direction[]>> = {
  above: ['right', 'left', 'below'],
  below: ['right', 'above', 'left'],
  left: ['right', 'below', 'above'],
  right: ['left', 'below', 'above'],
};

/** Lists what a node's note may stand beside, and on which side. */
function listAnchors(
  { facing, commands, isShared }: Body,
  box: Box,
  { shape }: Layout,
): [Box, Direction][] {
  if (commands && isShared) return [[{ ...box, left: commands.left }, facing]];
  // Between two rows, a note could belong to either client. It stays with the buttons instead.
  if (commands && shape === 'rows')
    return [
      [commands, facing],
      [box, 'right'],
    ];
  // A client's links leave to the right.
  const others: Direction[] = commands ? ['above'] : FALLBACKS[facing];
  return [...new Set([facing, ...others])].map((direction) => [box, direction]);
}

const MAX_NOTE_WIDTH = 190;

/** @param title the node's name, if it does not fit inside */
function listLines({ texts, detail = '' }: Note, title: readonly string[]): string[][] {
  const choices = [...texts.map((text) => [text, detail]), ...texts.map((text) => [text]), []];
  return choices
    .filter((lines) => lines.every((text) => textWidth(text, 'words') < MAX_NOTE_WIDTH))
    .map((lines) => [...title, ...lines.filter((text) => text !== '')])
    .filter(({ length }) => length > 0);
}

/** Above or below a node, a text may shift sideways as long as it spans the node's centre. */
function listBeside(
  { left, right, top, bottom }: Box,
  direction: Direction,
  { width, height }: Layout['room'],
  { room }: Layout,
): Point[] {
  const middle = { x: (left + right) / 2, y: (top + bottom) / 2 };
  if (direction === 'left') return [{ ...middle, x: left - width / 2 }];
  if (direction === 'right') return [{ ...middle, x: right + width / 2 }];
  const y = direction === 'above' ? top - height / 2 - 1 : bottom + height / 2 + 1;
  return [0, 0.2, -0.2].map((shift) => {
    return {
      x: limit(middle.x + shift * width, width / 2 + EDGE + 2, room.width - width / 2 - EDGE - 1),
      y,
    };
  });
}

/** A spare that is neither drawn nor offered is named while a message travels to it or from it. */
function placeSpares(
  placer: LabelPlacer,
  { trace, moment, layout, looks }: Stage,
): (NoteMark | null)[] {
  const isOffered = moment.partitions.length === 0 && getWindow(trace)?.spares.length === 1;
  if (isOffered) return [];
  const ends = moment.inFlight.flatMap(({ sent }) => {
    const pair = [trace.lane(sent), trace.peerLane(sent)] as const;
    if (pair.some((lane) => lane < 0)) return [];
    return findEnds(layout, ...pair).map((body, end) => ({ body, lane: pair[end]! }));
  });
  const places = new Map(ends.map((end) => [`${end.lane} ${end.body.y}`, end]));
  return [...places.values()].map(({ body, lane }) => {
    if (body.radius > 0) return null;
    const content = { texts: [`spare ${looks[lane]?.name}`], ink: 'soft', votes: null } as const;
    return place(placer, content, (width) => [
      { x: body.x + 10 - width / 2, y: body.y },
      { x: body.x - 14 - width / 2, y: body.y + 11 },
    ]);
  });
}

function placeVote(placer: LabelPlacer, curve: LinkCurve): NoteMark | null {
  const { x, y } = pointOn(curve, 0.5);
  const angle = Math.atan2(curve.end.y - curve.start.y, curve.end.x - curve.start.x);
  return place(placer, { texts: ['vote'], ink: 'reply', votes: null }, (width, height) =>
    [0.75, -0.75].map((side) => ({
      x: x + side * width * Math.sin(angle),
      y: y - side * height * Math.cos(angle),
    })),
  );
}

/** The dash points at the arc. The name is left out where a link could cross it. */
function placeTimerName(placer: LabelPlacer, { layout, trace }: Stage, timer: TimerMark) {
  const body = layout.at[timer.lane]!;
  const box = getBodyBox(body, HALO - 1);
  const taken = layout.at
    .filter(({ x, y }) => Math.abs(y - body.y) < 0.6 * Math.abs(x - body.x))
    .map(({ x }): Direction => (x < body.x ? 'left' : 'right'));
  const name = formatTimerName(timer.name, trace.data.guide?.words);
  const [first, ...rest] = name.split(' ');
  const choices: [Direction, string[]][] = [
    ['right', [`– ${name}`]],
    ['right', [`– ${first}`, ...rest]],
    ['left', [`${name} –`]],
  ];
  const free = choices.filter(([direction]) => !taken.includes(direction));
  return findFirst(free, ([direction, texts]) =>
    place(placer, { texts, ink: 'soft', votes: null }, (width, height) =>
      listBeside(box, direction, { width, height }, layout),
    ),
  );
}
