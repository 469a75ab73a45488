/**
 * Seats in horizontal bands, one for each side of a partition. The clients stand on the left. The
 * servers stand on an ellipse, or in a grid if the band is too low for one.
 *
 *      B      S1
 *          S5    S2
 *     ╱╱╱╱╱╱╱╱╱╱╱╱╱╱╱
 *      A   S3    S4
 */
import { distance, overlaps, type Box } from '../../../model/canvas/geometry.ts';
import type { StageSize } from './layout.ts';
import { HALO, type Seat } from './seats.ts';

export type Seats = (readonly [lane: number, seat: Seat])[];

export interface Band {
  readonly box: Box;
  readonly lanes: readonly number[];
}

export interface SeatingRules {
  readonly room: StageSize;
  readonly clients: readonly number[];
  /** The clients that reach every side. */
  readonly shared: readonly number[];
  /** The lanes that have buttons. */
  readonly commanded: readonly number[];
  /** No node may stand here. */
  readonly button?: Box;
  /** Half the width of the server with the longest name. */
  readonly halfName?: number;
}

const MAX_RADIUS = 33;
export const BUTTON_HEIGHT = 34;
/** The height of a note, and of a side's count beside its partition. */
const NOTE = 22;
const MIN_ELLIPSE_RADIUS = 13;
/** The width of the clients' column, with and without buttons. */
const WIDE_COLUMN = 152;
const COLUMN = 116;

/** Returns the width of the clients' column. */
export function measureColumn({ room, clients, shared, commanded }: SeatingRules): number {
  const wanted = commanded.length > 0 ? WIDE_COLUMN : COLUMN;
  return clients.length + shared.length === 0 ? 0 : Math.min(wanted, 0.47 * room.width);
}

/** The servers of all bands have about the same size. */
export function seatInBands(bands: readonly Band[], rules: SeatingRules): Seats {
  const { room, clients, shared } = rules;
  const column = measureColumn(rules);
  const seatAllServers = (most: number): Seats =>
    bands.flatMap(({ box, lanes }) => {
      const servers = lanes.filter((lane) => !clients.includes(lane));
      // Shared clients push the counts out of their column.
      const counts = shared.length > 0 && box.bottom - box.top > 3.5 * NOTE ? NOTE : 0;
      const edge = box.top > 0 ? { top: box.top + counts } : { bottom: box.bottom - counts };
      const free = { ...box, ...edge, left: Math.max(box.left, column) };
      return seatServers({ lanes: servers, box: free }, most, rules);
    });
  const smallest = Math.min(...seatAllServers(MAX_RADIUS).map(([, { radius }]) => radius));
  return [
    ...seatAllServers(Math.min(MAX_RADIUS, smallest + 8)),
    ...bands.flatMap(({ box, lanes }) => {
      const own = lanes.filter((lane) => clients.includes(lane));
      const free = keepFromDividers(box, shared.length > 0 ? BUTTON_HEIGHT / 2 : 0, room);
      return seatClients({ lanes: own, box: { ...free, right: column } }, rules);
    }),
  ];
}

export function keepFromDividers(box: Box, gap: number, { height }: StageSize): Box {
  const { top, bottom } = box;
  return {
    ...box,
    top: top > 0 ? top + gap : top,
    bottom: bottom < height ? bottom - gap : bottom,
  };
}

function seatServers(
  { lanes, box }: Band,
  most: number,
  { button, room, halfName = 0 }: SeatingRules,
): Seats {
  if (lanes.length === 0) return [];
  const isInWay = button !== undefined && overlaps(button, box);
  // A button on a partition takes no more room than the notes. A button in the corner does.
  const isInCorner = isInWay && button.top > box.top && box.bottom === room.height;
  const free = isInCorner ? { ...box, bottom: button.top + 4 } : box;
  // One or two nodes give up the room for their notes before they shrink much.
  const least = lanes.length > 2 ? MIN_ELLIPSE_RADIUS : 0.7 * most;
  for (let radius = most; radius >= least; radius--) {
    const seats = seatOnEllipse({ lanes, box: free }, radius, halfName);
    if (seats) return seats;
  }
  return seatInGrid({ lanes, box: isInWay ? { ...box, right: button.left } : box }, most);
}

