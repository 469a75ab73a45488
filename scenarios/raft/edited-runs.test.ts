/** Edited runs: the claims stay true to their names, and the fixes survive tolerated faults. */
import { expect, it } from 'vitest';
import { ratio } from '../../sim-core/base/random/integers.ts';
import { ms } from '../../sim-core/base/time.ts';
import { crash, heal, isolate, restart, type Fault } from '../../sim-core/network/faults.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import { runCluster } from '../../sim-core/run/run.ts';
import { decodeLink } from '../../sim-core/spec/decode-link.ts';
import type { PartialSpec } from '../../sim-core/spec/schema.ts';
import type { Intervention } from '../../sim-core/spec/spec.ts';
import { drop } from '../shared/vocabulary.ts';
import { SCENARIOS } from './scenarios.ts';

it('does not take an isolated follower for the lesson’s partition', () => {
  const link = decodeLink(
    '#/raft/leader-in-the-minority?variant=keeps-on&seed=1&x=2.i65WSixRsjI0MTE1M9VRSslXslJKSyz' +
      'NKVHSgdJW1UollQWpQPGCxKKSzJLM_DygXHliTg5IKi8_BSQVbAwUgyrLLM7PSSxJVaqtrdWBmG5MjOkZqYk5QD2xAA',
  );
  if (!link.ok) throw new Error(link.error);
  expect(judge(link.value.spec)).toMatchObject({
    'committed-while-walled-off': 'holds',
    'its-client-was-not-told-ok': 'holds',
    'it-is-forgotten': 'holds',
  });
});

it('does not call an isolated leader healthy', () => {
  const spec = edit('disruptive-server', 'pre-vote', [at(1100, isolate('S1')), at(1600, heal())]);
  for (const seed of [1, 2, 3, 4])
    expect(judge({ ...spec, seed })['healthy-leader-deposed']).toBe('holds');
});

it('does not take a command of a new session for a repeated one', () => {
  const spec = edit('expired-session', 'by-the-log', [
    at(750, crash('A')),
    at(1030, restart('A', 'empty')),
  ]);
  expect(judge(spec)['applied-twice']).toBe('holds');
});

it('counts a period without a leader that never ends', () => {
  const spec = edit('handing-over', 'transfer', [at(700, crash('S2')), at(700, crash('S3'))]);
  expect(judge(spec)['no-leader-for-long']).toBe('violated');
});

it('restarts the old leader although another server crashed first', () => {
  const spec = edit('handing-over', 'restart', [at(10, crash('S3'))]);
  const { verdicts } = runUntil({ ...spec, parameters: { down: 100 } }, 2000);
  expect(verdicts.find(({ claim }) => claim === 'still-answers')?.sentence).toBe(
    'A got a reply after S1 crashed.',
  );
});

it.each([
  ['its notification is lost', [drop('Master', 'W1', 'work'), at(450, crash('W2'))]],
  [
    'the Master suspects both workers',
    [
      at(450, isolate('Master')),
      at(450, crash('W1')),
      at(900, heal()),
      drop('Master', 'W2', 'work'),
    ],
  ],
  [
    'the Master restarts after it has reopened the job',
    [
      at(450, crash('W1')),
      drop('Master', 'W2', 'work'),
      at(800, crash('Master')),
      at(810, restart('Master')),
    ],
  ],
])('finishes a job if %s', (_, edits) => {
  expect(judge(edit('jobs', 'fenced', edits), 4000)).toMatchObject({
    'no-job-is-lost': 'holds',
    'result-recorded-twice': 'holds',
  });
});

it('heals the lesson’s partition even if its election comes late', () => {
  const swarm = { do: 'swarm', kinds: ['slowness'], on: ratio(1, 1), until: 2_001_423 };
  const spec = { ...edit('membership', 'joint-consensus', [swarm]), seed: 641_956 };
  expect(judge(spec)['a-command-commits']).toBe('unknown');
});

function at(time: number, fault: Fault): Intervention {
  return { do: 'fault', at: ms(time), fault };
}

function edit(lesson: string, variant: string, interventions: Intervention[]): PartialSpec {
  return { scenario: `raft/${lesson}`, variant, parameters: {}, interventions };
}

function runUntil(partial: PartialSpec, ends?: number) {
  const prepared = prepareRun(SCENARIOS, partial);
  if (!prepared.ok) throw new Error(prepared.error);
  const { cluster, spec } = prepared.value;
  return runCluster(ends ? { ...cluster, ends: ms(ends) } : cluster, spec);
}

function judge(spec: PartialSpec, ends?: number): Record<string, string> {
  return Object.fromEntries(runUntil(spec, ends).verdicts.map((one) => [one.claim, one.outcome]));
}
