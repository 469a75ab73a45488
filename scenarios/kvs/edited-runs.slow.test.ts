/** Edited runs of the Flux lessons, in which a fix must hold and a claim must keep its meaning. */
import { expect, it } from 'vitest';
import { run } from '../../sim-core/run/run.ts';
import { runEdited } from '../testing/run-edited.ts';
import { SCENARIOS } from './scenarios.ts';

const fault = (type: string, node: string, at: number) => ({
  do: 'fault',
  at,
  fault: { type, node },
});
const crash = (node: string, at: number) => [fault('crash', node, at)];
const outage = (node: string, from: number, to: number) => [
  ...crash(node, from),
  fault('restart', node, to),
];
const pause = (node: string, from: number, to: number) => [
  fault('pause', node, from),
  fault('resume', node, to),
];
const drop = (from: string, to: string, type: string) => [
  { do: 'drop', from, to, type, n: 0, copy: 0 },
];
const delay = (from: string, to: string, type: string, n = 0) => [
  { do: 'delay', from, to, type, n, copy: 0, by: 90_000 },
];

const SETROOT = 'kvs.namespace-primary-setroot';

it.each([
  ['only the announcement is lost', 'lost-setroot full-watch 5051 watcher-never-told', []],
  [
    'a restarted client waits for its broker',
    'stale-follower pinned-root 673462 each-commit-name-answered-once',
    [...outage('A', 43_358, 91_454), ...outage('rank1', 32_138, 125_582)],
  ],
  [
    'a restarted rank has caught up',
    'lost-setroot resend 1 ranks-catch-up',
    outage('rank1', 60_000, 200_000),
  ],
  [
    'an idle broker rejoins',
    'global-notification watches 341875 everybody-knows',
    outage('rank2', 19_056, 19_877),
  ],
  [
    'a retried request is served once',
    'request-response touch-point 3 served-twice',
    outage('A', 200_000, 210_000),
  ],
  [
    'a retried call is served once',
    'request-response rpc 3 served-twice',
    outage('A', 200_000, 210_000),
  ],
  [
    'clients outlast a long outage',
    'request-response rpc 351946 request-forgotten',
    outage('clerk', 57_621, 3_057_621),
  ],
  [
    'a replayed log is in order',
    'watch-chaining touch-point 28 every-state-in-order',
    outage('JSC', 300_000, 310_000),
  ],
  [
    'a job number is not a state',
    'watch-chaining handshake 28 every-state-in-order',
    drop('rank0', 'rank1', SETROOT),
  ],
  [
    'an unacknowledged address is real',
    'centralised-triggers grouped-append 3 stale-pair-of-triggers',
    [{ do: 'fault', at: 1, fault: { type: 'clog', from: 'rank0', to: 'db' } }],
  ],
  [
    'nobody misses an announcement that was never made',
    'notify-and-persist waitcreate 4 early-bird-never-knows',
    [...delay('operator', 'rank0', 'kvs.commit'), ...crash('operator', 89_000)],
  ],
  [
    'the initial value is the oldest',
    'out-of-order-lookups wait 62613 older-after-newer',
    drop('watchman', 'rank1', 'event.subscribe'),
  ],
  [
    'a door may open again',
    'out-of-order-lookups by-number 3 older-after-newer',
    outage('keeper', 22_519, 37_262),
  ],
  [
    'a lookup after a reconnect has no trigger',
    'out-of-band-trigger in-band 4 acted-before-the-data',
    [
      ...delay('rank0', 'rank2', SETROOT),
      { do: 'fault', at: 50_000, fault: { type: 'reset', between: ['B', 'rank2'] } },
    ],
  ],
  [
    'a slow network is not a busy service',
    'slow-handler slices 1 short-requests-wait',
    delay('B', 'rank1', 'jobs.count'),
  ],
  [
    'a paused broker is not a busy service',
    'slow-handler slices 1 heartbeat-heard-late',
    pause('rank1', 50_000, 250_000),
  ],
  [
    'a joining broker is not a busy service',
    'slow-handler asynchronous 1 short-requests-wait',
    [...outage('rank0', 1, 600_000), ...outage('rank1', 2, 1000)],
  ],
  ['no write is committed', 'replacement-updates counter-by-one 1 latest-known', crash('A', 1)],
])('%s: %s holds', (_name, where, interventions) => {
  const [id, variant, seed, claim] = where.split(' ');
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === `kvs/${id}`)!;
  const spec = { scenario: `kvs/${id}`, variant, seed: Number(seed), parameters: {} };
  const { verdicts, notApplied } = run(scenario, { ...spec, interventions });
  expect(notApplied).toEqual([]);
  expect(verdicts.find((one) => one.claim === claim)).toMatchObject({ outcome: 'holds' });
});

it('a client keeps its broker when another client crashes', () => {
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === 'kvs/out-of-band-trigger')!;
  const { events, results } = runEdited(scenario, 'commit-version', crash('A', 32_156));
  expect(events).toContainEqual(expect.objectContaining({ kind: 'linkDown', node: 'B' }));
  expect(results).toEqual(['commit ok', 'wait_version ok', 'lookup ok']);
});
