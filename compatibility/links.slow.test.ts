/** Every link from an earlier release replays with its listed fingerprint and verdicts. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { SCENARIOS } from '../scenarios/all.ts';
import { parseLink } from '../sim-core/run/link.ts';
import { prepareRun } from '../sim-core/run/prepare.ts';
import { runBuilt } from '../sim-core/run/run.ts';

const LINKS = ['09a683c', '45537a2'].flatMap((release) => {
  const file = new URL(`testdata/links-${release}.json`, import.meta.url);
  return JSON.parse(readFileSync(file, 'utf8')).map((entry, index) => {
    return { ...entry, name: `${release}, line ${index + 2}: ${entry.link.split('?')[0]}` };
  });
});

test('exactly two links have no fingerprint, because they are refused', () => {
  expect(LINKS).toHaveLength(997);
  const refused = LINKS.filter(({ fingerprint }) => fingerprint === null);
  expect(refused.map(({ was }) => was)).toEqual(['28accc1edf4fccc6', '328b334b1bebee03']);
});

test.each(LINKS.filter(({ fingerprint }) => fingerprint !== null).map((one) => [one.name, one]))(
  '%s',
  (_, { link, fingerprint, verdicts, was = fingerprint }) => {
    const parsed = parseLink(link);
    expect(parsed).toMatchObject({ ok: true, value: { fingerprint: was } });
    const { value: prepared, error } = prepareRun(SCENARIOS, parsed.value.spec);
    expect(error).toBeUndefined();
    const result = runBuilt(prepared.built, prepared.spec);
    const outcomes = result.verdicts.map(({ claim, outcome }) => [claim, outcome]);
    expect(result.fingerprint).toBe(fingerprint);
    expect(Object.fromEntries(outcomes)).toEqual(verdicts);
  },
);
