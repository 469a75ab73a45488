/**
 * Validation of fault scripts and user interventions. They must name existing nodes, and timed
 * faults must be consistent: a running node cannot restart, and a crashed node cannot crash.
 *
 * Faults that events trigger or that a seed draws cannot be checked in advance, so their nodes are
 * exempt. The kernel ignores a fault that does not apply.
 */
import { compareNames, type NodeId } from '../base/names.ts';
import { suggest } from '../base/text/nearest.ts';
import { quoted } from '../base/text/quoted.ts';
import { ok, err, type Result } from '../base/result.ts';
import { formatTime, type Micros } from '../base/time.ts';
import type { CommandSpecs } from '../kernel/parts/command-spec.ts';
import type { Intervention, TimerName } from '../kernel/schedule/interventions.ts';
import type { ScriptedFault, TimedFault } from '../kernel/schedule/script.ts';
import { THAT_NODE, THAT_PEER, type Fault } from '../network/faults.ts';
import { parseScripted } from '../spec/schema.ts';

import { getDescriptor } from '../trace/faults/descriptors.ts';
import { findCommandError, listCommands } from './commands.ts';
import {
  describeFault,
  describeIntervention,
  describeScripted,
} from '../lesson/words/describe-fault.ts';

/** The nodes of a run, with their parts and the timers of each part. */
export type RunNodes = readonly {
  readonly name: NodeId;
  readonly parts: readonly {
    readonly name: string;
    readonly timers: Readonly<Record<string, unknown>>;
    readonly commands?: CommandSpecs;
  }[];
}[];

/** Nodes that can stop running although no scripted fault says so. */
interface UnscriptedStops {
  /** Nodes that a seed may crash or pause. */
  readonly mayStop: readonly NodeId[];
  /** Nodes that may end their own process, and can then be restarted. */
  readonly mayExit: readonly NodeId[];
}

const NONE: UnscriptedStops = { mayStop: [], mayExit: [] };

/** Validates a scenario's own fault script. */
export function checkScript(
  script: readonly ScriptedFault[],
  runNodes: RunNodes,
): Result<readonly ScriptedFault[]> {
  for (const one of script) {
    const parsed = parseScripted(one);
    if (!parsed.ok) return parsed;
    const problem =
      findUnknownNode(getScriptedNodes(one), runNodes) ?? findPartProblem(one, runNodes);
    if (problem !== null) return err(`The fault “${describeScripted(one)}” names ${problem}`);
  }
  const conflict = findConflict(script);
  return conflict === null ? ok(script) : err(conflict.sentence);
}

/**
 * Checks that every intervention names existing nodes, parts and timers, and is consistent with the
 * script. Messages cannot be checked before the run.
 */
export function checkInterventions(
  interventions: readonly Intervention[],
  runNodes: RunNodes,
  script: readonly ScriptedFault[] = [],
  unscripted = NONE,
): Result<readonly Intervention[]> {
  const invalid = findInvalidEdit(interventions, runNodes, script, unscripted);
  return invalid === null ? ok(interventions) : err(invalid.sentence);
}

export interface InvalidEdit {
  /** Null if the script contradicts itself. */
  readonly intervention: Intervention | null;
  readonly sentence: string;
}

/** Finds the first intervention that names something unknown, or contradicts another fault. */
export function findInvalidEdit(
  interventions: readonly Intervention[],
  runNodes: RunNodes,
  script: readonly ScriptedFault[],
  unscripted = NONE,
): InvalidEdit | null {
  for (const one of interventions) {
    const problem = findProblem(one, runNodes);
    const sentence =
      problem === null
        ? findInvalidCommand(one, runNodes)
        : `The intervention “${describeIntervention(one)}” names ${problem}`;
    if (sentence !== null) return { intervention: one, sentence };
  }
  const faults = [...script, ...interventions.filter(isScripted)];
  const conflict = findConflict(faults, interventions, unscripted);
  if (conflict === null) return null;
  const [intervention = null] = conflict.faults.flatMap((fault) => {
    return interventions.filter((one) => one.do === 'fault' && one.fault === fault);
  });
  return { intervention, sentence: conflict.sentence };
}

function findInvalidCommand(one: Intervention, runNodes: RunNodes): string | null {
  const faults = (one.do === 'steps' ? one.steps : [one]).flatMap((item) =>
    'fault' in item && item.fault.type === 'command' ? [item.fault] : [],
  );
  const errors = (one.do === 'command' ? [one] : faults).map((command) =>
    findCommandError(command, listCommands(runNodes)),
  );
  return errors.find((error) => error !== null) ?? null;
}

