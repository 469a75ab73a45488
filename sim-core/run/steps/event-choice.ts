/**
 * Mapping from a trace event to the scheduling choice that caused it: a named entry of the event
 * queue, or a fault.
 */
import { respawnName } from '../../kernel/world/lifecycle.ts';
import type { ScheduledChoice } from '../../kernel/schedule/scheduler.ts';
import type { Fault } from '../../network/faults.ts';
import { messageKey } from '../../network/interventions.ts';
import { readCrash, type TraceEvent } from '../../trace/event.ts';
import { FAULT_EVENTS, readFault } from '../../trace/faults/descriptors.ts';
import type { Trace } from '../../trace/trace.ts';

/**
 * Returns the choice that caused an event. Most events follow from earlier choices and yield null.
 */
export function findChoice(trace: Trace, event: TraceEvent): ScheduledChoice | null {
  const { kind, node, n } = event;
  switch (kind) {
    case 'start':
      return { take: `start ${node}` };
    case 'deliver':
      if (event.peer === node && trace.kind(event.cause) === 'call')
        return { take: `call ${node} ${n}` };
      return {
        take: getMessageKey(event),
        fate: isDuplicated(trace, event) ? 'duplicate' : 'deliver',
      };
    case 'lose':
      return CHOSEN_LOSSES.has(event.why) ? { take: getMessageKey(event), fate: 'lose' } : null;
    case 'timerFired':
      return { take: timerName(event, trace.event(event.cause).n) };
    case 'synced':
      return { take: `synced ${node} ${n}` };
    case 'step':
      return event.cause >= 0 && trace.kind(event.cause) === 'take'
        ? { take: servedName(trace.event(event.cause)) }
        : null;
    case 'linkUp':
      if (event.cause >= 0 && trace.kind(event.cause) === 'step') return null;
      return node < event.peer ? { take: `connect ${node}<>${event.peer}` } : null;
    case 'linkDown':
      return isReset(trace, event) ? { fault: FAULT_EVENTS[kind].toFault(event) } : null;
    default: {
      if (isRespawned(trace, event)) return { take: respawnName(node) };
      const fault = findFault(trace, event);
      return fault ? { fault } : null;
    }
  }
}

/** Reasons for a loss that count as a choice, because no earlier event implies them. */
const CHOSEN_LOSSES: ReadonlySet<string> = new Set(['loss', 'partition', 'you', 'down', 'closed']);

/** Returns the event queue's name for an event's message. */
export function getMessageKey({ node, peer, type, n, copy }: TraceEvent): string {
  return messageKey({ from: peer, to: node, type, n, copy });
}

function timerName({ node, part, type, peerPart }: TraceEvent, n: number): string {
  return `${node}/${part}/${type}@${peerPart} ${n}`;
}

function servedName({ node, part, type, n }: TraceEvent): string {
  return `served ${node}/${part}:${type} ${n}`;
}

/** True if the delivered copy is also duplicated. The duplication is then the next event. */
function isDuplicated(trace: Trace, { index, cause }: TraceEvent): boolean {
  const next = index + 1;
  return next < trace.length && trace.kind(next) === 'duplicate' && trace.cause(next) === cause;
}

/**
 * True for the first of the two events of a connection reset. Ignores resets that a crash caused.
 */
function isReset(trace: Trace, { index, node, peer, cause }: TraceEvent): boolean {
  if (cause >= 0 && trace.kind(cause) === 'crash') return false;
  const before = index > 0 ? trace.event(index - 1) : null;
  return !(before?.kind === 'linkDown' && before.node === peer && before.peer === node);
}

/** True if a supervisor restarts a process that exited. */
function isRespawned(trace: Trace, { kind, cause }: TraceEvent): boolean {
  if (kind !== 'restart' || cause < 0 || trace.kind(cause) !== 'crash') return false;
  return readCrash(trace.event(cause).data).exit !== undefined;
}

/** Returns the fault behind an event. Repairs made by liveness mode are not separate faults. */
function findFault(trace: Trace, event: TraceEvent): Fault | null {
  const { kind, cause, data } = event;
  if (cause >= 0 && trace.kind(cause) === 'liveness') return null;
  if (kind === 'crash') {
    // A crash or exit within a step is part of that step.
    const { after, crashPoint, exit } = readCrash(data);
    if ((after ?? crashPoint ?? exit) !== undefined) return null;
  }
  return readFault(event);
}
