/** The file format of the stored fingerprints. Each family's sweep checks the values. */
import { expect, it } from 'vitest';
import { CATALOGUE } from '../../scenarios/catalogue.ts';
import { scenario } from '../../scenarios/store/lessons/counter/scenario.ts';
import { findStale } from './files.ts';
import {
  describeChanges,
  printFingerprints,
  printHashes,
  readFingerprints,
} from '../../scenarios/testing/stored/fingerprints.ts';
import { listVariantRuns, SEEDS } from '../../scenarios/testing/stored/variant-runs.ts';

const stored = readFingerprints();

it('has one line per variant, in order of name', () => {
  const variants = CATALOGUE.flatMap(({ id, variants }) => variants.map((v) => `${id} ${v.id}`));
  expect([...stored.keys()].toSorted()).toEqual(variants.toSorted());
  expect(findStale(printFingerprints(new Map([...stored].toReversed())))).toEqual([]);
});

it.each([1, 2, SEEDS])('notices a change in seed %i', (seed) => {
  const rows = listVariantRuns([scenario])[0].specs.map((spec) => ({ spec, fingerprint: 'a' }));
  const changed = rows.map((row) => (row.spec.seed === seed ? { ...row, fingerprint: 'b' } : row));
  const [before, after] = [rows, changed].map((one) => new Map([['a/b c', printHashes(one)]]));
  expect(describeChanges(before, before)).toEqual([]);
  expect(describeChanges(before, after)).toEqual([
    expect.stringContaining('a/b c has different fingerprints'),
  ]);
});

it('names a variant that was added or removed', () => {
  const [[name], ...others] = stored;
  expect(describeChanges(stored, new Map(others))).toEqual([`${name} was removed.`]);
  expect(describeChanges(new Map(others), stored)).toEqual([`${name} is new.`]);
});
