import { expect, test } from 'vitest';
import { CATALOGUE } from '../../scenarios/catalogue.ts';
import { scenario as counter } from '../../scenarios/store/lessons/counter/scenario.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import { list } from '../commands/list.ts';
import { run } from '../commands/run.ts';
import { alignRows, indent, openTerminal, type Terminal } from './terminal.ts';

type Stream = Parameters<typeof openTerminal>[0];

function terminal(isTTY: boolean, environment: Record<string, string> = {}): Terminal {
  const stream = { isTTY, columns: 80, write: () => true } as unknown as Stream;
  return openTerminal(stream, stream, environment);
}

const plain = terminal(false);

test('a run that exceeds its bounds is printed, with an error', () => {
  const short: Scenario = {
    ...counter,
    build: (...args) => ({ ...counter.build(...args), bounds: { events: 20 } }),
  };
  const { out, errors, exit } = run(['store/counter'], [short], plain);
  expect(out).toMatch(/✕ violated +run-is-bounded/);
  // No call has returned yet.
  expect(out).toMatch(/– not exercised +store-is-linearizable/);
  expect(errors).toEqual([
    expect.stringMatching(/^The run was cut off after .*: it reached the limit of 20 events\.$/),
  ]);
  expect(exit).toBe(2);
});

test('list shows every lesson with its variants and source', () => {
  const { out, exit } = list([], CATALOGUE, plain);
  for (const { id, title, variants, source } of CATALOGUE) {
    expect(out).toContain(`${id}  ${title}\n`);
    expect(out).toContain(source.document);
    for (const variant of variants) expect(out).toContain(variant.id);
  }
  expect(exit).toBe(0);
});

test('colour is used only in a terminal that has not disabled it', () => {
  const print = (where: Terminal) => run(['store/counter'], [counter], where).out;
  expect(print(terminal(true))).toContain('\u001b[31m✕ happened\u001b[');
  for (const where of [
    plain,
    terminal(true, { NO_COLOR: '1' }),
    terminal(true, { TERM: 'dumb' }),
  ]) {
    expect(print(where)).not.toContain('\u001b');
  }
});

test('columns align by visible width, and the last one wraps', () => {
  const rows = [
    ['\u001b[31m✕\u001b[39m', 'a', 'one two three four five six seven eight nine ten'],
    ['✓', 'long', ''],
  ];
  expect(alignRows(rows, 50)).toEqual([
    '\u001b[31m✕\u001b[39m  a     one two three four five six seven eight\n         nine ten',
    '✓  long',
  ]);
});

test('indenting leaves empty lines empty', () => {
  expect(indent('a\n\nb', 2)).toBe('  a\n\n  b');
});
