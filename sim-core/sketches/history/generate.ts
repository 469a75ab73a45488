/**
 * Generator of sketched histories. It simulates a store of the wanted strength, and keeps the first
 * history that no stronger store could produce.
 */
import { getItem } from '../../base/checked.ts';
import type { Dice, Level } from '../notation/dice.ts';
import { toHistoryFile } from './convert.ts';
import { decideLinearizable } from './decide.ts';
import { layOutCalls, MARGIN, planCalls, shuffle, simulate } from './draft.ts';
import type { DraftCall, Plan } from './draft.ts';
import { listFillings } from './fillings.ts';
import {
  CONSISTENCIES,
  type Call,
  type Consistency,
  type History,
  type Term,
} from '../notation/history.ts';
import { decideFilling, hasDisagreement } from './outcomes.ts';

/** The strongest model that allows the history, if any. */
type Strength = Consistency | null;

const STRENGTHS: readonly Strength[] = [...CONSISTENCIES, null];

const SIZES = {
  1: { processes: [2, 3], calls: [4, 5] },
  2: { processes: [3], calls: [6, 7] },
  3: { processes: [3, 4], calls: [8, 9] },
};

const MAX_WIDTH = 56;

/** Far more than any strength needs. Beyond them, the generator settles for any history. */
const MAX_ATTEMPTS = 20_000;

export function generateHistory(dice: Dice, level: Level, turn: number): string {
  const strength = STRENGTHS[turn % STRENGTHS.length] ?? null;
  // With one key, a history that all causal definitions allow is sequentially consistent.
  const keys = strength === 'causal' || dice.below(4) < level ? ['x', 'y'] : ['x'];
  const hasBlank = level === 3 && dice.below(2) === 0;
  const mayBeObvious = dice.below(6) < 3 - level;
  const { processes, calls: counts } = SIZES[level];
  const plan = (): Plan[] => {
    return planCalls(dice, { processes: dice.pick(processes), calls: dice.pick(counts), keys });
  };
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt += 1) {
    const plans = plan();
    if (!isBalanced(plans, keys) || (strength === 'causal' && !canDisagree(plans))) continue;
    const draft = layOutCalls(dice, plans);
    if (draft.some(({ end }) => end >= MAX_WIDTH) || !hasConcurrentWrite(draft)) continue;
    const calls = simulate(dice, draft, strength);
    if ((!mayBeObvious && hasObviousRead(calls)) || !hasStrength(calls, strength)) continue;
    const blank = hasBlank ? shuffle(dice, calls).find((call) => canBeBlank(call, calls)) : null;
    if (blank !== undefined) return formatRows(calls, blank);
  }
  return formatRows(simulate(dice, layOutCalls(dice, plan()), 'linearizable'), null);
}

/** Neither reads nor writes are rare, and each key has both. */
function isBalanced(plans: readonly Plan[], keys: readonly string[]): boolean {
  return [true, false].every((isWrite) => {
    const some = plans.filter((plan) => plan.isWrite === isWrite);
    const isEnough = some.length >= Math.max(2, Math.floor(plans.length / 3));
    return isEnough && keys.every((key) => some.some((plan) => plan.key === key));
  });
}

/** To disagree on an order, two processes must each read one key after they wrote the other. */
function canDisagree(plans: readonly Plan[]): boolean {
  const turns = plans.filter(({ isWrite, process, key }, index) => {
    const earlier = plans.slice(0, index).filter((one) => one.process === process);
    return !isWrite && earlier.some((one) => one.isWrite && one.key !== key);
  });
  return turns.some((a) => turns.some((b) => a.process !== b.process && a.key !== b.key));
}

function hasConcurrentWrite(calls: readonly DraftCall[]): boolean {
  return calls.some((a) => {
    return a.isWrite && calls.some((b) => a !== b && a.start < b.end && b.start < a.end);
  });
}

/** True if a read ends before its write starts, or returns 0 after a write in its own row. */
function hasObviousRead(calls: readonly DraftCall[]): boolean {
  return calls.some((read) => {
    const writes = calls.filter(({ isWrite, key }) => isWrite && key === read.key);
    if (read.value > 0)
      return writes.some((one) => one.value === read.value && one.start > read.end);
    return writes.some(({ process, end }) => process === read.process && end < read.start);
  });
}

function hasStrength(calls: readonly DraftCall[], strength: Strength): boolean {
  const outcome = decideFilling(toHistory(calls, null), [], 1);
  const strongest = CONSISTENCIES.find((one) => outcome.verdicts[one].answer === 'yes') ?? null;
  return strongest === strength && !hasDisagreement(outcome);
}

/** A blank has three candidates or more. Some of them are linearizable, and some are not. */
function canBeBlank(read: DraftCall, calls: readonly DraftCall[]): boolean {
  if (read.isWrite) return false;
  const history = toHistory(calls, read);
  const fillings = listFillings(history) ?? [];
  if (fillings.length < 3) return false;
  const rest = fillings.filter((filling) => {
    return decideLinearizable(toHistoryFile(history, filling), 1).answer !== 'yes';
  });
  if (rest.length === 0 || rest.length === fillings.length) return false;
  return !rest.some((filling) => hasDisagreement(decideFilling(history, filling, 1)));
}

function toHistory(draft: readonly DraftCall[], blank: DraftCall | null): History {
  const calls = draft.map((call): Call => {
    const { process, isWrite, key, start, end } = call;
    const text = String(call.value);
    const term: Term =
      call === blank ? { is: 'blank', text: '?', blank: 0 } : { is: 'value', text, value: text };
    const [args, result] = isWrite ? [[term], null] : [[], term];
    const operation = isWrite ? 'write' : 'read';
    return { process, start, end, label: '', operation, key, args, result };
  });
  return {
    kind: 'history',
    hasBars: true,
    processes: listProcesses(draft),
    calls,
    model: 'register',
    initial: new Map(draft.map(({ key }) => [key, '0'])),
    blanks: blank ? [draft.indexOf(blank)] : [],
    asked: CONSISTENCIES,
    warnings: [],
    otherViews: [],
  };
}

function formatRows(calls: readonly DraftCall[], blank: DraftCall | null): string {
  const rows = listProcesses(calls).map((name) => `${name}:`.padEnd(MARGIN));
  for (const call of calls) {
    const { process, isWrite, key, value, start, end } = call;
    const label = `${isWrite ? 'W' : 'R'}${key}${call === blank ? '?' : value}`;
    const inside = end - start - 1;
    const centred = label.padStart(Math.floor((inside + label.length) / 2), '-');
    rows[process] = `${getItem(rows, process).padEnd(start)}|${centred.padEnd(inside, '-')}|`;
  }
  return rows.join('\n');
}

function listProcesses(calls: readonly DraftCall[]): string[] {
  const { size } = new Set(calls.map(({ process }) => process));
  return Array.from({ length: size }, (_, process) => `C${process + 1}`);
}
