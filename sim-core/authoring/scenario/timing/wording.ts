/** The sentences that compare a counterexample with the declared timing. */
import { formatTimer } from '../../../conventions/timer-names.ts';
import { describeLine, locateLine } from '../../../base/source-line.ts';
import type { Range } from '../../../base/random/integers.ts';
import { sum } from '../../../base/lists.ts';
import { formatTime, type Micros } from '../../../base/time.ts';
import type { TimingConflict } from '../../../lesson/timed-run.ts';
import type { FaultDeclaration } from '../../program/declaration.ts';
import { inLine } from '../../program/errors.ts';
import type { Declared, Reason } from './rules.ts';
import type { Bound } from './solve.ts';

/** The likeliest culprit comes first. */
const KINDS: readonly Reason['kind'][] = ['message', 'write', 'downtime', 'crash', 'timer'];

const CAUSES = {
  message: 'latency',
  write: 'disk',
  timer: 'timer',
  crash: 'crash',
  downtime: 'crash',
} as const;

const IGNORES = 'These steps ignore the declared timing';

export function describeConflict(cycle: readonly Bound<Reason>[]): TimingConflict {
  const reasons = cycle.flatMap(({ reason }) => reason ?? []);
  const late = reasons
    .filter(({ end }) => end === 'high')
    .sort((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind));
  const early = reasons
    .filter(({ end, range }) => end === 'low' && range.low > 0)
    .sort((a, b) => b.range.low - a.range.low);
  const down = late.find(({ kind }) => kind === 'downtime');
  const next = early.find(({ kind, node }) => kind === 'crash' && node !== down?.node);
  const excess = formatTime(sum(cycle.map(({ gap }) => gap)));
  if (down && next) {
    const first = late.find(({ kind, node }) => kind === 'crash' && node === down.node);
    return describeOverlap(down, first, next, excess);
  }
  const named = [...late.slice(0, 2), ...early.slice(0, 1)];
  const clauses = [...new Set(named.map(describeReason))];
  const either = clauses.length > 1 ? 'either ' : '';
  const sentence = `${IGNORES} by ${excess}: ${either}${clauses.join(', or ')}.`;
  return ignore(CAUSES[named[0]?.kind ?? 'timer'], sentence, named[0]?.line);
}

function describeOverlap(down: Reason, first: Reason | undefined, next: Reason, excess: string) {
  const start = first ? ` at ${formatRange(first.range)}` : '';
  const sentence =
    `${IGNORES} by ${excess}: the crashes of ${down.node} and ${next.node} overlap. The first is ` +
    `declared${start} for ${formatRange(down.range)}${inLine(down.line)}, and the second at ` +
    `${formatRange(next.range)}${inLine(next.line)}. To limit how many nodes are down at ` +
    'once, declare that, as in sim.maxDown(1).';
  return ignore('overlap', sentence, down.line);
}

function describeReason(reason: Reason): string {
  const { kind, node, peer, type, range, line, end, hasClockErrors } = reason;
  const [speed, time] = end === 'high' ? ['slower', 'late'] : ['faster', 'early'];
  const clock = hasClockErrors ? ' with its clock’s errors' : '';
  const declared = `${formatRange(range)}${clock}${line > 0 ? `, ${describeLine(line)}` : ''}`;
  return {
    message: `“${type}” from ${peer} to ${node} is ${speed} than its latency (${declared})`,
    write: `a write of ${node} is ${speed} than its syncLatency (${declared})`,
    timer: `the “${formatTimer(type ?? '')}” timer of ${node} fires too ${time} (${declared})`,
    crash: `${node} crashes too ${time} (at ${declared})`,
    downtime: `${node} restarts too ${time} (down for ${declared})`,
  }[kind];
}

export function describeWait({ kind, node, peer, type, range, line }: Declared): string {
  const declared = `(${formatRange(range)}${line > 0 ? `, ${describeLine(line)}` : ''})`;
  if (kind === 'message') return `“${type}” from ${peer} to ${node} ${declared}`;
  if (kind === 'write') return `a write of ${node} ${declared}`;
  return `the “${formatTimer(type ?? '')}” timer of ${node} ${declared}`;
}

export function describeMovedCrash(node: string, fault: FaultDeclaration): TimingConflict {
  const sentence =
    `The crash of ${node} was moved: it is declared${inLine(fault.line)} to occur ` +
    `${describePoint(fault)}. The search tries a crash at every point.`;
  return ignore('crash-point', sentence, fault.line);
}

export function describeMissingCrash(node: string, fault: FaultDeclaration): TimingConflict {
  const declared = `which is declared${inLine(fault.line)} to occur ${describePoint(fault)}`;
  const sentence = `These steps leave out the crash of ${node}, ${declared}.`;
  return ignore('crash-point', sentence, fault.line);
}

function describePoint({ afterSending, chance }: FaultDeclaration): string {
  if (afterSending === null) return 'between two outputs of a step';
  return `just after the node ${chance.num < chance.of ? '' : 'first '}sends “${afterSending}”`;
}

export function describeRestart(node: string, { line }: FaultDeclaration): TimingConflict {
  const sentence = `${IGNORES}: ${node} restarts, but the crash${inLine(line)} has no “for”.`;
  return ignore('crash', sentence, line);
}

export function describeOverrun(needed: Micros, duration: Micros): TimingConflict {
  const ends = `a seeded run ends at ${formatTime(duration)} (sim.duration)`;
  return ignore('duration', `These steps take at least ${formatTime(needed)}, but ${ends}.`);
}

function ignore(
  ignores: NonNullable<TimingConflict['ignores']>,
  sentence: string,
  line = 0,
): TimingConflict {
  return { isPossible: false, ignores, sentence, ...(line > 0 && locateLine(line)) };
}

function formatRange({ low, high }: Range): string {
  return low === high ? formatTime(low) : `${formatTime(low)} to ${formatTime(high)}`;
}
