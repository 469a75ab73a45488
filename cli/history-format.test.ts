/** Checks the example, tables and limits in `docs/reference/history-format.md` against the code. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { canonical, type Json } from '../sim-core/base/json.ts';
import { checkLinearizability } from '../sim-core/checkers/linearizability/linearizability.ts';
import { judgeHistory } from '../sim-core/checkers/linearizability/linearizable.ts';
import { MODELS } from '../sim-core/checkers/models/all.ts';
import {
  MAX_HISTORY_BYTES,
  MAX_EVENTS,
  parseHistory,
} from '../sim-core/formats/exchange/history-file.ts';
import { MAX_DEPTH } from '../sim-core/base/text/json-text.ts';

const page = readFileSync(new URL('../docs/reference/history-format.md', import.meta.url), 'utf8');

test('the example is not linearizable, as the page says', () => {
  const example = /```json history\.json\n([\s\S]*?)```/.exec(page)?.[1] ?? '';
  const parsed = parseHistory(example);
  expect(parsed).toMatchObject({ ok: true });
  if (!parsed.ok) return;
  const { model, operations, initial } = parsed.value;
  const found = checkLinearizability(model, operations, { initial });
  expect(found).toMatchObject({ answer: 'not linearizable', culprit: { node: 'B', value: 0 } });
});

test('the documented example history is a stale read', () => {
  const file = new URL('../docs/stale-read.json', import.meta.url);
  const parsed = parseHistory(readFileSync(file, 'utf8'));
  expect(parsed).toMatchObject({ ok: true });
  if (!parsed.ok) return;
  const { model, operations, initial } = parsed.value;
  expect(judgeHistory(model, operations, { initial }).sentence).toBe(
    "B read 0 after A's write of 1 had returned, but x holds 1 " +
      'in every valid order up to that point.',
  );
});

test('the table of operations matches the models', () => {
  const rows = MODELS.flatMap(({ name, operations }) =>
    Object.entries(operations).map(
      ([operation, { takes, returns = '', refusals = [], brings = [] }]) => {
        const args = Object.entries(takes).map(([field, kind]) => `${code(field)}: ${kind}`);
        const errors = refusals.map((error) =>
          brings.includes(error) ? `${code(error)} with a ${returns}` : code(error),
        );
        const cells = [args.join(', '), returns, errors.join(', ')];
        return [code(name), code(operation), ...cells].join(' | ');
      },
    ),
  );
  expect(findTable('operation')).toBe(rows.join('\n'));
});

test('the table of states matches the models, and its examples are valid', () => {
  const states = MODELS.map((model) => {
    const row = findTable('initial value').split('\n');
    const [, , example = ''] =
      row.find((one) => one.startsWith(code(model.name)))?.split(' | ') ?? [];
    const state = JSON.parse(example.replaceAll('`', '')) as Json;
    expect([model.name, model.holds(state)]).toEqual([model.name, true]);
    return [code(model.name), code(canonical(model.initial)), example, model.source].join(' | ');
  });
  expect(findTable('initial value')).toBe(states.join('\n'));
});

test('the documented limits match the code', () => {
  expect(page).toContain(`nested deeper than ${MAX_DEPTH}`);
  expect(page).toContain(`more than ${MAX_EVENTS / 1000},000 events`);
  expect(page).toContain(`files of more than ${MAX_HISTORY_BYTES / 1024 / 1024} MiB`);
});

/** Returns the rows of the table whose second column has this heading, without padding. */
function findTable(heading: string): string {
  const tables = page.split('\n\n').filter((paragraph) => paragraph.startsWith('|'));
  const rows = tables.map((table) => table.split('\n').map(trimCells));
  return (rows.find(([head]) => head?.split(' | ')[1] === heading) ?? []).slice(2).join('\n');
}

function trimCells(row: string): string {
  const cells = row.split('|').slice(1, -1);
  return cells.map((cell) => cell.trim()).join(' | ');
}

function code(text: string): string {
  return `\`${text}\``;
}
