/**
 * Seats around a job ring. The Master is at the centre, each member is at its hour, and the other
 * nodes are above or on the left, whichever leaves more room. Under a partition, the ring goes to
 * the acting Master's side if that has a member, and else to the side with the most. A member on
 * another side leaves its seat, but its hours keep its colour.
 */
import { greatest, range } from 'd3-array';
import type { Box, Point } from '../../../model/canvas/geometry.ts';
import { findFirst } from '../../../model/canvas/label-placer.ts';
import { onCircle } from '../../systems/shared/circle.ts';
import { BUTTON_HEIGHT, keepFromDividers } from './bands.ts';
import type { Band, SeatingRules, Seats } from './bands.ts';
import { limit, type Direction, type Seat, type Seating } from './seats.ts';
import type { DialPlan } from './dial-plan.ts';

interface DialSeats {
  readonly band: Band;
  readonly seats: Seats;
  readonly dial: NonNullable<Seating['dial']>;
}

/** The seats of the nodes outside the ring, and the room that they leave. */
interface Margin {
  readonly seats: Seats;
  readonly free: Box;
}

/** On a smaller dial, a message could not pass between two jobs. It is thin, and has no jobs. */
const MIN_RADIUS_WITH_JOBS = 72;
const THIN = 12;
/** On a smaller orbit, the members would touch the Master. */
const MIN_ORBIT = 48;
/** The width of a client with its button, outside the ring. */
const CLIENT_WIDTH = 122;
/** The width of any other node outside the ring. */
const NODE_WIDTH = 68;
const ROW = 46;
const TALL_ROW = 78;
/** The height that a count and Heal take beside a partition. */
const COUNT = 24;

/** Returns null if no side has room for the ring. */
export function seatAroundDial(
  bands: readonly Band[],
  plan: DialPlan,
  rules: SeatingRules,
): DialSeats | null {
  const count = ({ lanes }: Band): number =>
    plan.members.filter(({ lane }) => lanes.includes(lane)).length;
  const isLed = (band: Band): boolean =>
    count(band) > 0 && band.lanes.some((lane) => lane === plan.masters[0]);
  const ranked = bands.toSorted(
    (a, b) => Number(isLed(b)) - Number(isLed(a)) || count(b) - count(a),
  );
  return findFirst(ranked, (band) => seatBand(band, plan, rules));
}

function seatBand(band: Band, plan: DialPlan, rules: SeatingRules): DialSeats | null {
  const members = plan.members.filter(({ lane }) => band.lanes.includes(lane));
  const master = plan.masters.find((lane) => band.lanes.includes(lane));
  if (members.length === 0 && master === undefined) return null;
  const lanes = band.lanes.filter(
    (lane) => lane !== master && !members.some((one) => one.lane === lane),
  );
  const margins = [seatAbove, seatOnLeft].flatMap((seat) => seat({ ...band, lanes }, rules) ?? []);
  const { seats, free } = greatest(margins, (one) => measureHalf(one.free, rules))!;
  const half = measureHalf(free, rules);
  const radius = limit(0.125 * half, 14, 29);
  const width = limit(0.18 * half, 22, 42);
  const orbit = { centre: getCentre(free), radius: half - radius };
  if (orbit.radius < MIN_ORBIT) return null;
  const inside = orbit.radius - radius - 5 - width / 2;
  const hasJobs = inside >= MIN_RADIUS_WITH_JOBS;
  const dial = { ...orbit, hasJobs, ...(hasJobs ? { width, radius: inside } : { width: THIN }) };
  for (const { lane, angle } of members)
    seats.push([lane, { ...onCircle(orbit, angle), radius, facing: chooseFacing(angle, hasJobs) }]);
  const hub = limit(0.3 * inside, 14, 42);
  if (master !== undefined) seats.push([master, { ...orbit.centre, radius: hub, facing: 'below' }]);
  return { band, seats, dial };
}

function getCentre({ left, right, top, bottom }: Box): Point {
  return { x: (left + right) / 2, y: (top + bottom) / 2 };
}