type ScriptedIntervention = Extract<Intervention, { readonly do: 'fault' | 'when' | 'crashAfter' }>;

function isScripted(one: Intervention): one is ScriptedIntervention {
  return one.do === 'fault' || one.do === 'when' || one.do === 'crashAfter';
}

function findProblem(one: Intervention, runNodes: RunNodes): string | null {
  switch (one.do) {
    case 'fault':
    case 'when':
    case 'crashAfter':
      return findUnknownNode(getScriptedNodes(one), runNodes) ?? findPartProblem(one, runNodes);
    case 'command':
      return findUnknownNode([one.node], runNodes);
    case 'hurry':
      return findTimerProblem(one, runNodes);
    case 'collide':
      return findTimerProblem(one.timers[0], runNodes) ?? findTimerProblem(one.timers[1], runNodes);
    case 'draws':
    case 'noFaults':
      return null;
    case 'swarm':
      return findUnknownNode(one.nodes ?? [], runNodes);
    case 'steps':
      return findUnknownNode(
        one.steps.flatMap((step) => ('fault' in step ? getFaultNodes(step.fault) : [])),
        runNodes,
      );
    case 'loseReplies':
      return findUnknownNode(one.to === undefined ? [] : [one.to], runNodes);
    default:
      return findUnknownNode([one.from, one.to], runNodes);
  }
}

/** Describes the first unknown node with suggestions, or returns null if all nodes exist. */
function findUnknownNode(named: readonly NodeId[], runNodes: RunNodes): string | null {
  const names = runNodes.map(({ name }) => name);
  const unknown = named.find((name) => !names.includes(name));
  return unknown === undefined ? null : describeUnknown(unknown, 'node', names);
}

function findPartProblem(one: ScriptedFault, runNodes: RunNodes): string | null {
  if (!('crashAfter' in one)) return null;
  const { node, part } = one.crashAfter;
  return findUnknownPart(node, part, runNodes);
}

function findTimerProblem(timer: TimerName, runNodes: RunNodes): string | null {
  const { node, part, timer: name } = timer;
  const problem = findUnknownNode([node], runNodes) ?? findUnknownPart(node, part, runNodes);
  if (problem !== null) return problem;
  const known = findPart(node, part, runNodes)?.timers ?? {};
  return Object.hasOwn(known, name) ? null : describeUnknown(name, 'timer', Object.keys(known));
}

function findUnknownPart(node: NodeId, part: string, runNodes: RunNodes): string | null {
  if (findPart(node, part, runNodes)) return null;
  const parts = runNodes.find(({ name }) => name === node)?.parts ?? [];
  return describeUnknown(
    part,
    'part',
    parts.map(({ name }) => name),
  );
}

/** Finds a part. An instance such as `watcher#7` belongs to the part named before the `#`. */
function findPart(node: NodeId, part: string, runNodes: RunNodes) {
  const [kind = ''] = part.split('#');
  return runNodes.find(({ name }) => name === node)?.parts.find(({ name }) => name === kind);
}

function describeUnknown(name: string, noun: string, names: readonly string[]): string {
  return `the unknown ${noun} ${quoted(name)}. ${suggest(name, names)}`.trimEnd();
}

/** Lists the nodes that a scripted fault names, except placeholders that its trigger fills in. */
function getScriptedNodes(one: ScriptedFault): readonly NodeId[] {
  if ('crashAfter' in one) return [one.crashAfter.node];
  const named = getFaultNodes(one.fault);
  if ('at' in one) return named;
  const placeholders = new Set<NodeId>([THAT_NODE, THAT_PEER]);
  return [...named, ...getPatternNodes(one.when)].filter((name) => !placeholders.has(name));
}

function getPatternNodes({ node, peer, after }: Extract<ScriptedFault, { when: unknown }>['when']) {
  const nodes: NodeId[] = [node, peer].filter((name) => name !== undefined);
  if (after !== undefined) nodes.push(...getPatternNodes(after));
  return nodes;
}

function getFaultNodes(fault: Fault): readonly NodeId[] {
  return getDescriptor(fault).listNodes(fault);
}

// Faults that change whether a node is running.

