/** The keys of generated and of random histories, against an oracle that tries every order. */
import { describe, expect, test } from 'vitest';
import { chooseShare } from '../../testing/depth.ts';
import { listCells, type Cell } from '../notation/answer-key.ts';
import { createDice, LEVELS, type Dice } from '../notation/dice.ts';
import { generateSketch } from '../generate.ts';
import * as oracle from './testing/oracle.ts';
import type { OracleCall } from './testing/oracle.ts';
import { readText, solveText } from './testing/read-text.ts';

const range = (length: number): number[] => [...Array(length).keys()];

/** Rounds of 12 seeds, each of which has every class three times. */
const ROUNDS = 84;

describe.each(LEVELS)('generated histories of level %i', (level) => {
  const seeds = chooseShare(`histories ${level}`, range(ROUNDS)).flatMap((round) => {
    return range(12).map((place) => 12 * round + place);
  });
  let cached: string[] | undefined;
  const listTexts = () => {
    return (cached ??= seeds.map((seed) => generateSketch({ kind: 'history', level, seed })));
  };

  test('have the oracle’s answers, and true reasons', () => {
    for (const text of listTexts()) checkKey(text);
  });

  test('have one answer under all causal definitions', () => {
    for (const text of listTexts()) {
      for (const values of listFillings(text)) {
        const { memory, weak, convergence } = judge(oracle.parseCalls(text, values));
        expect([weak, convergence], text).toEqual([memory, memory]);
      }
    }
  });

  test('are balanced among the four classes', () => {
    const counts = [0, 0, 0, 0];
    const complete = listTexts().filter((text) => !text.includes('?'));
    for (const text of complete) {
      const broken = judge(oracle.parseCalls(text)).allows.filter((allows) => !allows).length;
      counts[broken] = (counts[broken] ?? 0) + 1;
    }
    if (level < 3) expect(counts).toEqual(counts.map(() => seeds.length / 4));
    expect(Math.min(...counts)).toBeGreaterThan(complete.length / 12);
    expect(complete.length < seeds.length).toBe(level === 3);
  });

  test('vary, fit a narrow screen, and leave no overlap in doubt', () => {
    expect(new Set(listTexts()).size).toBeGreaterThan(0.85 * seeds.length);
    for (const text of listTexts()) {
      const calls = oracle.parseCalls(text, ['0']);
      const bars = calls.flatMap(({ start, end }) => [start, end]);
      const isSpaced = new Set(bars.flatMap((bar) => [bar, bar + 1])).size === 2 * bars.length;
      expect([isSpaced, Math.max(...bars) < 56], text).toEqual([true, true]);
      expect(Math.floor(calls.length / 2), text).toBe(level + 1);
      expect(oracle.listCausalities(calls).length, text).toBeLessThan(2);
      expect(readText(text).warnings, text).toEqual([]);
    }
  });
});

test('random histories with repeated values, blanks and open calls have the oracle’s key', () => {
  const kinds = new Set<string>();
  for (const seed of chooseShare('random histories', range(6000))) {
    const text = drawHistory(createDice(seed, 'random history'));
    for (const { focus } of checkKey(text)) kinds.add(String(focus?.on));
  }
  expect([...kinds].sort()).toEqual(['dead-end', 'order', 'views', 'violation']);
});

/** Bars may share a column, and a write may write the initial value. */
function drawHistory(dice: Dice): string {
  const keys = ['x', 'y'].slice(dice.below(2));
  const values = 2 + dice.below(2);
  let blanks = dice.pick([0, 0, 1, 2]);
  const rows = range(2 + dice.below(2)).map((process) => {
    const calls = range(2 + dice.below(2)).map(() => {
      const name = dice.pick(['W', 'R']);
      const isBlank = name === 'R' && blanks > 0 && dice.below(2) === 0;
      if (isBlank) blanks -= 1;
      const label = `${name}${dice.pick(keys)}${isBlank ? '?' : dice.below(values)}`;
      return `${' '.repeat(1 + dice.below(6))}|-${label}${'-'.repeat(1 + dice.below(6))}|`;
    });
    const row = `C${process + 1}:${calls.join('')}`;
    return dice.below(3) === 0 ? row.replace(/(W\w+-+)\|$/, '$1') : row;
  });
  return rows.join('\n');
}

function judge(calls: readonly OracleCall[]) {
  const causalities = oracle.listCausalities(calls);
  const memory = causalities.some((one) => oracle.isCausalMemory(calls, one));
  const orders = [oracle.inRealTime, oracle.inProgramOrder];
  return {
    allows: [...orders.map((precedes) => oracle.hasValidOrder(calls, precedes)), memory],
    memory,
    weak: causalities.some((one) => oracle.isWeaklyCausal(calls, one)),
    convergence: causalities.some((one) => oracle.isConvergent(calls, one)),
  };
}

