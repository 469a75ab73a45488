/** Generic captions of faults, and of a user's actions on messages and timers. */
import { capitalise, count } from '../../../base/format.ts';
import type { NodeId } from '../../../base/names.ts';
import { formatMargin, formatTime } from '../../../base/time.ts';
import { stateFault } from '../../../lesson/describe-fault.ts';
import type { Fault, FaultOfType } from '../../../network/faults.ts';
import type { TimedAction } from '../../../spec/spec.ts';
import { readCrash, type TraceEvent } from '../../../trace/event.ts';
import { readFault } from '../../../trace/faults/descriptors.ts';
import { describePartition, formatCommand } from '../../../trace/faults/phrases.ts';
import type { Names } from '../../../trace/guide.ts';
import { readNetwork } from '../actions.ts';
import type { CaptionText } from './caption.ts';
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
  if (action.do === 'fault') {
    if (action.fault.type === 'weather') return { kind: 'action', ...describeNetwork(action) };
    return { kind: 'action', ...markFault(readFault(event) ?? action.fault, event, telling) };
  }
  const label = LABELS[action.do];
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

const LABELS = {
  hurry: 'times out',
  deliver: 'delivered',
  dropAt: 'dropped',
  hold: 'held back',
  release: 'released',
} as const;

/** The timeline has its own words for a crash, a pause and a partition. */
const FAULT_LABELS: Names = {
  crash: '',
  pause: '',
  partition: '',
  restart: 'restarts',
  resume: 'resumes',
  heal: 'healed',
};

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

function markFault(fault: Fault, event: TraceEvent, telling: Telling): Omit<Draft, 'kind'> {
  const mark = { event: event.index, label: FAULT_LABELS[fault.type] ?? 'fault' };
  return { mark, ...describeFault(fault, event, telling) };
}

function describeFault(fault: Fault, event: TraceEvent, telling: Telling): CaptionText {
  const node = nameNode(event.node);
  switch (fault.type) {
    case 'crash': {
      const verb = readCrash(event.data).exit === undefined ? 'crashed' : 'exited';
      return { text: `${node} ${verb}.`, reason: describeLoss(event.node, telling) };
    }
    case 'restart': {
      const hasDisk = fault.disk !== 'empty';
      const reason = hasDisk ? 'It kept only what it had written to disk.' : 'It lost its disk.';
      return { text: `${node} restarted.`, reason };
    }
    case 'pause':
      return {
        text: `${node} is paused.`,
        reason: 'Its messages and timers wait until it resumes.',
      };
    case 'resume':
      return { text: `${node} resumed.`, reason: 'It kept its memory during the pause.' };
    case 'partition':
      return describeCut(fault.wall, telling.scene.nodes);
    case 'heal':
      return { text: 'The partition is healed.', reason: 'No link is cut any more.' };
    default:
      return { text: `${stateFault(fault)}.`, reason: '' };
  }
}

function describeLoss(node: NodeId, { scene }: Telling): string {
  const [first, ...others] = scene.tracker.discarded.get(node) ?? [];
  if (!first) return 'It lost its memory, and handles nothing until it restarts.';
  if (others.length > 0) return `It lost its ${count(others.length + 1, 'queued command')}.`;
  return `It lost its queued command “${formatCommand(first)}”.`;
}

function describeCut(
  wall: FaultOfType<'partition'>['wall'],
  nodes: readonly NodeId[],
): CaptionText {
  const reason = 'No message crosses it until it heals.';
  const cutOff = (side: readonly NodeId[], rest = 'the others'): CaptionText => {
    return { text: `A partition cuts ${nameNodes(side)} off from ${rest}.`, reason };
  };
  if (wall.type === 'isolate') return cutOff([wall.node]);
  if (wall.type === 'oneWay') {
    const from = nameNodes(wall.from);
    const text = `A one-way partition cuts ${from} off from ${nameNodes(wall.to.toSorted())}.`;
    return { text, reason: `It stops only the messages from ${from}.` };
  }
  const sides = wall.type === 'groups' ? wall.groups.toSorted((a, b) => a.length - b.length) : [];
  const [small, large] = sides;
  if (!small?.length || !large)
    return { text: `${capitalise(describePartition(wall))} started.`, reason: '' };
  if (sides.length > 2) return { text: `A partition makes ${sides.length} sides.`, reason };
  if (large.length === 1)
    return { text: `The link between ${nameNodes(sides.flat())} is cut.`, reason };
  const isComplete = nodes.every((node) => small.includes(node) || large.includes(node));
  return isComplete && large.length > 2 ? cutOff(small) : cutOff(small, nameNodes(large));
}

function describeNetwork(action: TimedAction): CaptionText {
  const { loss, latency } = readNetwork([action], action.at);
  const delay = latency
    ? `Messages take ${formatTime(latency.low)} to ${formatTime(latency.high)}.`
    : 'Messages take their usual time.';
  if (loss > 0) return { text: `The network now loses ${loss}% of the messages.`, reason: delay };
  return { text: `You changed the network. ${delay}`, reason: 'Message loss is set to 0%.' };
}
