/** Compared runs: their differences, navigation and labels. */
import { afterEach, describe, expect, it } from 'vitest';
import { CATALOGUE } from '../../../scenarios/catalogue.ts';
import { player, START } from '../player.ts';
import { goToDifference, stepDifference, swapRuns } from './comparison.ts';
import { diffSpecs, resolveComparedSpec } from '../compared-spec.ts';
import { current } from '../current.ts';
import { SAMPLE, sampleRun } from '../../testing/sample-run.ts';
import { parseComparedLink } from '../../panels/compare/pasted.ts';
import {
  countDifferences,
  listDifferences,
  findCounterpart,
  nextDifference,
  getRunPair,
  verdictRows,
  type RunPair,
} from './pair.ts';
import { describeCounts, describeRun } from '../../panels/compare/compare-text.ts';

const PUT = sampleRun({ variant: 'both-put' });
const SWAP = sampleRun({ variant: 'compare-and-swap' });

afterEach(() => {
  player.setState(START);
  current.setState({ run: null, against: null, comparedSpec: null });
});

describe('the differences between two runs', () => {
  it('are in time order and cover only shown events', () => {
    const times = listDifferences(pair(), false).map(({ at }) => at);
    expect(times).toEqual([...times].sort((a, b) => a - b));
    const { above, below, changed } = countDifferences(listDifferences(pair(), false));
    expect(above + below + changed).toBe(times.length);
    expect(Math.min(above, below)).toBeGreaterThan(0);
  });

  it('are each visited in turn, in either run', () => {
    show();
    const all = listDifferences(pair(), false);
    const visited: string[] = [];
    for (const _one of all) {
      stepDifference(1);
      const { selected } = player.getState();
      visited.push(`${now().looked} ${selected}`);
      expect(now()[now().looked].trace.at(selected!)).toBe(player.getState().at);
    }
    expect(new Set(visited).size).toBe(all.length);
    expect(nextDifference(all, now(), player.getState(), 1)).toBeNull();
    for (const _one of all.slice(1)) stepDifference(-1);
    expect(isAt(all[0]!)).toBe(true);
    stepDifference(-1);
    expect(isAt(all.at(-1)!)).toBe(true);
  });

  it('are searched from the playhead', () => {
    const all = listDifferences(pair(), false);
    const later = all.find(({ at }) => at > all[0]!.at)!;
    const here = { selected: null, at: later.at - 1 };
    expect(nextDifference(all, pair(), here, 1)).toEqual(later);
    expect(nextDifference(all, pair(), here, -1)!.at).toBeLessThan(later.at);
  });

  it('are empty for identical runs', () => {
    const same = getRunPair({ run: PUT, against: sampleRun({ variant: 'both-put' }) }, START)!;
    expect(listDifferences(same, true)).toEqual([]);
    expect(same.comparison.first).toBeNull();
  });
});

describe('swapping the active run', () => {
  it('keeps both diagrams in position', () => {
    show();
    swapRuns(null);
    expect(current.getState().run).toBe(SWAP);
    expect(now()).toMatchObject({ upper: PUT, lower: SWAP, looked: 'lower' });
    expect(current.getState().comparedSpec).toEqual({ variant: 'both-put' });
    swapRuns(null);
    expect(now()).toMatchObject({ upper: PUT, lower: SWAP, looked: 'upper' });
  });

  it('keeps each run’s view when scrolling is unlinked', () => {
    show();
    const here = { from: 0, until: 9 };
    const there = { from: 5, until: 7 };
    player.setState({ apart: true, view: here, viewThere: there });
    swapRuns(null);
    expect(player.getState()).toMatchObject({ view: there, viewThere: here });
  });

  it('happens for a difference that is only in the other run', () => {
    show();
    const there = listDifferences(pair(), false).find(({ upper }) => upper < 0)!;
    goToDifference(now(), there);
    expect(now().looked).toBe('lower');
    expect(player.getState().selected).toBe(there.lower);
  });
});

describe('an event', () => {
  it('is the counterpart of its own counterpart', () => {
    const { comparison } = pair();
    const [one, other] = [...comparison.pairs.entries()].findLast(([, like]) => like >= 0)!;
    expect(findCounterpart(pair(), 'upper', one)).toBe(other);
    expect(findCounterpart(pair(), 'lower', other)).toBe(one);
    expect(findCounterpart(pair(), 'upper', listDifferences(pair(), false)[0]!.upper)).toBeNull();
  });
});

describe('the compared spec', () => {
  it('has only the fields needed to rebuild the run', () => {
    const other = { ...SAMPLE, variant: 'both-put', seed: 9 };
    expect(diffSpecs(SAMPLE, other)).toEqual({ variant: 'both-put', seed: 9 });
    expect(resolveComparedSpec(SAMPLE, diffSpecs(SAMPLE, other))).toEqual(other);
    expect(diffSpecs(other, { ...other, seed: 7 })).toEqual({ variant: 'both-put', seed: 7 });
  });

  it('is read from a link to the same lesson, and other links are rejected', () => {
    const link = 'https://example.org/#/store/put-versus-update?variant=both-put&seed=3';
    expect(parseComparedLink(link, SAMPLE)).toEqual({
      ok: true,
      value: { variant: 'both-put', seed: 3 },
    });
    expect(parseComparedLink(`#/${CATALOGUE[1]!.id}`, SAMPLE)).toMatchObject({
      error: expect.stringMatching(/Only runs of the same lesson can be compared/) as string,
    });
    expect(parseComparedLink('#/store/put-versus-update?think=61', SAMPLE).ok).toBe(false);
    expect(parseComparedLink('nonsense', SAMPLE).ok).toBe(false);
  });
});

describe('labels', () => {
  it('name a run by its variant, seed and number of edits', () => {
    expect(describeRun(PUT)).toBe(`${PUT.variant.title}, seed 7`);
  });

  it('count events by the run that they occur in', () => {
    expect(describeCounts(pair(), { above: 12, below: 0, changed: 3 })).toBe(
      `12 events only in “${PUT.variant.title}”, 3 changed.`,
    );
    expect(describeCounts(pair(), { above: 0, below: 1, changed: 0 })).toBe(
      `1 event only in “${SWAP.variant.title}”.`,
    );
  });

  it('list verdicts by claim, with differences first', () => {
    const rows = verdictRows(pair());
    expect(rows.map(({ differs }) => differs)).toEqual(
      rows.map(({ differs }) => differs).sort((a, b) => Number(b) - Number(a)),
    );
    expect(rows[0]).toMatchObject({ differs: true });
    expect(new Set(rows.map(({ claim }) => claim)).size).toBe(rows.length);
  });
});

function pair(): RunPair {
  return getRunPair({ run: PUT, against: SWAP }, START)!;
}

function show(): void {
  player.setState(START);
  const beside = diffSpecs(PUT.spec, SWAP.spec);
  current.setState({ place: 'lab', run: PUT, against: SWAP, comparedSpec: beside });
}

/** The pair that is on the screen. */
function now(): RunPair {
  return getRunPair(current.getState(), player.getState())!;
}

function isAt(one: { readonly upper: number; readonly lower: number }): boolean {
  return player.getState().selected === one[now().looked];
}