/** Goes clockwise from the top. Returns null if the messages between two nodes have no room. */
function seatOnEllipse({ lanes, box }: Band, radius: number, halfName: number): Seats | null {
  const { length } = lanes;
  const width =
    box.right -
    box.left -
    2 * Math.max(32, halfName + HALO, radius + HALO + ([2, 4].includes(length) ? 22 : 5));
  const height = box.bottom - box.top - 2 * (radius + HALO + NOTE + 2);
  if (width < 0 || height < 0 || (length > 2 && height < 1.5 * radius)) return null;
  // An even number of nodes needs less height with two of them at the top.
  const start = length === 2 || length === 4 || (length % 2 === 0 && height < width) ? -0.5 : 0;
  const angles = lanes.map((_, place) => ((place + start) / length) * 2 * Math.PI);
  const across = Math.min(
    width,
    [2, 4].includes(length) ? Math.max(220, 0.8 * height) : Math.max(2 * height, 80 * length),
  );
  const xs = spread(angles.map(Math.sin), (box.left + box.right) / 2, across);
  const down = Math.min(
    height,
    Math.max(0.75 * height, height - 32),
    (length > 4 ? 1.3 : 1) * across,
  );
  const ys = spread(angles.map(Math.cos), (box.top + box.bottom) / 2, -down);
  const seats = angles.map((angle, place): Seat => {
    const facing = length > 2 && Math.cos(angle) > 0.1 ? 'above' : 'below';
    return { x: xs[place]!, y: ys[place]!, radius, facing };
  });
  const isCrowded = seats.some((seat, place) =>
    seats.slice(place + 1).some((other) => distance(seat, other) < 3.8 * radius),
  );
  return isCrowded ? null : seats.map((seat, place) => [lanes[place]!, seat]);
}

/** Scales values so that they span a length around a middle. */
function spread(values: readonly number[], middle: number, length: number): number[] {
  const low = Math.min(...values);
  const high = Math.max(...values);
  if (high - low < 1e-6) return values.map(() => middle);
  return values.map((value) => middle + length * ((value - low) / (high - low) - 0.5));
}

/** Chooses the number of rows that gives the largest nodes. */
function seatInGrid({ lanes, box }: Band, most: number): Seats {
  const width = box.right - box.left;
  const height = box.bottom - box.top;
  const cells = lanes.map((_, index) => {
    return Math.min(height / (index + 1), width / Math.ceil(lanes.length / (index + 1)));
  });
  const cell = Math.max(...cells);
  const rows = cells.indexOf(cell) + 1;
  const columns = Math.ceil(lanes.length / rows);
  const radius = Math.min(most, Math.max(0.3 * cell, Math.min(14, cell / 2 - 1)));
  const lift = height / rows >= 2 * (radius + HALO) + NOTE ? NOTE / 2 : 0;
  return lanes.map((lane, place) => {
    const x = box.left + (((place % columns) + 0.5) * width) / columns;
    const y = box.top + ((Math.floor(place / columns) + 0.5) * height) / rows - lift;
    return [lane, { x, y, radius, facing: 'below' }];
  });
}

/** The height of a client above its note. */
const TALL = 120;
/** The height of a client beside its note. */
const LOW = 84;
/** The height of a client beside its button. */
const FLAT = 30;

/** The clients keep away from the partitions, where the counts are. */
function seatClients({ lanes, box }: Band, { room, commanded }: SeatingRules): Seats {
  const hasDividerAbove = box.top > 0;
  const hasDividerBelow = box.bottom < room.height;
  const top = box.top + (hasDividerAbove ? NOTE + 4 : 4);
  const bottom = box.bottom - (hasDividerBelow ? NOTE + 4 : 4);
  const area = bottom - top >= FLAT * lanes.length ? { ...box, top, bottom } : box;
  const slot = (area.bottom - area.top) / lanes.length;
  if (slot < FLAT) return seatInGrid({ lanes, box }, MIN_ELLIPSE_RADIUS);
  const height = [TALL, LOW].find((one) => one <= slot) ?? Math.min(slot, BUTTON_HEIGHT + 4);
  const margin = Math.min(20, (slot - height) / 2);
  const travel = area.bottom - area.top - height - 2 * margin;
  const alone = (1 + Number(hasDividerAbove) - Number(hasDividerBelow)) / 2;
  return lanes.map((lane, place) => {
    const y = area.top + margin + travel * (lanes.length > 1 ? place / (lanes.length - 1) : alone);
    const { commands, ...seat } = seatClient(y, height, box.right);
    if (commanded.includes(lane)) return [lane, { ...seat, commands }];
    return [lane, { ...seat, x: box.right / 2, facing: 'below' }];
  });
}

function seatClient(top: number, height: number, right: number): Seat & { commands: Box } {
  const left = 8;
  const bottom = top + height - 2;
  const commands = { left, right, top: bottom - BUTTON_HEIGHT, bottom };
  if (height === TALL)
    return { x: (left + right) / 2, y: top + 28, radius: 27, facing: 'below', commands };
  // The note or the button comes first, so that no link crosses it.
  if (height === LOW) return { x: right - 21, y: top + 22, radius: 21, facing: 'left', commands };
  const radius = height / 2 - 2;
  const beside = { ...commands, right: right - 2 * radius - 6, top: top + 2 };
  return { x: right - radius, y: top + height / 2, radius, facing: 'below', commands: beside };
}
