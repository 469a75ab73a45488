/**
 * Short descriptions of faults, interventions and timers, for lists, tables and error messages.
 * They have no initial capital or full stop. The caller adds both if a description stands alone.
 */
import { unreachable } from '../base/assert.ts';
import type { NodeId } from '../base/names.ts';
import { count } from '../base/numbers-in-words.ts';
import { timeWords, type Micros } from '../base/time.ts';
import type { Intervention, Step, Steps, TimerName } from '../kernel/interventions.ts';
import type { ScriptedFault } from '../kernel/script.ts';
import { STANDING_STILL, type Fault } from '../network/faults.ts';
import { describeMessage } from '../network/interventions.ts';
import type { Between } from '../network/rules.ts';
import type { DrawnWall, Wall } from '../network/walls.ts';
import type { PlainWords } from '../trace/guide.ts';
import { displayTimer } from '../trace/plain-words.ts';
import { describePattern, nodeWords } from './pattern-words.ts';
import { listed } from './resolve.ts';
import { describeRule, rangeWords, ratioWords } from './rule-words.ts';

/** "S1 crashes", "a partition between S1, S2 and S3, S4, S5" */
export function describeFault(fault: Fault): string {
  switch (fault.type) {
    case 'partition':
      return describeWall(fault.wall);
    case 'heal':
      return 'all partitions heal';
    case 'clog':
      return `${linkWords(fault)} are held`;
    case 'unclog':
      return `${linkWords(fault)} are released`;
    case 'swizzle':
      return `${listed(fault.nodes)} are clogged in turn, within ${timeWords(fault.over)}`;
    case 'reset':
      return `the connection between ${fault.between.map(nodeWords).join(' and ')} breaks`;
    case 'weather':
      return weatherWords(fault.rules.map(describeRule));
    case 'liveness':
      return `${listed(fault.core.map(nodeWords))} recover, and all other faults become permanent`;
    default:
      return nodeFaultWords(fault);
  }
}

/** "drop put 1 from A to server", "S1 crashes at 400 ms" */
export function describeIntervention(one: Intervention, words?: PlainWords): string {
  switch (one.do) {
    case 'drop':
    case 'duplicate':
      return `${one.do} ${describeMessage(one)}`;
    case 'delay':
      return `delay ${describeMessage(one)} by ${timeWords(one.by)}`;
    case 'deliver':
      return `deliver ${describeMessage(one)} at ${timeWords(one.at)}`;
    case 'last':
      return `deliver ${describeMessage(one)} last`;
    case 'loseReplies':
      return `drop every reply${one.to === undefined ? '' : ` to ${one.to}`} ${stretch(one)}`;
    case 'hurry':
      return `${describeTimer(one, words)} fires at ${timeWords(one.at)}`;
    case 'collide':
      return (
        `${one.timers.map((timer) => describeTimer(timer, words)).join(' and ')} fire at the ` +
        'same time'
      );
    case 'swarm':
      return swarmWords(one);
    case 'steps':
      return stepsWords(one);
    case 'fault':
    case 'when':
    case 'crashAfter':
      return describeScripted(one);
    default:
      return unreachable(one);
  }
}

/** "S1 crashes at 400 ms", "that node crashes 1 ms after the 2nd fact leads" */
export function describeScripted(scripted: ScriptedFault): string {
  if ('at' in scripted) return `${describeFault(scripted.fault)} at ${timeWords(scripted.at)}`;
  if ('crashAfter' in scripted) {
    const { node, part, effect, n } = scripted.crashAfter;
    const when = `just after effect “${effect}” ${n + 1} of its ${part}`;
    return `${node} crashes ${when}${unsyncedWords(scripted.unsynced)}`;
  }
  const { when, fault, after = 0, chance, times = 1 } = scripted;
  const later = after === 0 ? 'at' : `${timeWords(after)} after`;
  const perhaps = chance ? `, with probability ${ratioWords(chance)}` : '';
  const often = times > 1 ? `, up to ${times} times` : '';
  return `${describeFault(fault)} ${later} ${describePattern(when)}${perhaps}${often}`;
}

/**
 * "S2’s electionTimeout", followed by a number if it is not the first time that the timer was set.
 */
export function describeTimer({ node, timer, n }: TimerName, words?: PlainWords): string {
  return `${nodeWords(node)}’s ${displayTimer(timer, words)}${n === 0 ? '' : ` ${n + 1}`}`;
}

/** Capitalises a description, unless it begins with a node name. */
export function capital(words: string): string {
  return BEGINNINGS.test(words) ? words.charAt(0).toUpperCase() + words.slice(1) : words;
}

const BEGINNINGS = /^(?:a|all|delay|deliver|drop|duplicate|follow|messages|random|that|the) /;

