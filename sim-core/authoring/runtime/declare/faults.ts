/** Declarations of the network, faults and clocks. One that could have no effect is rejected. */
import type { DownLimit } from '../../../conventions/down-limits.ts';
import { formatTime, HOUR, MAX_DELAY, ms, type Micros } from '../../../base/time.ts';
import type {
  ClockDeclaration,
  Declaration,
  FaultDeclaration,
  LinkDeclaration,
} from '../../program/declaration.ts';
import { findLine, suggestName, UsageError } from '../../program/errors.ts';
import { isOutage, listRounds, MAX_ROUNDS } from '../../program/fault-rounds.ts';
import {
  MILLION,
  toChance,
  toInteger,
  toEventType,
  toOptions,
  toPair,
  toRange,
  type Options,
} from '../arguments.ts';
import { show } from '../environment/show.ts';
import { canReceive, resolveNodes, type Definition } from '../definition.ts';
import { describeLine } from '../../../base/source-line.ts';

const LINKS = ['unordered', 'fifo', 'tcp'] as const;
const LINK_SETTINGS = ['latency', 'tailLatency', 'lossRate', 'duplicationRate'];
const MID_STEP_PROBABILITY = 0.2;
const DEFAULT_DURATION = ms(2000);

/** By default a run continues for this long after its last fault. */
const RECOVERY_TIME = ms(1000);

/** Links allow no larger drift. */
const MAX_DRIFT = 0.5;

export function declareLinks(
  definition: Definition,
  given: unknown,
): LinkDeclaration & { readonly link: Declaration['link'] | undefined } {
  const options = toOptions(given, 'sim.network', ['link', ...LINK_SETTINGS, 'from', 'to']);
  const { from, to, latency, tailLatency, lossRate, duplicationRate } = options;
  const link = LINKS.find((one) => one === options['link']);
  if (options['link'] !== undefined && link === undefined) {
    const written = String(options['link']);
    throw new UsageError(`There is no link “${written}”. ${suggestName(written, LINKS)}`);
  }
  if (link !== undefined && (from !== undefined || to !== undefined)) {
    throw new UsageError('“link” applies to all links. Set it in a call without “from” and “to”.');
  }
  const tail = toOptions(tailLatency, '“tailLatency”', ['probability', 'latency']);
  return {
    link,
    line: findLine(definition.file),
    from: from === undefined ? null : resolveSome(definition, from),
    to: to === undefined ? null : resolveSome(definition, to),
    ...(latency !== undefined && { latency: toRange(latency, '“latency”') }),
    ...(tailLatency !== undefined && {
      tailLatency: {
        chance: toChance(tail['probability'], 'The “probability” of “tailLatency”'),
        latency: toRange(tail['latency'], 'The “latency” of “tailLatency”'),
      },
    }),
    ...(lossRate !== undefined && { lossRate: toChance(lossRate, '“lossRate”') }),
    ...(duplicationRate !== undefined && {
      duplicationRate: toChance(duplicationRate, '“duplicationRate”'),
    }),
  };
}

const FAULT_OPTIONS = {
  crash: ['for', 'afterSending', 'midStep'],
  pause: ['for'],
  partition: ['for', 'from'],
  clockJump: ['by', 'timers'],
};

export function declareFault(
  definition: Definition,
  type: FaultDeclaration['type'],
  who: unknown,
  given: unknown,
): FaultDeclaration {
  const names = ['at', ...FAULT_OPTIONS[type], 'probability', 'count', 'every', 'times'];
  const options = toOptions(given, `sim.${type}`, names);
  const { at, afterSending, midStep, from, count } = options;
  const { probability = midStep ? MID_STEP_PROBABILITY : 1 } = options;
  checkTrigger(type, options);
  const nodes = resolveSome(definition, who);
  return {
    type,
    line: findLine(definition.file),
    nodes,
    count: count === undefined ? nodes.length : toInteger(count, '“count”', 1, nodes.length),
    chance: toChance(probability, '“probability”'),
    at: at === undefined ? null : toRange(at, '“at”'),
    afterSending: afterSending === undefined ? null : toEventType(afterSending, '“afterSending”'),
    lasts: options['for'] === undefined ? null : toRange(options['for'], '“for”'),
    from: from === undefined ? null : resolveSome(definition, from),
    ...(type === 'clockJump' && { jump: toJump(options) }),
    ...toRepeats(type, options),
  };
}

function toJump({ by: given, timers = false }: Options): NonNullable<FaultDeclaration['jump']> {
  if (given === undefined) throw new UsageError('sim.clockJump needs “by”.');
  const by = toRange(given, '“by”', -MAX_DELAY / 1000);
  if (by.low === 0 && by.high === 0) throw new UsageError('A clock jump by 0 ms has no effect.');
  if (typeof timers === 'boolean') return { by, movesTimers: timers };
  throw new UsageError(`“timers” should be true or false, not ${show(timers)}.`);
}

