/**
 * Validation of fault scripts and user interventions. They must name existing nodes, and timed
 * faults must be consistent: a running node cannot restart, and a crashed node cannot crash.
 *
 * Faults that events trigger cannot be checked in advance. The kernel ignores them if they do not
 * apply.
 */
import { compareNames, type NodeId } from '../base/names.ts';
import { suggest } from '../base/nearest.ts';
import { quoted } from '../base/quoted.ts';
import { ok, wrong, type Result } from '../base/result.ts';
import { timeWords, type Micros } from '../base/time.ts';
import type { Intervention, TimerName } from '../kernel/interventions.ts';
import type { ScriptedFault, TimedFault } from '../kernel/script.ts';
import { THAT_NODE, THAT_PEER, type Fault } from '../network/faults.ts';
import type { Between } from '../network/rules.ts';
import { nodesOf } from '../network/walls.ts';
import { parseScripted } from './schema.ts';

import { describeFault, describeIntervention, describeScripted } from './words.ts';

/** The nodes of a run, with their parts and the timers of each part. */
export type RunNodes = readonly {
  readonly name: NodeId;
  readonly parts: readonly {
    readonly name: string;
    readonly timers: Readonly<Record<string, unknown>>;
  }[];
}[];

/** Validates a scenario's own fault script. */
export function checkScript(
  script: readonly ScriptedFault[],
  cast: RunNodes,
): Result<readonly ScriptedFault[]> {
  for (const one of script) {
    const parsed = parseScripted(one);
    if (!parsed.ok) return parsed;
    const problem = strangerIn(namedBy(one), cast) ?? partProblem(one, cast);
    if (problem !== null) return wrong(`The fault “${describeScripted(one)}” names ${problem}`);
  }
  const clash = clashIn(script);
  return clash === null ? ok(script) : wrong(clash.sentence);
}

/**
 * Checks that every intervention names existing nodes, parts and timers, and is consistent with the
 * script. Messages cannot be checked before the run.
 */
export function checkInterventions(
  interventions: readonly Intervention[],
  cast: RunNodes,
  script: readonly ScriptedFault[] = [],
): Result<readonly Intervention[]> {
  const misfit = findMisfit(interventions, cast, script);
  return misfit === null ? ok(interventions) : wrong(misfit.sentence);
}

export interface Misfit {
  /** Null if the script contradicts itself. */
  readonly intervention: Intervention | null;
  readonly sentence: string;
}

/** Finds the first intervention that names something unknown, or contradicts another fault. */
export function findMisfit(
  interventions: readonly Intervention[],
  cast: RunNodes,
  script: readonly ScriptedFault[],
): Misfit | null {
  for (const one of interventions) {
    const problem = problemWith(one, cast);
    if (problem === null) continue;
    const sentence = `The intervention “${describeIntervention(one)}” names ${problem}`;
    return { intervention: one, sentence };
  }
  const clash = clashIn([...script, ...interventions.filter(isScripted)], interventions);
  if (clash === null) return null;
  const [intervention = null] = clash.faults.flatMap((fault) => {
    return interventions.filter((one) => one.do === 'fault' && one.fault === fault);
  });
  return { intervention, sentence: clash.sentence };
}

type ScriptedHand = Extract<Intervention, { readonly do: 'fault' | 'when' | 'crashAfter' }>;

function isScripted(one: Intervention): one is ScriptedHand {
  return one.do === 'fault' || one.do === 'when' || one.do === 'crashAfter';
}

function problemWith(one: Intervention, cast: RunNodes): string | null {
  switch (one.do) {
    case 'fault':
    case 'when':
    case 'crashAfter':
      return strangerIn(namedBy(one), cast) ?? partProblem(one, cast);
    case 'hurry':
      return timerProblem(one, cast);
    case 'collide':
      return timerProblem(one.timers[0], cast) ?? timerProblem(one.timers[1], cast);
    case 'swarm':
      return strangerIn(one.nodes ?? [], cast);
    case 'steps':
      return strangerIn(
        one.steps.flatMap((step) => ('fault' in step ? nodesIn(step.fault) : [])),
        cast,
      );
    case 'loseReplies':
      return strangerIn(one.to === undefined ? [] : [one.to], cast);
    default:
      return strangerIn([one.from, one.to], cast);
  }
}

/** Describes the first unknown node with suggestions, or returns null if all nodes exist. */
function strangerIn(named: readonly NodeId[], cast: RunNodes): string | null {
  const names = cast.map(({ name }) => name);
  const stranger = named.find((name) => !names.includes(name));
  return stranger === undefined ? null : unknownName(stranger, 'node', names);
}

function partProblem(one: ScriptedFault, cast: RunNodes): string | null {
  if (!('crashAfter' in one)) return null;
  const { node, part } = one.crashAfter;
  return unknownPart(node, part, cast);
}

function timerProblem(timer: TimerName, cast: RunNodes): string | null {
  const { node, part, timer: name } = timer;
  const problem = strangerIn([node], cast) ?? unknownPart(node, part, cast);
  if (problem !== null) return problem;
  const known = partOf(node, part, cast)?.timers ?? {};
  return Object.hasOwn(known, name) ? null : unknownName(name, 'timer', Object.keys(known));
}

function unknownPart(node: NodeId, part: string, cast: RunNodes): string | null {
  if (partOf(node, part, cast)) return null;
  const parts = cast.find(({ name }) => name === node)?.parts ?? [];
  return unknownName(
    part,
    'part',
    parts.map(({ name }) => name),
  );
}

