import { expect, it } from 'vitest';
import { DEFAULT_DISPLAY } from './plot/drawing.ts';
import { findNextMark, listEntries, LEGEND_ORDER, buildLegend } from './legend.ts';
import { FIXTURES, layOutFixture, type Fixture } from './testing/fixtures.ts';
import { buildIndex } from './testing/build-trace.ts';

const ENTRIES = listEntries();
const KINDS = ENTRIES.map(({ kind }) => kind);

it('has one entry and a fixture for each kind of mark', () => {
  expect(new Set(KINDS).size).toBe(KINDS.length);
  expect(KINDS).toEqual(expect.arrayContaining([...LEGEND_ORDER]));
  const drawn = new Set(
    FIXTURES.flatMap((one) => buildLegend(layOutFixture(one)).map(({ kind }) => kind)),
  );
  expect(KINDS.filter((kind) => !drawn.has(kind))).toEqual([]);
});

it('finds an event for every clickable legend entry', () => {
  for (const fixture of FIXTURES) {
    for (const { kind, findEvents } of buildLegend(layOutFixture(fixture))) {
      const found = next(fixture, kind, fixture.shown?.selection ?? null);
      const label = `${fixture.name}: ${kind}`;
      if (findEvents) expect([label, typeof found]).toEqual([label, 'number']);
      else expect([label, found]).toEqual([label, null]);
    }
  }
});

it('steps to the next mark and wraps around after the last', () => {
  const three = findFixture('six-terms');
  const first = next(three, 'leads', null) ?? -1;
  const second = next(three, 'leads', first) ?? -1;
  expect(second).toBeGreaterThan(first);
  const seen = new Set<number>();
  for (let at: number | null = first; at !== null && !seen.has(at); at = next(three, 'leads', at)) {
    seen.add(at);
  }
  expect(seen.size).toBe(7);
});

it('finds marks that are off the screen', () => {
  const fixture = findFixture('minimap');
  expect(fixture.view?.from).toBeGreaterThan(0);
  const timer = next(fixture, 'timer', null);
  expect(timer).toBe(0);
});

function findFixture(name: string): Fixture {
  const found = FIXTURES.find((fixture) => fixture.name === name);
  if (!found) throw new Error(`no fixture ${name}`);
  return found;
}

function next({ trace, shown }: Fixture, kind: string, selection: number | null): number | null {
  const entry = ENTRIES.find((one) => one.kind === kind);
  if (!entry) throw new Error(`no mark ${kind}`);
  return findNextMark(buildIndex(trace), { ...DEFAULT_DISPLAY, ...shown, selection }, entry);
}
