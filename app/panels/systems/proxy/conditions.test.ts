/** Register table panel: units, queues, batches and the title. */
import { expect, it } from 'vitest';
import { findInputRange } from '../../../model/trace-index/changes.ts';
import { sampleRun } from '../../../testing/sample-run.ts';
import { computeTables } from './conditions-at.ts';
import { describeBatch, summarizeTable, listSenders } from './conditions-text.ts';

function runWith(condition = '', seed = 3) {
  const parameters = condition === '' ? {} : { condition };
  return sampleRun({ scenario: 'proxy/fast-worker', variant: 'count', seed, parameters });
}

function tableAt(run, event = run.trace.length - 1) {
  return computeTables(run, event, 'table')[0];
}

/** Returns the panel's successive distinct states during a run. */
function listStates(run) {
  const { trace } = run;
  const states = Array.from({ length: trace.length }, (_, event) => {
    if (trace.lane(event) !== 0) return null;
    const now = tableAt(run, findInputRange(trace, event).last);
    return now
      ? `${now.events.map(({ tree }) => formatTree(tree)).join()} ` +
          summarizeTable(now, ['update'])
      : null;
  }).filter((one) => one !== null);
  return states.filter((one, place) => one !== states[place - 1]);
}

function formatTree(tree) {
  if (!tree) return '-';
  if ('parts' in tree) return `(${tree.parts.map(formatTree).join(` ${tree.operation} `)})`;
  const names = (all) => all.map(({ message }) => message.source.slice(-1)).join('');
  return `${tree.there}/${tree.need} [${names(tree.taken)}|${names(tree.waiting)}]`;
}

it('shows a queue filling up, and the senders of each batch', () => {
  expect(listStates(runWith())).toMatchInlineSnapshot(`
    [
      "- No condition is registered yet",
      "0/3 [|] No condition has been met yet",
      "1/3 [|1] No condition has been met yet",
      "2/3 [|11] No condition has been met yet",
      "3/3 [111|] Three updates, all from worker_1",
      "1/3 [|3] Three updates, all from worker_1",
      "2/3 [|32] Three updates, all from worker_1",
      "3/3 [323|] Three updates, 2 of them from worker_3",
      "1/3 [|2] Each of 2 batches counts a sender more than once",
      "2/3 [|23] Each of 2 batches counts a sender more than once",
      "3/3 [232|] Three updates, 2 of them from worker_2",
    ]
  `);
});

it('shows each unit of a group', () => {
  const run = runWith('(worker_1:update:2 AND worker_2:update:1) OR worker_3:update:4');
  expect(listStates(run)).toMatchInlineSnapshot(`
    [
      "- No condition is registered yet",
      "((0/1 [|] AND 0/1 [|]) OR 0/1 [|]) No condition has been met yet",
      "((1/1 [|1] AND 0/1 [|]) OR 0/1 [|]) No condition has been met yet",
      "((2/1 [|11] AND 0/1 [|]) OR 0/1 [|]) No condition has been met yet",
      "((3/1 [|111] AND 0/1 [|]) OR 0/1 [|]) No condition has been met yet",
      "((3/1 [|111] AND 0/1 [|]) OR 1/1 [3|]) One update, from worker_3",
      "((1/1 [1|11] AND 1/1 [2|]) OR 0/1 [|]) Two updates, from two senders",
      "((2/1 [|11] AND 0/1 [|]) OR 1/1 [3|]) One update, from worker_3",
      "((1/1 [1|1] AND 1/1 [2|]) OR 0/1 [|]) Two updates, from two senders",
      "((1/1 [|1] AND 0/1 [|]) OR 1/1 [3|]) One update, from worker_3",
      "((1/1 [1|] AND 1/1 [2|]) OR 0/1 [|]) Two updates, from two senders",
    ]
  `);
});

it('lists messages that no condition matches', () => {
  const { unwanted, events } = tableAt(runWith('worker_1:update:2'));
  expect(unwanted).toHaveLength(6);
  expect(new Set(unwanted.map(({ message }) => message.source))).toEqual(
    new Set(['worker_2', 'worker_3']),
  );
  expect(events[0].text).toBe('worker_1:update:2');
});

it.each([
  [
    'workers:update:2',
    '“workers” is not a type of peer; the types are worker_1, worker_2 and worker_3',
  ],
  ['worker_1:update:2/3', '“2/3” is neither a whole number nor a percentage'],
])('still shows the error after the process exits on %s', (condition, finding) => {
  expect(summarizeTable(tableAt(runWith(condition)))).toBe(finding);
});

it('describes the size, tag and senders of a batch', () => {
  const from = (...sources) => sources.map((source) => ({ source, tag: 'update' }));
  expect(describeBatch(from('A', 'A', 'A'), ['update'])).toBe('Three updates, all from A');
  expect(describeBatch(from('A', 'B', 'A'), [])).toBe('Three messages, 2 of them from A');
  expect(describeBatch(from('A'), ['update'])).toBe('One update, from A');
  expect(listSenders(from('A', 'A'))).toBe('A only');
  expect(listSenders(from('A', 'B', 'A'))).toBe('A twice and B');
});