/** Finds a part. An instance such as `watcher#7` belongs to the part named before the `#`. */
function partOf(node: NodeId, part: string, cast: RunNodes) {
  const [kind = ''] = part.split('#');
  return cast.find(({ name }) => name === node)?.parts.find(({ name }) => name === kind);
}

function unknownName(name: string, what: string, names: readonly string[]): string {
  return `the unknown ${what} ${quoted(name)}. ${suggest(name, names)}`.trimEnd();
}

/** Lists the nodes that a scripted fault names, except placeholders that its trigger fills in. */
function namedBy(one: ScriptedFault): readonly NodeId[] {
  if ('crashAfter' in one) return [one.crashAfter.node];
  const named = nodesIn(one.fault);
  if ('at' in one) return named;
  const given = new Set<NodeId>([THAT_NODE, THAT_PEER]);
  return [...named, ...nodesOfPattern(one.when)].filter((name) => !given.has(name));
}

function nodesOfPattern({ node, peer, after }: Extract<ScriptedFault, { when: unknown }>['when']) {
  const own: NodeId[] = [node, peer].filter((name) => name !== undefined);
  if (after !== undefined) own.push(...nodesOfPattern(after));
  return own;
}

function nodesIn(fault: Fault): readonly NodeId[] {
  switch (fault.type) {
    case 'partition':
      return nodesOf(fault.wall);
    case 'clog':
    case 'unclog':
      return endsOf(fault);
    case 'swizzle':
      return fault.nodes;
    case 'reset':
      return fault.between;
    case 'weather':
      return fault.rules.flatMap(endsOf);
    case 'liveness':
      return fault.core;
    case 'heal':
      return [];
    default:
      return [fault.node];
  }
}

function endsOf({ from, to }: Between): readonly NodeId[] {
  return [from, to].filter((name) => name !== undefined);
}

// Faults that change whether a node is running.

type LifeFault = Extract<Fault, { readonly type: 'crash' | 'restart' | 'pause' | 'resume' }>;

interface Stroke {
  readonly at: Micros;
  readonly fault: LifeFault;
}

/** A node's status and the fault that caused it. */
interface Life {
  readonly is: 'running' | 'down' | 'paused';
  readonly since: Stroke | null;
}

interface Clash {
  readonly sentence: string;
  /** The fault that cannot happen, then the earlier one that prevents it. */
  readonly faults: readonly Fault[];
}

/** Finds the first timed fault that cannot happen. */
function clashIn(
  script: readonly ScriptedFault[],
  interventions: readonly Intervention[] = [],
): Clash | null {
  const unforeseen = unforeseenIn(script, interventions);
  const lives = new Map<NodeId, Life>();
  for (const stroke of strokesOf(script)) {
    const { node } = stroke.fault;
    if (unforeseen === 'all' || unforeseen.has(node)) continue;
    const life = lives.get(node) ?? { is: 'running', since: null };
    const sentence = clashOf(stroke, life);
    if (sentence !== null) {
      return { sentence, faults: [stroke.fault, ...(life.since ? [life.since.fault] : [])] };
    }
    lives.set(node, { is: AFTER[stroke.fault.type], since: stroke });
  }
  return null;
}

const AFTER: Readonly<Record<LifeFault['type'], Life['is']>> = {
  crash: 'down',
  restart: 'running',
  pause: 'paused',
  resume: 'running',
};

function strokesOf(script: readonly ScriptedFault[]): readonly Stroke[] {
  const timed = script.filter((one): one is TimedFault => 'at' in one);
  const strokes = timed.flatMap(({ at, fault }) => (isLifeFault(fault) ? [{ at, fault }] : []));
  return strokes.sort((a, b) => a.at - b.at || compareNames(a.fault.node, b.fault.node));
}

function isLifeFault(fault: Fault): fault is LifeFault {
  return Object.hasOwn(AFTER, fault.type);
}

/** Finds the nodes that may crash or pause at a time that is not known before the run. */
function unforeseenIn(
  script: readonly ScriptedFault[],
  interventions: readonly Intervention[],
): 'all' | ReadonlySet<NodeId> {
  const swarms = interventions.filter((one) => one.do === 'swarm');
  if (swarms.some(({ nodes }) => nodes === undefined)) return 'all';
  const nodes = new Set(swarms.flatMap((swarm) => swarm.nodes ?? []));
  for (const one of script) {
    if ('crashAfter' in one) nodes.add(one.crashAfter.node);
    else if (one.fault.type === 'liveness') for (const node of one.fault.core) nodes.add(node);
    else if ('when' in one && isLifeFault(one.fault)) nodes.add(one.fault.node);
  }
  return nodes.has(THAT_NODE) || nodes.has(THAT_PEER) ? 'all' : nodes;
}

function clashOf({ at, fault }: Stroke, { is, since }: Life): string | null {
  const { type, node } = fault;
  if (since?.at === at) {
    const both = `${describeFault(since.fault)} and ${describeFault(fault)}`;
    return (
      `Two faults affect ${node} at ${timeWords(at)}: ${both}. Move one of them to a later ` +
      'time.'
    );
  }
  const past = since === null ? '' : ` (since ${timeWords(since.at)})`;
  const cannot = `${node} cannot ${type} at ${timeWords(at)}:`;
  if (is === 'down') return type === 'restart' ? null : `${cannot} it is down${past}.`;
  if (type === 'restart') return `${cannot} it has not crashed.`;
  if (type === 'resume') return is === 'paused' ? null : `${cannot} it is not paused.`;
  return type === 'pause' && is === 'paused' ? `${cannot} it is already paused${past}.` : null;
}
