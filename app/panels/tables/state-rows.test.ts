/** Tests that the states table highlights exactly what a step changed. */
import { expect, it } from 'vitest';
import { listVisibleEvents } from '../../model/axis/steps.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import { getStateRows } from './state-rows.ts';

const run = sampleRun();
const { trace } = run;
const shown = listVisibleEvents(trace, false);

it('has a row for each part of each node that has started', () => {
  const rows = getStateRows(run, trace.length - 1, false);
  expect(rows.map(({ node, part }) => `${node}/${part}`)).toEqual(
    trace.nodes.flatMap(({ name, parts }) => parts.map((part) => `${name}/${part}`)),
  );
  expect(getStateRows(run, 0, false).length).toBeLessThanOrEqual(rows.length);
});

it('highlights changes since the previous visible event, with old values', () => {
  for (const [index, event] of shown.entries()) {
    const before = shown[index - 1];
    if (before === undefined) continue;
    const old = new Map(getStateRows(run, before, false).map((row) => [row.key, row]));
    for (const row of getStateRows(run, event, false)) {
      const was = old.get(row.key);
      if (!was) continue;
      expect(row.stateWas).toBe(was.state === row.state ? null : was.state);
      for (const { name, words, was: previousText } of row.fields) {
        const then = was.fields.find((field) => field.name === name)?.words;
        expect(previousText).toBe(then === words ? null : then);
      }
    }
  }
});

it('keeps the last visible event’s highlights during internal events', () => {
  const end = trace.length - 1;
  expect(end).toBeGreaterThan(shown.at(-1) ?? end);
  const old = new Map(getStateRows(run, shown.at(-2) ?? 0, false).map((row) => [row.key, row]));
  const rows = getStateRows(run, end, false);
  expect(rows.some(({ stateWas }) => stateWas !== null)).toBe(true);
  for (const { key, state, stateWas } of rows) {
    const was = old.get(key)?.state;
    expect(stateWas).toBe(was === state ? null : was);
  }
});