type LifecycleFault = Extract<Fault, { readonly type: 'crash' | 'restart' | 'pause' | 'resume' }>;

interface TimedLifecycleFault {
  readonly at: Micros;
  readonly fault: LifecycleFault;
}

/** A node's status and the fault that caused it. */
interface NodeStatus {
  readonly is: 'running' | 'down' | 'paused';
  readonly since: TimedLifecycleFault | null;
}

interface Conflict {
  readonly sentence: string;
  /** The fault that cannot happen, then the earlier one that prevents it. */
  readonly faults: readonly Fault[];
}

/** Finds the first timed fault that cannot happen. */
function findConflict(
  script: readonly ScriptedFault[],
  interventions: readonly Intervention[] = [],
  { mayStop, mayExit } = NONE,
): Conflict | null {
  const unpredictable = findUnpredictableNodes(script, interventions);
  const statuses = new Map<NodeId, NodeStatus>();
  for (const timedFault of sortLifecycleFaults(script)) {
    const { node } = timedFault.fault;
    if (unpredictable === 'all' || unpredictable.has(node) || mayStop.includes(node)) continue;
    const status = statuses.get(node) ?? { is: 'running', since: null };
    const sentence = describeConflict(timedFault, status);
    const mayFollowExit = timedFault.fault.type === 'restart' && status.since?.at !== timedFault.at;
    if (sentence !== null && !(mayFollowExit && mayExit.includes(node))) {
      return {
        sentence,
        faults: [timedFault.fault, ...(status.since ? [status.since.fault] : [])],
      };
    }
    statuses.set(node, { is: STATUS_AFTER[timedFault.fault.type], since: timedFault });
  }
  return null;
}

const STATUS_AFTER: Readonly<Record<LifecycleFault['type'], NodeStatus['is']>> = {
  crash: 'down',
  restart: 'running',
  pause: 'paused',
  resume: 'running',
};

function sortLifecycleFaults(script: readonly ScriptedFault[]): readonly TimedLifecycleFault[] {
  const timed = script.filter((one): one is TimedFault => 'at' in one);
  const faults = timed.flatMap(({ at, fault }) => (isLifecycleFault(fault) ? [{ at, fault }] : []));
  return faults.sort((a, b) => a.at - b.at || compareNames(a.fault.node, b.fault.node));
}

function isLifecycleFault(fault: Fault): fault is LifecycleFault {
  return Object.hasOwn(STATUS_AFTER, fault.type);
}

/** Finds the nodes that may crash or pause at a time that is not known before the run. */
function findUnpredictableNodes(
  script: readonly ScriptedFault[],
  interventions: readonly Intervention[],
): 'all' | ReadonlySet<NodeId> {
  const randomFaults = interventions.filter((one) => one.do === 'swarm');
  if (randomFaults.some(({ nodes }) => nodes === undefined)) return 'all';
  const nodes = new Set(randomFaults.flatMap((one) => one.nodes ?? []));
  for (const one of script) {
    if ('crashAfter' in one) nodes.add(one.crashAfter.node);
    else if (one.fault.type === 'liveness') for (const node of one.fault.core) nodes.add(node);
    else if ('when' in one && isLifecycleFault(one.fault)) nodes.add(one.fault.node);
  }
  return nodes.has(THAT_NODE) || nodes.has(THAT_PEER) ? 'all' : nodes;
}

function describeConflict(
  { at, fault }: TimedLifecycleFault,
  { is, since }: NodeStatus,
): string | null {
  const { type, node } = fault;
  if (since?.at === at) {
    const both = `${describeFault(since.fault)} and ${describeFault(fault)}`;
    return (
      `Two faults affect ${node} at ${formatTime(at)}: ${both}. Move one of them to a later ` +
      'time.'
    );
  }
  const sinceNote = since === null ? '' : ` (since ${formatTime(since.at)})`;
  const cannot = `${node} cannot ${type} at ${formatTime(at)}:`;
  if (is === 'down') return type === 'restart' ? null : `${cannot} it is down${sinceNote}.`;
  if (is === 'running' && since?.fault.type === type)
    return `${cannot} it already ${type}s at ${formatTime(since.at)}.`;
  if (type === 'restart') return `${cannot} it has not crashed.`;
  if (type === 'resume') return is === 'paused' ? null : `${cannot} it is not paused.`;
  return type === 'pause' && is === 'paused' ? `${cannot} it is already paused${sinceNote}.` : null;
}
