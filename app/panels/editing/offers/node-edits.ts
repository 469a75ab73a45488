/** Edits of one node at a given time: its process, timers, clock and disk. */
import { ms, formatTime } from '../../../../sim-core/base/time.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Fault, Intervention } from '../../../../sim-core/spec/spec.ts';
import { edit, faultEdit, type Edit, type EditGroup } from './edit.ts';
import { formatIntervention } from './format-intervention.ts';
import { boundaryEdits } from './boundary-edits.ts';
import { getNodeName, type EditContext } from './edit-context.ts';
import { armedTimers, formatTimer } from './timers.ts';

/**
 * Returns the process edits first, then separate groups for messages and for the clock and disk.
 */
export function nodeGroups(context: EditContext, lane: number): readonly EditGroup[] {
  const node = getNodeName(context.run, lane);
  const timerAndStepEdits = [...timerEdits(context, lane), ...boundaryEdits(context, node)];
  const group = (name: string, ...sections: EditGroup['sections']): EditGroup => {
    return { about: 'node', name, sections };
  };
  return [
    group(`${node}, at ${formatTime(context.at)}`, processEdits(context, lane), timerAndStepEdits),
    group(`${node}’s messages`, connectivityEdits(context, node)),
    group(`${node}’s clock and disk`, clockEdits(context, node), diskEdits(context, node)),
  ];
}

/** Duration of a temporary fault, such as a crash, a partition or dropped replies. */
export const FAULT_DURATION = ms(50);

/** Returns the crash, restart, pause and resume edits. A node that is down can only restart. */
function processEdits({ run, moment, at }: EditContext, lane: number): readonly Edit[] {
  const node = getNodeName(run, lane);
  const fault = (short: string, type: 'crash' | 'restart' | 'pause' | 'resume') =>
    faultEdit(short, at, { type, node });
  const status = moment.nodes[lane];
  if (status?.down) {
    const emptied = { type: 'restart', node, disk: 'empty' } as const;
    return [
      fault('Restart', 'restart'),
      faultEdit('Restart with an empty disk', at, emptied, 'restart empty'),
    ];
  }
  const pauseOrResume = status?.paused ? fault('Resume', 'resume') : fault('Pause', 'pause');
  return [
    fault('Crash', 'crash'),
    pauseOrResume,
    temporaryFault(`Crash for ${formatTime(FAULT_DURATION)}`, 'crash', node, at),
    ...(status?.paused
      ? []
      : [temporaryFault(`Pause for ${formatTime(FAULT_DURATION)}`, 'pause', node, at)]),
    ...(['lost', 'torn'] as const).map((unsynced) =>
      faultEdit(UNSYNCED[unsynced], at, { type: 'crash', node, unsynced }, `crash ${unsynced}`),
    ),
  ];
}

const UNSYNCED = {
  lost: 'Crash, unsynced writes lost',
  torn: 'Crash, unsynced writes torn',
} as const;

const RECOVERY = { crash: 'restart', pause: 'resume' } as const;

function temporaryFault(
  short: string,
  type: keyof typeof RECOVERY,
  node: NodeId,
  at: number,
): Edit {
  const title = `${type === 'crash' ? 'Crash' : 'Pause'} ${node} at ${formatTime(at)}`;
  return {
    id: `${type} for a while`,
    short,
    title: `${title} for ${formatTime(FAULT_DURATION)}`,
    interventions: [
      { do: 'fault', at, fault: { type, node } },
      { do: 'fault', at: at + FAULT_DURATION, fault: { type: RECOVERY[type], node } },
    ],
  };
}

function timerEdits(context: EditContext, lane: number): readonly Edit[] {
  const words = context.run.trace.data.guide?.words;
  return armedTimers(context, lane).map((timer) => {
    const hurry = { do: 'hurry', at: context.at, ...timer } as const;
    const title = formatIntervention(hurry, context.run.links, words);
    return edit('hurry', `Fire ${formatTimer(timer, words)} now`, hurry, title);
  });
}

/** Returns the edits that restrict messages to and from the node. */
function connectivityEdits({ run: { trace }, at }: EditContext, node: NodeId): readonly Edit[] {
  const others = trace.nodes.map(({ name }) => name).filter((name) => name !== node);
  if (others.length === 0) return [];
  const partition = (
    short: string,
    fault: Extract<Fault, { type: 'partition' }>['wall'],
    id: string,
  ) => faultEdit(short, at, { type: 'partition', wall: fault }, id);
  const half = Math.ceil(others.length / 2);
  const sides = [others.slice(0, half), others.slice(half)] as const;
  const replies: Intervention = {
    do: 'loseReplies',
    from: at,
    until: at + FAULT_DURATION,
    to: node,
  };
  return [
    partition('Isolate', { type: 'isolate', node }, 'isolate'),
    partition('Block outgoing', { type: 'oneWay', from: [node], to: others }, 'mute'),
    partition('Block incoming', { type: 'oneWay', from: others, to: [node] }, 'deaf'),
    ...(others.length > 1
      ? [partition('Make it the only bridge', { type: 'bridge', node, sides }, 'bridge')]
      : []),
    faultEdit('Hold outgoing', at, { type: 'clog', from: node }, 'clog out'),
    faultEdit('Hold incoming', at, { type: 'clog', to: node }, 'clog in'),
    edit('loseReplies', `Drop every reply to it for ${formatTime(FAULT_DURATION)}`, replies),
  ];
}

function clockEdits({ at }: EditContext, node: NodeId): readonly Edit[] {
  const jump = (short: string, by: number) =>
    faultEdit(short, at, { type: 'clockStep', node, by }, 'clock');
  const drift = (short: string, ppm: number) =>
    faultEdit(short, at, { type: 'clockDrift', node, ppm }, 'drift');
  return [
    jump('Clock jumps 100 ms forward', ms(100)),
    jump('Clock jumps 100 ms back', -ms(100)),
    drift('Clock runs 10% fast', 100_000),
    drift('Clock runs 10% slow', -100_000),
    drift('Clock stops drifting', 0),
  ];
}

function diskEdits({ at }: EditContext, node: NodeId): readonly Edit[] {
  const sync = (short: string, micros: number) =>
    faultEdit(short, at, { type: 'slowSync', node, range: { low: micros, high: micros } });
  return [sync('Slow disk: 10 ms to sync', ms(10)), sync('Disk syncs instantly', 0)];
}
