/**
 * Seats on the sides of the partitions, for the live cluster and the lab. Clients that reach every
 * side stand beyond the end of the line. If the line separates other clients, they stand on it.
 *
 *                S3   S4   S5                    S3   S4   S5
 *     [write] A
 *               ╱╱╱╱╱╱╱╱╱╱╱╱╱╱        ╱[write] B ╱╱╱╱╱╱╱╱╱╱╱╱╱
 *     [write] B
 *                  S1   S2                A        S1   S2
 */
import { mean } from 'd3-array';
import type { Sides } from '../../../model/run/sides.ts';
import { BUTTON_HEIGHT, measureColumn, seatInBands } from './bands.ts';
import type { SeatingRules, Seats } from './bands.ts';
import type { DialPlan } from './dial-plan.ts';
import { seatAroundDial } from './dial-seats.ts';
import { limit, listBands, type Seat, type Seating } from './seats.ts';

interface SideSeats extends Pick<Seating, 'dial' | 'opening'> {
  readonly seats: ReadonlyMap<number, Seat>;
}

/** The room for links between the shared clients and the end of the line. */
const PASSAGE = 22;
const MAX_PITCH = 44;

/** @param sides a connected cluster has one side */
export function seatOnSides(
  sides: Sides,
  dividers: readonly number[],
  dial: DialPlan | null,
  rules: SeatingRules,
): SideSeats {
  const { room, clients, shared } = rules;
  const isOpen =
    shared.length > 1 || (shared.length > 0 && clients.every((lane) => shared.includes(lane)));
  const opening = isOpen ? measureColumn(rules) + PASSAGE : 0;
  const bands = listBands({ room, dividers, opening }).map((box, side) => ({
    box,
    lanes: sides[side]!,
  }));
  const inner = isOpen ? { ...rules, clients: [] } : rules;
  const ring = dial && seatAroundDial(bands, dial, inner);
  const others = bands.filter((band) => band !== ring?.band);
  const seats = new Map([
    ...(ring?.seats ?? []),
    ...seatInBands(others, inner),
    ...seatShared(mean(dividers) ?? 0, rules),
  ]);
  return { seats, opening, ...(ring && { dial: ring.dial }) };
}

/** The buttons come first, so that no link passes under them. */
function seatShared(middle: number, rules: SeatingRules): Seats {
  const { room, shared, commanded } = rules;
  const pitch = Math.min(MAX_PITCH, room.height / shared.length);
  const radius = 0.41 * pitch;
  const height = shared.length * pitch;
  const top = limit(middle - height / 2, 0, room.height - height);
  const x = measureColumn(rules) - radius;
  return shared.map((lane, place) => {
    const y = top + (place + 0.5) * pitch;
    const seat: Seat = { x, y, radius, isShared: true, facing: 'left' };
    if (!commanded.includes(lane)) return [lane, seat];
    const half = Math.min(radius, BUTTON_HEIGHT / 2);
    const commands = { left: 6, right: x - radius - 5, top: y - half, bottom: y + half };
    return [lane, { ...seat, commands, facing: place === 0 ? 'above' : 'below' }];
  });
}
