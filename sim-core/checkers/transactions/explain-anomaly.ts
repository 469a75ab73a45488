/** Sentences about anomalies: their names, their meaning, and the reason for each edge. */
import { unreachable } from '../../base/assert.ts';
import { capitalise } from '../../base/text/format.ts';
import type { Json } from '../../base/json.ts';
import { formatTyped, formatValue } from '../models/format-value.ts';
import { isEqualJson, isList } from '../models/model.ts';
import { hasProcessOrder } from './cycles.ts';
import type { Access, Anomaly, Cycle, CycleAnomaly, Dependency } from './transaction.ts';
import type { ReadAnomaly, Step, Transaction } from './transaction.ts';

/** A transaction is named by its position among the invocations, from 1. */
export function nameTransaction({ id }: Transaction): string {
  return `T${id + 1}`;
}

/** The name and the meaning of each kind of cycle. */
const CYCLES = new Map<string, readonly [string, string]>(
  Object.entries({
    G0: ['write cycle', 'Their writes are in opposite orders.'],
    G1c: ['circular information flow', 'Each one depends on a write of the one before it.'],
    'G-single': ['read skew', 'One misses a write of a transaction that must come before it.'],
    'G-nonadjacent': ['long fork', 'Their reads do not fit one order of snapshots.'],
    'G2-item': ['antidependency cycle', 'No serial order explains what they read.'],
    'lost-update': ['', 'Both read the same version of a key, and then both changed that key.'],
    'no-serial-order': ['', 'Values repeat, and every choice of the reads’ sources gives a cycle.'],
  } as const),
);

const REAL_TIME = 'Every order that explains their reads contradicts real time.';
const PROCESS_ORDER = 'Every order that explains their reads contradicts the order of a process.';

interface AnomalyName {
  /** Omitted if the name is the anomaly's type, such as G1a. */
  readonly noun?: string;
  readonly article?: 'a' | 'an';
  readonly gloss?: string;
}

const INTERNAL: AnomalyName = { article: 'an', noun: 'internal inconsistency' };
const INCOMPATIBLE: AnomalyName = { article: 'an', noun: 'incompatible order' };

const READ_NAMES: Record<ReadAnomaly['type'], AnomalyName> = {
  'garbage-read': { article: 'a', noun: 'garbage read' },
  'duplicate-element': { article: 'a', noun: 'duplicate element' },
  'missed-own-write': { ...INTERNAL, gloss: 'own write missed' },
  'future-read': { ...INTERNAL, gloss: 'read from the future' },
  'non-repeatable-read': { ...INTERNAL, gloss: 'non-repeatable read' },
  G1a: { gloss: 'aborted read' },
  G1b: { gloss: 'intermediate read' },
  'incompatible-order': INCOMPATIBLE,
  'reordered-appends': { ...INCOMPATIBLE, gloss: 'within a transaction' },
  'no-real-time-order': { noun: 'no order in real time' },
};

/** Elle's names for the kinds that are told apart only in sentences. */
const PUBLIC_TYPES = new Map<Anomaly['type'], string>([
  ['missed-own-write', 'internal'],
  ['future-read', 'internal'],
  ['non-repeatable-read', 'internal'],
  ['reordered-appends', 'incompatible-order'],
  ['duplicate-element', 'duplicate-elements'],
]);

export function getPublicType({ type }: Anomaly): string {
  return PUBLIC_TYPES.get(type) ?? type;
}

/** "G-single (read skew)". */
export function nameAnomaly(anomaly: Anomaly): string {
  const { noun = anomaly.type, gloss } = findName(anomaly);
  return capitalise(gloss ? `${noun} (${gloss})` : noun);
}

/** Names an anomaly within a sentence: "G-single", "a lost update". */
export function mentionAnomaly(anomaly: Anomaly): string {
  const { noun = anomaly.type, article } = findName(anomaly);
  return article ? `${article} ${noun}` : noun;
}

function findName(anomaly: Anomaly): AnomalyName {
  if (!('cycle' in anomaly)) return READ_NAMES[anomaly.type];
  const { type, cycle } = anomaly;
  if (type === 'lost-update') return { article: 'a', noun: 'lost update' };
  if (type === 'no-serial-order') return { noun: 'no serial order' };
  const [name] = CYCLES.get(type) ?? [];
  const isSkew = type === 'G2-item' && cycle.every(({ kind }) => kind === 'rw');
  const isStale = type === 'G-single-realtime' && cycle.length === 2;
  // With a ww edge, the missed write need not be part of a skewed read.
  const isOther = type.startsWith('G-') && cycle.some(({ kind }) => kind === 'ww');
  const gloss = isSkew ? 'write skew' : isStale ? 'stale read' : !isOther && name;
  return gloss ? { gloss } : {};
}

export function describeCycle({ type, cycle }: CycleAnomaly): string {
  const names = cycle.map(({ from }) => nameTransaction(from.by));
  const shown = names.length > MAX_NAMES ? [...names.slice(0, MAX_NAMES - 1), '…'] : names;
  const isInferred = cycle.some((edge) => isDependency(edge) && edge.basis === 'inferred');
  return [
    `${[...shown, names[0]].join(' → ')} is a cycle.`,
    CYCLES.get(type)?.[1] ?? (hasProcessOrder(cycle) ? PROCESS_ORDER : REAL_TIME),
    ...(isInferred && type !== 'no-serial-order' ? [INFERRED] : []),
  ].join(' ');
}

const MAX_NAMES = 8;
const INFERRED = 'No read shows the order of some writes, but every other order fails too.';

/** "rw x". */
export function labelEdge(edge: Cycle[number]): string {
  if (isDependency(edge)) return `${edge.kind} ${formatKey(edge.from.step.key)}`;
  return edge.kind === 'process' ? 'process' : 'real time';
}