function toRepeats(
  type: FaultDeclaration['type'],
  { at, for: lasts, every: period, times }: Options,
): Pick<FaultDeclaration, 'repeats'> {
  if (period === undefined && times === undefined) return {};
  if (period === undefined) throw new UsageError('“times” needs “every”.');
  if (times === undefined) throw new UsageError('“every” needs “times”, the number of rounds.');
  if (at === undefined) throw new UsageError('“every” needs “at”.');
  if (lasts === undefined && type !== 'clockJump') {
    throw new UsageError(`A ${type} that recurs must end. Give it a “for”.`);
  }
  const every = toRange(period, '“every”');
  if (every.high === 0) throw new UsageError('“every” should be more than 0 ms.');
  return { repeats: { every, times: toInteger(times, '“times”', 1, MAX_ROUNDS) } };
}

/** Returns a function, because a limit on all nodes includes the roles that are declared later. */
export function declareDownLimit(
  definition: Definition,
  count: unknown,
  who: unknown,
): () => DownLimit {
  if (typeof count === 'object' || typeof count === 'string') {
    throw new UsageError('sim.maxDown takes the number first, as in sim.maxDown(1, servers).');
  }
  const nodes = who === undefined ? null : resolveSome(definition, who);
  const max = toInteger(count, 'The number of sim.maxDown', 0, nodes?.length);
  return () => ({ nodes: nodes ?? [...definition.roleByNode.keys()], max });
}

export function declareClock(
  definition: Definition,
  type: ClockDeclaration['type'],
  who: unknown,
  value: unknown,
): ClockDeclaration {
  const common = { type, nodes: resolveSome(definition, who), line: findLine(definition.file) };
  if (type === 'skew') return { ...common, range: toRange(value, 'A skew', -MAX_DELAY / 1000) };
  const [low, high] = toPair(value);
  if (!(low >= -MAX_DRIFT && low <= high && high <= MAX_DRIFT)) {
    const expected = `a rate from -${MAX_DRIFT} to ${MAX_DRIFT}, or [low, high]`;
    throw new UsageError(`A drift should be ${expected}, not ${show(value)}.`);
  }
  return { ...common, range: { low: Math.round(low * MILLION), high: Math.round(high * MILLION) } };
}

/** Returns the duration of a protocol that declares none. */
export function getDefaultDuration(declared: DeclaredFaults): Micros {
  const ends = listLatestEnds(declared).map((end) => end + RECOVERY_TIME);
  const end = Math.max(DEFAULT_DURATION, ...ends);
  // Released runs end after an hour.
  const isLong = declared.faults.some(({ at, lasts, repeats }) =>
    [at, lasts, repeats?.every].some((time) => time && time.high > HOUR),
  );
  return Math.min(end, isLong ? MAX_DELAY : HOUR);
}

/** Checks the declarations against each other, once all of them are known. */
export function checkEnvironment(definition: Definition, declaration: Declaration): void {
  const { link, network, faults, clocks, duration } = declaration;
  for (const { lossRate, duplicationRate, line } of network) {
    if (link === 'tcp' && (lossRate?.num ?? 0) > 0) {
      throw new UsageError("A tcp link does not lose single messages. Use link: 'fifo'.", line);
    }
    if (link !== 'unordered' && (duplicationRate?.num ?? 0) > 0) {
      throw new UsageError(`A ${link} link never duplicates. Use link: 'unordered'.`, line);
    }
  }
  const latestEnds = listLatestEnds(declaration);
  for (const [index, fault] of faults.entries()) {
    const problem = findProblem(definition, fault) ?? findConflict(fault, faults);
    if (problem) throw new UsageError(problem, fault.line);
    if (declaration.isOpenEnded || (latestEnds[index] ?? 0) < duration) continue;
    const ends = `the run ends at ${formatTime(duration)}`;
    const noun = fault.jump ? 'clock jump' : fault.type;
    throw new UsageError(
      `This ${noun} may not fit, because ${ends}. Raise sim.duration.`,
      fault.line,
    );
  }
  clocks.forEach(({ type, nodes, line }, index) => {
    const earlier = clocks
      .slice(0, index)
      .find((one) => one.type === type && overlap(one.nodes, nodes));
    if (earlier)
      throw new UsageError(
        `${describeLine(earlier.line, 'Line')} already sets the ${type} of a node here.`,
        line,
      );
  });
}

