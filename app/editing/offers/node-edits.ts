/** Edits of one node at a given time: its process, timers, clock and disk. */
import { ms, timeWords } from '../../../sim-core/base/time.ts';
import type { NodeId } from '../../../sim-core/base/names.ts';
import type { Fault, Intervention } from '../../../sim-core/run/spec.ts';
import { edit, faultEdit, type Edit, type Offer } from './edit.ts';
import { interventionWords } from './interventions.ts';
import { boundaryEdits } from './boundary-edits.ts';
import { nodeOn, type EditPlace } from './place.ts';
import { armedTimers, timerWords } from './timers.ts';

/**
 * Returns the process edits first, then separate groups for messages and for the clock and disk.
 */
export function nodeOffers(place: EditPlace, lane: number): readonly Offer[] {
  const node = nodeOn(place.run, lane);
  const inside = [...timerEdits(place, lane), ...boundaryEdits(place, node)];
  const offer = (name: string, ...sections: Offer['sections']): Offer => {
    return { about: 'node', name, sections };
  };
  return [
    offer(`${node}, at ${timeWords(place.at)}`, processEdits(place, lane), inside),
    offer(`${node}’s messages`, reachEdits(place, node)),
    offer(`${node}’s clock and disk`, clockEdits(place, node), diskEdits(place, node)),
  ];
}

/** Duration of a temporary fault, such as a crash, a partition or dropped replies. */
export const A_WHILE = ms(50);

/** A node that is down can only restart. */
function processEdits({ run, moment, at }: EditPlace, lane: number): readonly Edit[] {
  const node = nodeOn(run, lane);
  const fault = (short: string, type: 'crash' | 'restart' | 'pause' | 'resume') =>
    faultEdit(short, at, { type, node });
  const standing = moment.nodes[lane];
  if (standing?.down) {
    const emptied = { type: 'restart', node, disk: 'empty' } as const;
    return [
      fault('Restart', 'restart'),
      faultEdit('Restart with an empty disk', at, emptied, 'restart empty'),
    ];
  }
  const sleep = standing?.paused ? fault('Resume', 'resume') : fault('Pause', 'pause');
  return [
    fault('Crash', 'crash'),
    sleep,
    forAWhile(`Crash for ${timeWords(A_WHILE)}`, 'crash', node, at),
    ...(standing?.paused ? [] : [forAWhile(`Pause for ${timeWords(A_WHILE)}`, 'pause', node, at)]),
    ...(['lost', 'torn'] as const).map((unsynced) =>
      faultEdit(UNSYNCED[unsynced], at, { type: 'crash', node, unsynced }, `crash ${unsynced}`),
    ),
  ];
}

const UNSYNCED = {
  lost: 'Crash, unsynced writes lost',
  torn: 'Crash, unsynced writes torn',
} as const;

const ENDS = { crash: 'restart', pause: 'resume' } as const;

function forAWhile(short: string, type: keyof typeof ENDS, node: NodeId, at: number): Edit {
  const title = `${type === 'crash' ? 'Crash' : 'Pause'} ${node} at ${timeWords(at)}`;
  return {
    id: `${type} for a while`,
    short,
    title: `${title} for ${timeWords(A_WHILE)}`,
    interventions: [
      { do: 'fault', at, fault: { type, node } },
      { do: 'fault', at: at + A_WHILE, fault: { type: ENDS[type], node } },
    ],
  };
}

function timerEdits(place: EditPlace, lane: number): readonly Edit[] {
  const words = place.run.trace.data.guide?.words;
  return armedTimers(place, lane).map((timer) => {
    const hurry = { do: 'hurry', at: place.at, ...timer } as const;
    const title = interventionWords(hurry, place.run.links, words);
    return edit('hurry', `Fire ${timerWords(timer, words)} now`, hurry, title);
  });
}

/** Returns the edits that restrict messages to and from the node. */
function reachEdits({ run: { trace }, at }: EditPlace, node: NodeId): readonly Edit[] {
  const others = trace.nodes.map(({ name }) => name).filter((name) => name !== node);
  if (others.length === 0) return [];
  const wall = (short: string, fault: Extract<Fault, { type: 'partition' }>['wall'], id: string) =>
    faultEdit(short, at, { type: 'partition', wall: fault }, id);
  const half = Math.ceil(others.length / 2);
  const sides = [others.slice(0, half), others.slice(half)] as const;
  const replies: Intervention = { do: 'loseReplies', from: at, until: at + A_WHILE, to: node };
  return [
    wall('Isolate', { type: 'isolate', node }, 'isolate'),
    wall('Block outgoing', { type: 'oneWay', from: [node], to: others }, 'mute'),
    wall('Block incoming', { type: 'oneWay', from: others, to: [node] }, 'deaf'),
    ...(others.length > 1
      ? [wall('Make it the only bridge', { type: 'bridge', node, sides }, 'bridge')]
      : []),
    faultEdit('Hold outgoing', at, { type: 'clog', from: node }, 'clog out'),
    faultEdit('Hold incoming', at, { type: 'clog', to: node }, 'clog in'),
    edit('loseReplies', `Drop every reply to it for ${timeWords(A_WHILE)}`, replies),
  ];
}

function clockEdits({ at }: EditPlace, node: NodeId): readonly Edit[] {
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

function diskEdits({ at }: EditPlace, node: NodeId): readonly Edit[] {
  const sync = (short: string, micros: number) =>
    faultEdit(short, at, { type: 'slowSync', node, range: { low: micros, high: micros } });
  return [sync('Slow disk: 10 ms to sync', ms(10)), sync('Disk syncs instantly', 0)];
}
