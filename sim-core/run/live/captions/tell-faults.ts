/** Generic captions of faults, and of a user's actions on messages and timers. */
import { capitalise, count, formatList } from '../../../base/format.ts';
import type { NodeId } from '../../../base/names.ts';
import { formatTime } from '../../../base/time.ts';
import { stateFault } from '../../../lesson/describe-fault.ts';
import type { Fault, FaultOfType } from '../../../network/faults.ts';
import type { TimedAction } from '../../../spec/spec.ts';
import { displayTimer } from '../../../trace/display-message.ts';
import { readCrash, type TraceEvent } from '../../../trace/event.ts';
import { readFault } from '../../../trace/faults/descriptors.ts';
import { describePartition, formatCommand } from '../../../trace/faults/phrases.ts';
import { nameMessage } from '../../../trace/words/messages.ts';
import { readNetwork } from '../actions.ts';
import type { CaptionText } from './caption.ts';
import type { Draft } from './narrator.ts';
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
  const draft = { kind: 'action', mark: { event: event.index, label: '' }, reason: '' } as const;
  if (action.do === 'fault') {
    if (action.fault.type === 'weather') return { kind: 'action', ...describeNetwork(action) };
    return { ...draft, ...describeFault(readFault(event) ?? action.fault, event, telling) };
  }
  if (action.do === 'hurry') {
    const timer = displayTimer(action.timer, telling.guide.words);
    const name = /time(r|out)$/.test(timer) ? timer : `“${timer}” timer`;
    return { ...draft, text: `You fired ${action.node}’s ${name} early.` };
  }
  const trace = telling.openTrace();
  const message = `${action.from}’s ${nameMessage(trace, trace.event(event.cause))}`;
  const text = `You ${MESSAGE_VERBS[action.do]} ${message} to ${action.to}.`;
  if (action.do !== 'hold') return { ...draft, text };
  return {
    ...draft,
    text,
    reason: 'It stays in flight until you release it.',
    update: ({ held }) => (held.some(({ index }) => index === event.cause) ? {} : { reason: '' }),
  };
}

/** Tells a fault of the scenario's own, or one that follows from another. */
export function tellFault(event: TraceEvent, telling: Telling): Draft | null {
  const fault = readFault(event);
  if (!fault || (fault.type === 'reset' && event.cause >= 0)) return null;
  const mark = { event: event.index, label: '' };
  return { kind: 'progress', mark, ...describeFault(fault, event, telling) };
}

const MESSAGE_VERBS = {
  deliver: 'delivered',
  dropAt: 'dropped',
  hold: 'held back',
  release: 'released',
} as const;

function describeFault(fault: Fault, { node, data }: TraceEvent, telling: Telling): CaptionText {
  switch (fault.type) {
    case 'crash': {
      const verb = readCrash(data).exit === undefined ? 'crashed' : 'exited';
      return { text: `${node} ${verb}.`, reason: describeLoss(node, telling) };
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
    return { text: `A partition cuts ${formatList(side)} off from ${rest}.`, reason };
  };
  if (wall.type === 'isolate') return cutOff([wall.node]);
  const sides = wall.type === 'groups' ? wall.groups.toSorted((a, b) => a.length - b.length) : [];
  const [small, large] = sides;
  if (!small?.length || !large)
    return { text: `${capitalise(describePartition(wall))} started.`, reason: '' };
  if (sides.length > 2) return { text: `A partition makes ${sides.length} sides.`, reason };
  if (large.length === 1)
    return { text: `The link between ${formatList(sides.flat())} is cut.`, reason };
  const isComplete = nodes.every((node) => small.includes(node) || large.includes(node));
  return isComplete && large.length > 2 ? cutOff(small) : cutOff(small, formatList(large));
}

function describeNetwork(action: TimedAction): CaptionText {
  const { loss, latency } = readNetwork([action], action.at);
  const delay = latency
    ? `Messages take ${formatTime(latency.low)} to ${formatTime(latency.high)}.`
    : 'Messages take their usual time.';
  if (loss > 0) return { text: `The network now loses ${loss}% of the messages.`, reason: delay };
  return { text: `You changed the network. ${delay}`, reason: 'Message loss is set to 0%.' };
}
