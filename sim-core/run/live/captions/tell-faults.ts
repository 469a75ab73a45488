/** Generic captions of faults, and of a user's actions on messages and timers. */
import { count } from '../../../base/text/format.ts';
import type { NodeId } from '../../../base/names.ts';
import { formatMargin } from '../../../base/time.ts';
import { oneWay, partition, type Fault } from '../../../network/faults.ts';
import type { TimedAction } from '../../../spec/spec.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { getDescriptor, readFault, stateFault } from '../../../trace/faults/descriptors.ts';
import { MESSAGE_VERBS } from '../../../trace/faults/message-faults.ts';
import { formatCommand, OTHER_NODES } from '../../../trace/faults/phrases.ts';
import { findTimedActor } from '../../../trace/user-events.ts';
import type { Draft } from './narrator.ts';
import { describeAbsence, nameNode, nameNodes } from './node-words.ts';
import { nameTimer, quoteMessage } from './tell-nodes.ts';
import type { Telling } from './telling.ts';

/** True if the event is the first effect of an action at its time. */
export function isEffectOf(action: TimedAction, event: TraceEvent): boolean {
  const { kind, node, type } = event;
  if (action.do === 'command') return kind === 'command';
  if (action.do === 'fault') return readFault(event)?.type === action.fault.type;
  if (action.do === 'hurry')
    return kind === 'timerFired' && node === action.node && type === action.timer;
  const isMessage = node === action.to && event.peer === action.from && type === action.type;
  return isMessage && event.n === action.n && ['lose', 'delay', 'deliver'].includes(kind);
}

export function tellAction(
  action: Exclude<TimedAction, { do: 'command' }>,
  event: TraceEvent,
  telling: Telling,
): Draft {
  if (action.do === 'fault')
    return { kind: 'action', ...markFault(readFault(event) ?? action.fault, event, telling) };
  const label = action.do === 'hurry' ? 'times out' : MESSAGE_VERBS[action.do].past;
  const draft = { kind: 'action', mark: { event: event.index, label } } as const;
  if (action.do === 'hurry') {
    const actor = findTimedActor(action.node, action.timer, action.key);
    if (actor !== null) {
      const text = `You ended ${nameNode(action.node)}’s “${actor}” early.`;
      return { kind: 'action', text, reason: '', mark: { event: event.index, label: 'ends' } };
    }
    const timer = nameTimer(action.timer, telling.guide);
    const text = `You fired ${nameNode(action.node)}’s ${timer} early.`;
    return { ...draft, text, reason: 'The node acts as if that time had passed.' };
  }
  const message = `${nameNode(action.from)}’s ${quoteMessage(event.cause, telling)}`;
  const text = `You ${label} ${message} to ${nameNode(action.to)}.`;
  if (action.do === 'dropAt') return { ...draft, text, reason: explainDrop(event, telling) };
  if (action.do !== 'hold') return { ...draft, text, reason: explainRelease(event, telling) };
  return {
    ...draft,
    text,
    reason: 'It cannot arrive until you release it.',
    update: ({ held }) =>
      held.some(({ index }) => index === event.cause)
        ? {}
        : { reason: 'It is no longer in flight.' },
  };
}

/** Tells a fault of the scenario's own, or one that follows from another. */
export function tellFault(event: TraceEvent, telling: Telling): Draft | null {
  const fault = readFault(event);
  if (!fault || (fault.type === 'reset' && event.cause >= 0)) return null;
  return { kind: 'progress', ...markFault(fault, event, telling) };
}

function explainDrop(loss: TraceEvent, { scene }: Telling): string {
  return scene.listAfter(loss).some(({ kind }) => kind === 'linkDown')
    ? 'TCP never loses a single message, so the whole connection broke.'
    : 'The network tells neither node of the loss.';
}

function explainRelease(event: TraceEvent, { scene }: Telling): string {
  const { node, peer, cause, at } = event;
  const fate = scene.listAfter(event).findLast((one) => one.cause === cause) ?? event;
  if (fate.kind === 'deliver') {
    const age = formatMargin(at - (scene.findEvent(cause)?.at ?? at));
    const pause = scene.getStatus(node) === 'paused' ? `, but ${nameNode(node)} was paused` : '';
    return `It arrived ${age} after it was sent${pause}.`;
  }
  const absence = describeAbsence(scene, node, peer);
  const outcome = fate.kind === 'lose' ? 'It was then lost' : 'It went on its way';
  return `${outcome}${absence && `, while ${nameNode(node)} was ${absence}`}.`;
}

function markFault(given: Fault, event: TraceEvent, telling: Telling): Omit<Draft, 'kind'> {
  const fault = shortenSides(given, telling);
  const { explain, mark = 'fault' } = getDescriptor(fault);
  const voice = { nameNodes, isPast: true, isBrief: true };
  const loss = fault.type === 'crash' ? describeLoss(event.node, telling) : null;
  return {
    text: `${stateFault(fault, voice)}.`,
    reason: loss ?? explain?.(fault, voice) ?? '',
    mark: { event: event.index, label: mark },
  };
}

function describeLoss(node: NodeId, { scene }: Telling): string | null {
  const [first, ...others] = scene.tracker.discarded.get(node) ?? [];
  if (others.length > 0) return `It lost its ${count(others.length + 1, 'queued command')}.`;
  return first ? `It lost its queued command “${formatCommand(first)}”.` : null;
}

/**
 * A partition's smallest side comes first, and a large side with all other nodes is not listed. A
 * partition of all nodes also places the spares, which only a side without other nodes names.
 */
function shortenSides(fault: Fault, { scene, narrator }: Telling): Fault {
  if (fault.type !== 'partition') return fault;
  const { wall } = fault;
  if (wall.type === 'oneWay') return oneWay(wall.from, wall.to.toSorted());
  if (wall.type !== 'groups') return fault;
  const isComplete = scene.nodes.every((node) => wall.groups.flat().includes(node));
  const sides = wall.groups.map((group) => {
    const members = group.filter((node) => !narrator.isSpare?.(node, scene));
    return isComplete && members.length > 0 ? members : group;
  });
  if (sides.length !== 2) return partition(...sides);
  const [small = [], large = []] = sides.toSorted((a, b) => a.length - b.length);
  return partition(small, isComplete && large.length > 2 ? [OTHER_NODES] : large);
}
