/** Two runs beside each other: from difference to difference, and what is said of them. */
import { afterEach, describe, expect, it } from 'vitest';
import { CATALOGUE } from '../../scenarios/catalogue.ts';
import { player, START } from './player.ts';
import { besideOf, specBeside, turnToOther } from './beside.ts';
import { current } from './current.ts';
import { SAMPLE, sampleRun } from '../testing/sample-run.ts';
import { besideInLink } from './pasted.ts';
import {
  countsOf,
  differencesOf,
  goToDifference,
  likeOf,
  nextDifference,
  pairOf,
  stepDifference,
  verdictRows,
  type RunPair,
} from './pair.ts';
import { countWords, runWords } from '../compare/words.ts';

const PUT = sampleRun({ variant: 'both-put' });
const SWAP = sampleRun({ variant: 'compare-and-swap' });

afterEach(() => {
  player.setState(START);
  current.setState({ run: null, against: null, beside: null });
});

describe('the differences of two runs', () => {
  it('are in order of time, and each is of a shown event', () => {
    const times = differencesOf(pair(), false).map(({ at }) => at);
    expect(times).toEqual([...times].sort((a, b) => a - b));
    const { above, below, changed } = countsOf(differencesOf(pair(), false));
    expect(above + below + changed).toBe(times.length);
    expect(Math.min(above, below)).toBeGreaterThan(0);
  });

  it('are all gone to, one after the other, whichever run they are in', () => {
    show();
    const all = differencesOf(pair(), false);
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

  it('begin after where the viewer is', () => {
    const all = differencesOf(pair(), false);
    const later = all.find(({ at }) => at > all[0]!.at)!;
    const here = { selected: null, at: later.at - 1 };
    expect(nextDifference(all, pair(), here, 1)).toEqual(later);
    expect(nextDifference(all, pair(), here, -1)!.at).toBeLessThan(later.at);
  });

  it('of a run and itself are none', () => {
    const same = pairOf({ run: PUT, against: sampleRun({ variant: 'both-put' }) }, START)!;
    expect(differencesOf(same, true)).toEqual([]);
    expect(same.comparison.difference).toBeNull();
  });
});

describe('turning to the other run', () => {
  it('leaves both pictures where they are, and says the same of the two', () => {
    show();
    turnToOther(null);
    expect(current.getState().run).toBe(SWAP);
    expect(now()).toMatchObject({ upper: PUT, lower: SWAP, looked: 'lower' });
    expect(current.getState().beside).toEqual({ variant: 'both-put' });
    turnToOther(null);
    expect(now()).toMatchObject({ upper: PUT, lower: SWAP, looked: 'upper' });
  });

  it('takes each view with its run when they are scrolled apart', () => {
    show();
    const [here, there] = [
      { from: 0, until: 9 },
      { from: 5, until: 7 },
    ];
    player.setState({ apart: true, view: here, viewThere: there });
    turnToOther(null);
    expect(player.getState()).toMatchObject({ view: there, viewThere: here });
  });

  it('goes to a difference that is in that run only', () => {
    show();
    const there = differencesOf(pair(), false).find(({ upper }) => upper < 0)!;
    goToDifference(now(), there);
    expect(now().looked).toBe('lower');
    expect(player.getState().selected).toBe(there.lower);
  });
});

describe('an event', () => {
  it('is like one in the other run, and that one like it', () => {
    const { comparison } = pair();
    const [one, other] = [...comparison.pairs.entries()].findLast(([, like]) => like >= 0)!;
    expect(likeOf(pair(), 'upper', one)).toBe(other);
    expect(likeOf(pair(), 'lower', other)).toBe(one);
    expect(likeOf(pair(), 'upper', differencesOf(pair(), false)[0]!.upper)).toBeNull();
  });
});

describe('what the other run has otherwise', () => {
  it('is said in as little as makes it the same run again', () => {
    const other = { ...SAMPLE, variant: 'both-put', seed: 9 };
    expect(besideOf(SAMPLE, other)).toEqual({ variant: 'both-put', seed: 9 });
    expect(specBeside(SAMPLE, besideOf(SAMPLE, other))).toEqual(other);
    expect(besideOf(other, { ...other, seed: 7 })).toEqual({ variant: 'both-put', seed: 7 });
  });

  it('is taken from a pasted link of the same scenario, and refused from others', () => {
    const link = 'https://example.org/#/store/put-versus-update?variant=both-put&seed=3';
    expect(besideInLink(link, SAMPLE)).toEqual({
      ok: true,
      value: { variant: 'both-put', seed: 3 },
    });
    expect(besideInLink(`#/${CATALOGUE[1]!.id}`, SAMPLE)).toMatchObject({
      error: expect.stringMatching(/Only runs of one scenario are compared/) as string,
    });
    expect(besideInLink('#/store/put-versus-update?think=61', SAMPLE).ok).toBe(false);
    expect(besideInLink('nonsense', SAMPLE).ok).toBe(false);
  });
});

describe('in words', () => {
  it('a run is its variant, its seed and how much was done to it', () => {
    expect(runWords(PUT)).toBe(`${PUT.variant.title}, seed 7`);
  });

  it('events are counted by where they are', () => {
    expect(countWords({ above: 12, below: 0, changed: 3 })).toBe(
      '12 events only above, 3 changed.',
    );
    expect(countWords({ above: 0, below: 1, changed: 0 })).toBe('1 event only below.');
  });

  it('verdicts are listed claim by claim, what differs first', () => {
    const rows = verdictRows(pair());
    expect(rows.map(({ differs }) => differs)).toEqual(
      rows.map(({ differs }) => differs).sort((a, b) => Number(b) - Number(a)),
    );
    expect(rows[0]).toMatchObject({ differs: true });
    expect(new Set(rows.map(({ claim }) => claim)).size).toBe(rows.length);
  });
});

function pair(): RunPair {
  return pairOf({ run: PUT, against: SWAP }, START)!;
}

function show(): void {
  player.setState(START);
  const beside = besideOf(PUT.spec, SWAP.spec);
  current.setState({ place: 'lab', run: PUT, against: SWAP, beside });
}

/** The pair that is on the screen. */
function now(): RunPair {
  return pairOf(current.getState(), player.getState())!;
}

function isAt(one: { readonly upper: number; readonly lower: number }): boolean {
  return player.getState().selected === one[now().looked];
}
