/** Every link from an earlier release replays with its listed fingerprint and verdicts. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { SCENARIOS } from '../scenarios/all.ts';
import { SCENARIOS as LIVE } from '../scenarios/live-scenarios.ts';
import { withCachedBuilds } from '../scenarios/testing/cached-builds.ts';
import { loadTrustedScenario } from '../sim-core/authoring/source/load-trusted.ts';
import { findCauses } from '../sim-core/run/corrections/explain-correction.ts';
import { parseLink } from '../sim-core/spec/schema.ts';
import { unpackCode } from '../sim-core/spec/protocol-code.ts';
import { prepareRun } from '../sim-core/run/prepare.ts';
import { runCluster } from '../sim-core/run/run.ts';

const LESSONS = [...SCENARIOS, ...LIVE].map(withCachedBuilds);

const LINKS = ['f0c7a47', 'f44e75c', '9150c62', '09a683c', '45537a2'].flatMap((release) => {
  const file = new URL(`testdata/links-${release}.json`, import.meta.url);
  return JSON.parse(readFileSync(file, 'utf8')).map((entry, index) => {
    return { ...entry, name: `${release}, line ${index + 2}: ${entry.link.split('?')[0]}` };
  });
});

test('the sample is complete', () => {
  expect(LINKS).toHaveLength(1928);
});

test.each(LINKS.map((one) => [one.name, one]))(
  '%s',
  (_, { link, fingerprint, verdicts, was = fingerprint, wasJudged = {}, skipped = 0 }) => {
    const parsed = parseLink(link);
    expect(parsed).toMatchObject({ ok: true, value: { fingerprint: was } });
    const { spec } = parsed.value;
    const scenarios = spec.code
      ? [loadTrustedScenario(unpackCode(spec.code).value, spec.code).value]
      : LESSONS;
    const { value: prepared, error } = prepareRun(scenarios, spec);
    expect(error).toBeUndefined();
    expect(prepared.skipped).toHaveLength(skipped);
    const result = runCluster(prepared.cluster, prepared.spec);
    const outcomes = result.verdicts.map(({ claim, outcome }) => [claim, outcome]);
    expect(result.fingerprint).toBe(fingerprint);
    expect(Object.fromEntries(outcomes)).toEqual(verdicts);
    // A correction is reported for exactly those runs that have changed.
    const causes = findCauses(parsed.value, prepared);
    expect(causes !== null && !causes.claims).toBe(was !== fingerprint);
    // A changed verdict of an unchanged run has a correction.
    const early = result.verdicts.filter(
      ({ code }) => was !== fingerprint && code === 'ended-early',
    );
    const explained = [
      ...(causes?.corrections.flatMap(({ claims }) => claims ?? []) ?? []),
      ...early.map(({ claim }) => claim),
    ];
    expect(explained).toEqual(expect.arrayContaining(Object.keys(wasJudged)));
  },
);
