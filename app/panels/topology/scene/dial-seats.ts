/**
 * Seats around a job ring. The Master is at the centre, each member is at its hour, and the other
 * nodes are in a row above. Under a partition, the ring goes to the side with the most members. A
 * member on another side leaves its seat, but its hours keep its colour.
 */
import { greatest } from 'd3-array';
import { onCircle } from '../../systems/shared/circle.ts';
import { BUTTON_HEIGHT, type Band, type SeatingRules, type Seats } from './bands.ts';
import { limit, type Direction, type Seating } from './seats.ts';
import type { DialPlan } from './dial-plan.ts';

interface DialSeats {
  readonly band: Band;
  readonly seats: Seats;
  readonly dial: NonNullable<Seating['dial']>;
}

/** With a smaller radius, the jobs' numbers would overlap. */
const MIN_RADIUS = 54;
/** The widths in the top row: a client with its button, and any other node. */
const [CLIENT_WIDTH, NODE_WIDTH] = [122, 68];

/** Returns null if the side has no room for the ring. */
export function seatAroundDial(
  bands: readonly Band[],
  plan: DialPlan,
  rules: SeatingRules,
): DialSeats | null {
  const listMembers = ({ lanes }: Band) => plan.members.filter(({ lane }) => lanes.includes(lane));
  const band = greatest(bands, (one) => listMembers(one).length)!;
  const { box, lanes } = band;
  const members = listMembers(band);
  const master = plan.masters.find((lane) => lanes.includes(lane));
  const others = lanes.filter(
    (lane) => lane !== master && !members.some((one) => one.lane === lane),
  );
  const isTall = box.bottom - box.top > 480;
  // Below a partition, the count and Heal come first.
  const start = box.top + (box.top > 0 && others.length > 0 ? 24 : 0);
  const top = start + (others.length === 0 ? 0 : isTall ? 78 : 46);
  const half = Math.min((box.bottom - top) / 2 - 4, box.right / 2 - 2);
  const radius = limit(0.125 * half, 14, 29);
  const width = limit(0.18 * half, 22, 42);
  const orbit = { centre: { x: box.right / 2, y: (top + box.bottom) / 2 }, radius: half - radius };
  const dial = { ...orbit, width, radius: half - 2 * radius - 5 - width / 2 };
  if (dial.radius < MIN_RADIUS) return null;
  const seats = seatInRow({ lanes: others, box: { ...box, top: start, bottom: top } }, rules);
  for (const { lane, angle } of members)
    seats.push([lane, { ...onCircle(orbit, angle), radius, facing: chooseFacing(angle) }]);
  if (master !== undefined)
    seats.push([
      master,
      { ...orbit.centre, radius: limit(0.3 * dial.radius, 16, 42), facing: 'below' },
    ]);
  return { band, seats, dial };
}

function chooseFacing(angle: number): Direction {
  if (Math.abs(Math.sin(angle)) < 0.5) return 'right';
  return Math.cos(angle) > 0 ? 'above' : 'below';
}

/** The clients start at the left, and the other nodes end at the right. */
function seatInRow({ lanes, box }: Band, { clients, commanded }: SeatingRules): Seats {
  const callers = lanes.filter((lane) => clients.includes(lane));
  const servers = lanes.filter((lane) => !clients.includes(lane));
  const needed = callers.length * CLIENT_WIDTH + servers.length * NODE_WIDTH;
  const scale = Math.min(1.2, (box.right - 10) / needed);
  const height = box.bottom - box.top;
  const seats = servers.map((lane, place): Seats[number] => {
    const x = box.right - 4 - (servers.length - place - 0.5) * NODE_WIDTH * scale;
    const radius = Math.min(height / 2 - 7, (NODE_WIDTH * scale) / 2 - 2);
    return [lane, { x, y: box.top + height / 2 + 2, radius, facing: 'below' }];
  });
  callers.forEach((lane, place) => {
    const [left, radius] = [8 + place * CLIENT_WIDTH * scale, 17 * scale];
    const y = box.top + Math.min(32, height / 2 + 2);
    const commands = {
      left: left + 2 * radius + 5,
      right: left + (CLIENT_WIDTH - 9) * scale,
      top: y - BUTTON_HEIGHT / 2,
      bottom: y + BUTTON_HEIGHT / 2,
    };
    seats.push([
      lane,
      {
        x: left + radius,
        y,
        radius,
        facing: 'below',
        ...(commanded.includes(lane) && { commands }),
      },
    ]);
  });
  return seats;
}
