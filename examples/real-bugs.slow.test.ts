/** `check` finds the published bugs at its default effort, and passes their fixes. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { chooseShare, isDue } from '../sim-core/testing/depth.ts';
import {
  getVerdict,
  loadSource,
  replayLink,
  toLink,
} from '../sim-core/testing/authoring/user-protocol.ts';

function load(file, variant?) {
  return loadSource(readFileSync(new URL(`real-bugs/${file}`, import.meta.url), 'utf8'), variant);
}

/** The guided search does not depend on how far the exhaustive one has come. */
const FEW = { seeds: 5, states: 200 };

const GUIDED_BUGS = [
  ['raft-figure8.ts', 'commits-old-terms'],
  ['kafka.ts', 'before-kip-101'],
  ['k8s-stale-cache.ts', 'lists-from-the-cache'],
  ['three-phase.ts', 'no-quorum'],
];

it.each(chooseShare('guided bugs', GUIDED_BUGS))(
  'the guided search finds the bug of %s, %s',
  (file, variant) => {
    const { rows } = load(file, variant).runJob('check', FEW);
    const broken = rows.filter((row) => row.expect !== 'holds');
    expect(broken).not.toEqual([]);
    for (const { claim, search, example } of broken) {
      expect(search).toMatchObject({ outcome: 'violated', isGuided: true });
      expect(getVerdict(replayLink(example.link), claim).outcome).toBe('violated');
    }
    expect(rows.filter(({ ok }) => !ok)).toEqual([]);
  },
);

// `check` would spend its whole budget on the claim that this variant keeps.
it.each(isDue('Kafka') ? ['before-kip-279'] : [])(
  'the guided search finds the bug of kafka.ts, %s',
  (variant) => {
    const claims = ['committed-logs-agree'];
    const { report } = load('kafka.ts', variant).runJob('guided', { claims, effort: 1 });
    expect(report.violations.map(({ claim }) => claim)).toEqual(claims);
  },
);

it.each(['restarts-at-once', 'clock-jump'])('seeds find the bug of redlock.ts, %s', (variant) => {
  const { rows } = load('redlock.ts', variant).runJob('check', { states: 0 });
  expect(rows.find(({ claim }) => claim === 'mutual-exclusion').violated).toBeGreaterThan(0);
});

const HIDDEN_BUGS = [
  ['dns-enactors.ts', 'checks-once'],
  ['kafka-transactions.ts', 'one-epoch'],
  ['outbox-gap.ts', 'cursor-by-id'],
  ['swim.ts', 'drops-stale-alive'],
  ['tcc.ts', 'no-fence'],
];

it.each(chooseShare('hidden bugs', HIDDEN_BUGS))(
  'the model checker finds the bug of %s, %s',
  (file, variant) => {
    const rows = load(`../hidden-bugs/${file}`, variant).check(1, 10_000);
    const [{ claim, search, example }] = rows.filter((row) => row.expect !== 'holds');
    expect(search.outcome).toBe('violated');
    expect(getVerdict(replayLink(example.link), claim).outcome).toBe('violated');
  },
);

it('the fixes of outbox-gap.ts and tcc.ts are searched completely', () => {
  expect(load('../hidden-bugs/outbox-gap.ts').search()).toMatchObject({
    reach: 'all',
    findings: [{ outcome: 'holds' }, { outcome: 'holds', canRecover: true }],
  });
  // With declared budgets, the retries that they cut off no longer leave the claim open.
  const source = readFileSync(new URL('hidden-bugs/tcc.ts', import.meta.url), 'utf8');
  const budgets = 'sim.explore({ maxTimeouts: 1, maxLosses: 1 }); sim.network(';
  expect(loadSource(source.replace('sim.network(', budgets)).search()).toMatchObject({
    reach: 'all',
    findings: [{ outcome: 'holds' }, { outcome: 'holds', canRecover: true }],
  });
});

// Within the declared times, a crash must hit the new primary just before a partition heals.
it('the guided search finds the bug of mongodb-optimes.ts', () => {
  const protocol = load('../hidden-bugs/mongodb-optimes.ts', 'v0');
  const [claim] = protocol.scenario.lesson.claims.slice(1).map(({ name }) => name);
  const options = { claims: [claim], effort: 0.1, searchSeed: 2 };
  const [{ spec }] = protocol.runJob('guided', options).examples;
  expect(protocol.scenario.checkTiming(spec, claim).isPossible).toBe(true);
  expect(getVerdict(replayLink(toLink(spec)), claim).outcome).toBe('violated');
});

const FILES = [
  ...readdirSync(new URL('real-bugs', import.meta.url)),
  ...['hidden-bugs', 'unseen-bugs'].flatMap((folder) =>
    readdirSync(new URL(folder, import.meta.url)).map((file) => `../${folder}/${file}`),
  ),
];

it.each(chooseShare('fixes', FILES))('the fix of %s passes', (file) => {
  const { rows } = load(file).runJob('check', { ...FEW, seeds: 20, effort: 0.01 });
  expect(rows.filter(({ ok, warnings }) => !ok || warnings)).toEqual([]);
});