export function resolveSome(definition: Definition, who: unknown): readonly string[] {
  const nodes = [...new Set(resolveNodes(definition, who))];
  if (nodes.length > 0) return nodes;
  throw new UsageError('The list of nodes is empty, so this declaration would have no effect.');
}

function checkTrigger(type: FaultDeclaration['type'], options: Options): void {
  const { at, afterSending, midStep, count } = options;
  if ([at, afterSending, midStep || undefined].filter((one) => one !== undefined).length !== 1) {
    const needed = type === 'crash' ? 'exactly one of “at”, “afterSending” and “midStep”' : '“at”';
    throw new UsageError(`sim.${type} needs ${needed}.`);
  }
  if (type === 'pause' && options['for'] === undefined)
    throw new UsageError('sim.pause needs “for”.');
  if (at === undefined && count !== undefined) throw new UsageError('“count” needs “at”.');
}

function findProblem({ roles, roleByNode }: Definition, fault: FaultDeclaration): string | null {
  const { type, nodes, count, from, afterSending, lasts } = fault;
  if (afterSending !== null && !roles.some((role) => canReceive(role, afterSending))) {
    const types = [...new Set(roles.flatMap(({ messages }) => [...messages.keys()]))];
    return `No role receives “${afterSending}”. ${suggestName(afterSending, types)}`;
  }
  if (type !== 'crash' && lasts?.high === 0) return `A ${type} for 0 ms has no effect.`;
  if (type !== 'partition') return null;
  const other = from ?? [...roleByNode.keys()];
  const isEmpty = other.length <= count && other.every((node) => nodes.includes(node));
  return isEmpty
    ? 'This partition may leave no node on the other side. Name fewer nodes, or give a “count”.'
    : null;
}

export function findConflict(
  fault: FaultDeclaration,
  faults: readonly FaultDeclaration[],
): string | null {
  for (const other of listRivals(fault, faults)) {
    if (fault.at === null || other.at === null) {
      const rule = 'A node that crashes within a step can have no other crash or pause.';
      return `${rule} See ${describeLine(other.line)}.`;
    }
    // A fault waits for the end of an earlier one on its node, and a lasting crash has no end.
    if (other.lasts === null && other.at.low <= (listRounds(fault).at(-1)?.at?.high ?? 0)) {
      const advice = 'Give it a “for”, or make it later.';
      return `The crash in ${describeLine(other.line)} may come first, and never ends. ${advice}`;
    }
  }
  return null;
}

/** Returns the other crashes and pauses that can affect one of the fault's nodes. */
function listRivals(fault: FaultDeclaration, faults: readonly FaultDeclaration[]) {
  if (!isOutage(fault)) return [];
  return faults.filter((one) => one !== fault && isOutage(one) && overlap(one.nodes, fault.nodes));
}

type DeclaredFaults = Pick<Declaration, 'faults' | 'downLimits'>;

/** Returns the time by which each fault has ended in every run. */
function listLatestEnds({ faults, downLimits = [] }: DeclaredFaults): Micros[] {
  const rounds = faults.map((fault) => listRounds(includeWaits(fault, downLimits)));
  const all = rounds.flat();
  return rounds.map((own) => Math.max(...own.map((round) => getLatestEnd(round, all))));
}

/** Under a limit, the nodes of a crash take turns, and are rivals of the limit's other nodes. */
function includeWaits(fault: FaultDeclaration, limits: readonly DownLimit[]): FaultDeclaration {
  const own = limits.filter(({ nodes }) => overlap(nodes, fault.nodes));
  if (!isOutage(fault) || own.length === 0) return fault;
  const { type, count, lasts } = fault;
  const atOnce = Math.max(1, Math.min(...own.map(({ max }) => max)));
  const turns = type === 'crash' ? Math.ceil(count / atOnce) : 1;
  return {
    ...fault,
    nodes: [...fault.nodes, ...limits.flatMap(({ nodes }) => nodes)],
    lasts: lasts && { low: lasts.low, high: lasts.high * turns },
  };
}

/** Includes the wait for each rival that may still be in progress. */
function getLatestEnd(fault: FaultDeclaration, faults: readonly FaultDeclaration[]): Micros {
  const start = fault.at?.high ?? 0;
  const earlier = listRivals(fault, faults)
    .filter(({ at }) => (at?.low ?? 0) <= start)
    .map(({ at, lasts }) => ({ at: Math.min(start, at?.high ?? 0), lasts: lasts?.high ?? 0 }))
    .sort((a, b) => a.at - b.at);
  const free = earlier.reduce((end, { at, lasts }) => Math.max(end, at) + lasts, 0);
  return Math.max(start, free) + (fault.lasts?.high ?? 0);
}

function overlap(a: readonly string[], b: readonly string[]): boolean {
  return a.some((node) => b.includes(node));
}