function isDependency(edge: Cycle[number]): edge is Dependency {
  return edge.kind !== 'real-time' && edge.kind !== 'process';
}

/** "T1 must precede T2, because T2 read x = 1, which T1 wrote." */
export function describeEdge(edge: Cycle[number]): string {
  const [first, second] = [edge.from.by, edge.to.by].map(nameTransaction);
  const order =
    edge.kind === 'process'
      ? `one process ran ${first} and then ${second}`
      : `${first} completed before ${second} began`;
  const reason = isDependency(edge) ? explainEdge(edge) : order;
  return `${first} must precede ${second}, because ${reason}.`;
}

function explainEdge({ kind, from, to, basis }: Dependency): string {
  const isAppend = (kind === 'wr' ? from : to).step.is === 'append';
  if (kind === 'wr') {
    const source = isAppend ? `ends with ${describeWrite(from)}` : `${getName(from)} wrote`;
    return `${describeRead(to)}, which ${source}`;
  }
  if (kind === 'rw') {
    if (isAppend) return `${describeRead(from)}, which lacks ${describeWrite(to)}`;
    const overwrote = basis === 'read-first' ? 'also read, and then overwrote' : 'overwrote';
    return `${describeRead(from)}, which ${getName(to)} ${overwrote} with ${formatStepValue(to)}`;
  }
  const key = nameKey(from.step.key);
  if (basis === 'unseen') {
    return `a read of ${key} has ${describeWrite(from)}, but not yet ${describeWrite(to)}`;
  }
  if (isAppend) return `${describeWrite(from)} comes before ${describeWrite(to)} in ${key}`;
  const overwrote = basis === 'read-first' ? 'read and then overwrote' : 'overwrote';
  return `${getName(to)} ${overwrote} ${describeWrite(from)} to ${key} with ${formatStepValue(to)}`;
}

export function describeWrongRead({ type, read, other, element }: ReadAnomaly): string {
  const start = describeRead(read);
  const isAppend = other?.step.is === 'append';
  const write = other ? describeWrite(other) : '';
  const own = other ? `${isAppend ? 'append' : 'write'} of ${formatStepValue(other)}` : '';
  const source = `${start}, which ${isAppend ? 'includes' : 'is'} ${write}`;
  switch (type) {
    case 'garbage-read':
      return element === undefined
        ? `${start}, but no transaction wrote that, and it is not the initial value.`
        : `${start}, but no transaction appended ${formatItem(element)} to that key.`;
    case 'duplicate-element':
      return `${start}, which has ${write} twice.`;
    case 'missed-own-write':
      return `${start} after its own ${own}${isAppend ? ', so its appends should be last' : ''}.`;
    case 'future-read':
      return `${start} before its own ${own}.`;
    case 'non-repeatable-read':
      return `${describeRead(other!)} and then ${formatStepValue(read)}, without changing it.`;
    case 'G1a':
      return `${source}, but ${getName(other!)} aborted.`;
    case 'G1b':
      return `${source}, but that was not ${getName(other!)}’s last change of the key.`;
    case 'incompatible-order':
      return `${describeDivergence(read, other!)} Neither list is a prefix of the other.`;
    case 'reordered-appends':
      return `${source}, but ${getName(other!)}’s earlier append is not before it.`;
    case 'no-real-time-order':
      return `No order that respects real time explains ${getName(read)}’s reads.`;
    default:
      return unreachable(type);
  }
}

/** Shows both lists around their first difference. */
function describeDivergence(read: Access, other: Access): string {
  const [a = [], b = []] = [other, read].map(({ step }) => (isList(step.value) ? step.value : []));
  const index = a.findIndex((item, at) => !isEqualJson(item, b[at] ?? null));
  const [first, second] = [a, b].map((list) => formatItems(list, index + 2));
  const key = nameKey(read.step.key);
  return `${getName(other)} read ${key} = ${first}, and ${getName(read)} read ${second}.`;
}

/** "read x = [1 2], append 3 to x". */
export function describeSteps({ steps }: Transaction): string {
  const describe = ({ is, key, value }: Step): string =>
    is === 'append'
      ? `append ${formatItem(value)} to ${nameKey(key)}`
      : `${is} ${nameKey(key)} = ${formatItem(value)}`;
  const more = steps.length > MAX_ITEMS ? [`and ${steps.length - MAX_ITEMS} more`] : [];
  return [...steps.slice(0, MAX_ITEMS).map(describe), ...more].join(', ');
}

function describeRead(read: Access): string {
  return `${getName(read)} read ${nameKey(read.step.key)} = ${formatStepValue(read)}`;
}

function describeWrite(write: Access): string {
  return `${getName(write)}’s ${write.step.is} of ${formatStepValue(write)}`;
}

function getName({ by }: Access): string {
  return nameTransaction(by);
}

/** A bare number would read like a value. */
export function nameKey(key: string): string {
  return /^[a-z]/i.test(key) ? formatKey(key) : `key ${formatKey(key)}`;
}

function formatKey(key: string): string {
  return /^-?\d{1,20}$/.test(key) ? key : formatValue(key);
}

function formatStepValue({ step }: Access): string {
  return formatItem(step.value);
}

const MAX_ITEMS = 8;

function formatItem(value: Json): string {
  if (value === null) return 'nil';
  return isList(value) ? formatItems(value, value.length) : formatTyped(value);
}

/** Shows the items before an index, because a list changes at its end. */
function formatItems(list: readonly Json[], end: number): string {
  const start = Math.max(0, Math.min(end, list.length) - MAX_ITEMS);
  const items = list.slice(start, end).map(formatItem);
  return `[${start > 0 ? '… ' : ''}${items.join(' ')}${end < list.length ? ' …' : ''}]`;
}
