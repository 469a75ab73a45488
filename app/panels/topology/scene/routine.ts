/** Routine messages, such as heartbeats: a timer causes them, and they say nothing new. */
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { computeLabels } from '../../../model/figure/message-labels.ts';
import type { Stage } from './scene.ts';

/** The search for an equal message reads at most this many events. */
const MAX_EVENTS = 800;
/** It compares at most this many messages of the same type on the same link. */
const MAX_MESSAGES = 3;
const MAX_CAUSES = 40;

/** A client's retry is never routine. */
export function isRoutine({ trace, moment }: Stage, sent: number): boolean {
  if (trace.data.guide?.transport?.includes(trace.type(sent))) return true;
  const ends = [trace.lane(sent), trace.peerLane(sent)];
  if (moment.operations.some(({ lane }) => ends.includes(lane))) return false;
  return isCausedByTimer(trace, sent) && isRepeat(trace, sent);
}

function isCausedByTimer(trace: Trace, sent: number): boolean {
  for (let event = sent, steps = 0; event >= 0 && steps < MAX_CAUSES; steps++) {
    if (trace.kind(event) === 'timerFired') return true;
    event = trace.cause(event);
  }
  return false;
}

function isRepeat(trace: Trace, sent: number): boolean {
  const { kind, place, peer, type } = trace.data;
  const columns = [kind, place, peer, type];
  const [text] = computeLabels(trace, sent).texts;
  let compared = 0;
  for (let event = sent - 1; event >= Math.max(0, sent - MAX_EVENTS); event--) {
    if (columns.some((column) => column[event] !== column[sent])) continue;
    if (computeLabels(trace, event).texts[0] === text) return true;
    if (++compared === MAX_MESSAGES) break;
  }
  return false;
}
