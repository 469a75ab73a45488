/** Hidden causes: the messages that a diagram omits although it draws their direct effects. */
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { Diagram, Painting } from './painting.ts';

/** Returns the deliveries in the window that cause a drawn message, and have no arrow or bar. */
export function listHiddenCauses(painting: Painting): readonly number[] {
  const { arrows, trace } = painting;
  const drawn = new Set(arrows.map(({ until }) => until));
  const messages = arrows.filter(({ sent }) => trace.kind(sent) === 'send');
  const causes = new Set(messages.map(({ sent }) => findHandledDelivery(trace, sent)));
  return [...causes]
    .filter((one) => one >= 0 && !drawn.has(one) && isInWindow(painting, one))
    .filter((one) => !endsWaitingBar(painting, one));
}

/** Greatest distance between a lane's edge and the middle of its waiting bar. */
const BAR_REACH = 16;

function endsWaitingBar({ scene: { plot }, waits }: Painting, delivery: number): boolean {
  const row = plot.rowOf(delivery);
  return waits.some(({ right, top, bottom }) => {
    const isOnLane = row && Math.abs((top + bottom) / 2 - row.y) <= row.half + BAR_REACH;
    return isOnLane && Math.abs(right - plot.xOf(delivery)) < 1;
  });
}

/**
 * Returns the delivery of the message to whose handling an event belongs, or -1 if there is none.
 * The handling continues through calls between threads and writes to disk, but not through timers.
 */
export function findHandledDelivery(trace: Trace, event: number): number {
  for (let cause = trace.cause(event); cause >= 0; cause = trace.cause(cause)) {
    const kind = trace.kind(cause);
    if (kind === 'deliver' && !isCall(trace, cause)) return cause;
    if (kind === 'timerFired' || kind === 'send' || kind === 'lose') break;
  }
  return -1;
}

/** True if the event makes or receives a call between the threads of one node. */
export function isCall(trace: Trace, event: number): boolean {
  const start = trace.kind(event) === 'deliver' ? trace.cause(event) : event;
  return start >= 0 && trace.kind(start) === 'call';
}

export function isInWindow({ scene: { plot }, visible }: Diagram, event: number): boolean {
  const left = Math.max(plot.area.left, visible.left);
  const right = Math.min(plot.area.right, visible.right);
  return left - 0.5 <= plot.xOf(event) && plot.xOf(event) <= right + 0.5;
}