/** Returns the radius of the largest circle in the middle of a box that stays clear of Heal. */
function measureHalf(box: Box, { button }: SeatingRules): number {
  const { x, y } = getCentre(box);
  const toButton = button
    ? Math.hypot(x - limit(x, button.left, button.right), y - limit(y, button.top, button.bottom))
    : Infinity;
  return Math.min(y - box.top - 4, x - box.left - 2, toButton - 7);
}

function seatAbove({ lanes, box }: Band, rules: SeatingRules): Margin {
  const inner = keepFromDividers(box, COUNT, rules.room);
  const free = rules.shared.length > 0 ? inner : box;
  if (lanes.length === 0) return { seats: [], free };
  const bottom = inner.top + (box.bottom - box.top > 480 ? TALL_ROW : ROW);
  return {
    seats: seatInRow({ lanes, box: { ...inner, bottom } }, rules),
    free: { ...free, top: bottom },
  };
}

/** The other nodes stand between the clients, in pairs if need be. Null if they do not fit. */
function seatOnLeft({ lanes, box }: Band, rules: SeatingRules): Margin | null {
  const servers = lanes.filter((lane) => !rules.clients.includes(lane));
  const clients = lanes.filter((lane) => !servers.includes(lane)).map((lane) => [lane]);
  const inner = keepFromDividers(box, COUNT, rules.room);
  const height = inner.bottom - inner.top;
  const abreast = height < lanes.length * (ROW + COUNT) ? 2 : 1;
  const middle = range(0, servers.length, abreast).map((first) =>
    servers.slice(first, first + abreast),
  );
  const rows = [
    ...clients.slice(0, 1),
    ...middle.slice(0, 1),
    ...clients.slice(1),
    ...middle.slice(1),
  ];
  const pitch = height / rows.length;
  if (pitch < BUTTON_HEIGHT + 4 || rules.shared.length > 0) return null;
  const right = 2 * NODE_WIDTH + 10;
  const seats = rows.flatMap((row, index) => {
    const top = inner.top + index * pitch;
    const bottom = top + Math.min(ROW, pitch);
    const end = servers.includes(row[0]!) ? row.length * NODE_WIDTH + 10 : right;
    return seatInRow({ lanes: row, box: { left: 0, right: end, top, bottom } }, rules);
  });
  return { seats, free: { ...box, left: right } };
}

function chooseFacing(angle: number, isOutsideDial: boolean): Direction {
  if (!isOutsideDial) return Math.sin(angle) < 0 ? 'left' : 'right';
  if (Math.abs(Math.sin(angle)) < 0.5) return 'right';
  return Math.cos(angle) > 0 ? 'above' : 'below';
}

/** The clients start at the left, and the other nodes end at the right. */
function seatInRow({ lanes, box }: Band, { clients, commanded }: SeatingRules): Seats {
  const callers = lanes.filter((lane) => clients.includes(lane));
  const servers = lanes.filter((lane) => !clients.includes(lane));
  const needed = callers.length * CLIENT_WIDTH + servers.length * NODE_WIDTH;
  const scale = Math.min(1.2, (box.right - box.left - 10) / needed);
  const height = box.bottom - box.top;
  const seats = servers.map((lane, place): Seats[number] => {
    const x = box.right - 4 - (servers.length - place - 0.5) * NODE_WIDTH * scale;
    const radius = Math.min(height / 2 - 7, (NODE_WIDTH * scale) / 2 - 2);
    return [lane, { x, y: box.top + height / 2 + 2, radius, facing: 'below' }];
  });
  callers.forEach((lane, place) => {
    const left = 8 + place * CLIENT_WIDTH * scale;
    const radius = Math.min(17 * scale, height / 2 - 2);
    const y = box.top + Math.min(32, height / 2 + 2);
    const commands = {
      left: left + 2 * radius + 5,
      right: left + (CLIENT_WIDTH - 9) * scale,
      top: y - BUTTON_HEIGHT / 2,
      bottom: y + BUTTON_HEIGHT / 2,
    };
    const seat: Seat = { x: left + radius, y, radius, facing: 'below' };
    seats.push([lane, commanded.includes(lane) ? { ...seat, commands } : seat]);
  });
  return seats;
}