/** Tries every value of the text for every blank, whatever its key. */
function listFillings(text: string): string[][] {
  const written = [...text.matchAll(/W\w(\d+)/g)].map(([, value]) => String(value));
  const values = [...new Set(['0', ...written])].sort();
  return [...text.matchAll(/\?/g)].reduce<string[][]>(
    (fillings) => fillings.flatMap((filling) => values.map((value) => [...filling, value])),
    [[]],
  );
}

function checkKey(text: string): Cell[] {
  const key = solveText(text);
  const cells = listCells(key);
  const judged = listFillings(text).map((values) => {
    const option = values.length > 1 ? `(${values.join(', ')})` : values.join();
    return { option, ...judge(oracle.parseCalls(text, values)) };
  });
  const expected = range(3).map((model) => {
    const possible = judged.filter(({ allows }) => allows[model]).map(({ option }) => option);
    return { value: text.includes('?') ? possible : possible.length > 0 };
  });
  expect(
    cells.map(({ answer }) => answer),
    text,
  ).toMatchObject(expected);
  const isDisputed = judged.some((one) => one.weak && !(one.memory && one.convergence));
  expect(key.notes.length > 0, text).toBe(isDisputed);
  for (const [model, { reason }] of cells.entries()) {
    for (const part of reason.split(/(?=The (?:value|combination) )/)) {
      const values = /^The \w+ \(?([\d, ]+)\)? is/.exec(part)?.[1]?.split(', ') ?? [];
      const calls = oracle.parseCalls(text, values);
      const isAllowed = judge(calls).allows[model];
      expect(findFlaw(part, calls, model), `${text}\n${part}`).toBe(isAllowed ? null : 'no order');
    }
  }
  return cells;
}

const NAME = String.raw`(?:C\d’s |its )?(?:\d\w\w )?[WR]\(\w\)\d+`;

/** Reads a reason as a student would, and checks its orders and its facts. */
function findFlaw(reason: string, calls: readonly OracleCall[], model: number): string | null {
  const find = (name = '', subject?: string) => findCall(calls, name, subject);
  const listMatches = (pattern: string) => [...reason.matchAll(new RegExp(pattern, 'g'))];
  const facts = [
    ...listMatches(`(${NAME}) ends before (${NAME}) starts`).map(([, a, b]) => {
      return model === 0 && oracle.inRealTime(find(a), find(b));
    }),
    ...listMatches(`(C\\d) calls (${NAME}) before (${NAME})`).map(([, subject, a, b]) => {
      return oracle.inProgramOrder(find(a, subject), find(b, subject));
    }),
    ...listMatches(`(${NAME}) reads from (${NAME})`).map(([, read, write]) => {
      return find(read).key === find(write).key && find(read).value === find(write).value;
    }),
  ];
  if (facts.includes(false)) return 'a false fact';
  const common = /A valid order is ([^.]+)\./.exec(reason)?.[1]?.split(', ');
  if (common) {
    const precedes = model === 0 ? oracle.inRealTime : oracle.inProgramOrder;
    const order = common.map((name) => find(name));
    return oracle.isValidOrder(order, calls, precedes) ? null : 'an invalid order';
  }
  if (!reason.includes('Each process can see')) return 'no order';
  const readers = [...new Set(calls.filter((one) => !one.isWrite).map((one) => one.process))];
  const areValid = oracle.listCausalities(calls).some(({ precedes }) => {
    return readers.every((process) => {
      const names = listMatches(`${process} sees ([^.]+)\\.`)[0]?.[1]?.split(', ') ?? [];
      const order = names.map((name) => find(name, process));
      return oracle.isValidOrder(order, oracle.listVisible(calls, process), precedes);
    });
  });
  return areValid ? null : 'an invalid view';
}

/** @param subject the process that the sentence is about, which owns an ambiguous name */
function findCall(calls: readonly OracleCall[], name: string, subject?: string): OracleCall {
  const [, process = subject, ordinal, letter, key, value] =
    /^(?:(C\d)’s |its )?(?:(\d)\w\w )?(\w)\((\w)\)(\d+)$/.exec(name) ?? [];
  const twins = calls.filter((call) => {
    return call.isWrite === (letter === 'W') && call.key === key && call.value === value;
  });
  const own = twins.length === 1 ? twins : twins.filter((call) => call.process === process);
  const call = own[Number(ordinal ?? 1) - 1];
  if (!call || (own.length > 1 && !ordinal)) throw new Error(`“${name}” names no single call.`);
  return call;
}