/** Describes an intervention that matched nothing in a run. */
export function notAppliedWords(one: Intervention): string {
  const [first, ...more] = one.do === 'steps' ? one.steps : [];
  if (first) {
    const others = more.length > 0 ? ` and ${more.length} more` : '';
    return `The step “${describeStep(first)}”${others} matched nothing in this run.`;
  }
  return `The intervention “${describeIntervention(one)}” matched nothing in this run.`;
}

/** "A>server:put#0~0", "lose A>server:put#0~0", "S1 crashes". Names are spelt as in a run file. */
export function describeStep(step: Step): string {
  if ('fault' in step) return describeFault(step.fault);
  return step.fate ? `${step.fate} ${step.take}` : step.take;
}

function stepsWords({ steps, smallest, goesOn }: Steps): string {
  const of = smallest ? ' of the minimal model' : '';
  const then = goesOn ? 'then continue without faults' : 'then stop';
  return `follow ${count(steps.length, 'step')}${of}, ${then}`;
}

function describeWall(wall: Wall | DrawnWall): string {
  switch (wall.type) {
    case 'groups':
      return sidesWords(wall.groups);
    case 'oneWay':
      return `a one-way partition from ${commas(wall.from)} to ${commas(wall.to)}`;
    case 'isolate':
      return `a partition around ${nodeWords(wall.node)}`;
    case 'bridge':
      return `${sidesWords(wall.sides)}, with ${nodeWords(wall.node)} as a bridge`;
    case 'majorityRing':
      return `a partition in which each of ${commas(wall.ring)} sees a different majority`;
    case 'drawn':
      return drawnWords(wall);
    default:
      return unreachable(wall);
  }
}

function sidesWords(sides: readonly (readonly NodeId[])[]): string {
  return `a partition between ${sides.map(commas).join(' and ')}`;
}

function drawnWords({ shape, of, node = '' }: DrawnWall): string {
  const among = `of ${commas(of)}`;
  switch (shape) {
    case 'isolate':
      return `a random partition around one ${among}`;
    case 'halves':
      return `a random partition between two halves ${among}`;
    case 'bridge':
      return `a random partition with one ${among} as a bridge`;
    case 'majorityRing':
      return `a random partition in which each ${among} sees a different majority`;
    case 'reaches':
      return `a random one-way partition from ${nodeWords(node)} to some ${among}`;
    default:
      return unreachable(shape);
  }
}

type NodeFault = Extract<Fault, { readonly node: NodeId }>;

function nodeFaultWords(fault: NodeFault): string {
  const node = nodeWords(fault.node);
  switch (fault.type) {
    case 'crash':
      return `${node} crashes${unsyncedWords(fault.unsynced)}`;
    case 'restart':
      return `${node} restarts${fault.disk ? ' with an empty disk' : ''}`;
    case 'pause':
      return `${node} is paused`;
    case 'resume':
      return `${node} resumes`;
    case 'clockStep':
      return jumpWords(node, fault.by);
    case 'clockDrift':
      return driftWords(node, fault.ppm);
    case 'slowSync':
      return `${node}’s disk takes ${rangeWords(fault.range)} to sync`;
    default:
      return unreachable(fault);
  }
}

function jumpWords(node: string, by: Micros): string {
  return `${node}’s clock jumps ${by < 0 ? 'back' : 'forward'} by ${timeWords(Math.abs(by))}`;
}

function driftWords(node: string, ppm: number): string {
  if (ppm === 0) return `${node}’s clock stops drifting`;
  if (ppm === STANDING_STILL) return `${node}’s clock stops`;
  return `${node}’s clock ${ppm < 0 ? 'loses' : 'gains'} ${Math.abs(ppm)} µs per second`;
}

function unsyncedWords(unsynced: 'lost' | 'torn' | undefined): string {
  if (unsynced === undefined) return '';
  return unsynced === 'lost' ? ', losing its unsynced writes' : ', tearing its unsynced writes';
}

function weatherWords(rules: readonly string[]): string {
  return rules.length === 0
    ? 'the network returns to its initial conditions'
    : `the network changes: ${rules.join(', ')}`;
}

function swarmWords({ kinds, nodes, until }: Extract<Intervention, { do: 'swarm' }>): string {
  const where = nodes === undefined ? '' : ` on ${commas(nodes)}`;
  return `random faults until ${timeWords(until)}${where}: ${kinds.join(', ')}`;
}

function stretch({ from, until }: { readonly from: Micros; readonly until: Micros }): string {
  return `from ${timeWords(from)} to ${timeWords(until)}`;
}

function linkWords({ from, to }: Between): string {
  if (from === undefined && to === undefined) return 'all messages';
  const source = from === undefined ? '' : ` from ${nodeWords(from)}`;
  return `messages${source}${to === undefined ? '' : ` to ${nodeWords(to)}`}`;
}

function commas(nodes: readonly NodeId[]): string {
  return nodes.map(nodeWords).join(', ');
}
