/** Correct behaviour is no violation, and a diagnosis names only what its run broke. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { crash, heal, isolate, pause, restart, resume } from '../sim-core/network/faults.ts';
import { SCENARIOS } from './all.ts';
import { SCENARIOS as LIVE } from './live-scenarios.ts';
import { runDiagnosed, runEdits } from './testing/diagnosed-run.ts';
import { drop, faultAt } from './testing/run-edited.ts';

const ALL = [...SCENARIOS, ...LIVE];
const UNEXERCISED = { outcome: 'holds', premises: 0 };

function runFile(name, changes = {}) {
  const file = new URL(`testdata/diagnoses/${name}.json`, import.meta.url);
  return runDiagnosed(ALL, { ...JSON.parse(readFileSync(file, 'utf8')).spec, ...changes });
}

describe('a pause', () => {
  it('stops a ring member’s work until the member continues its job', () => {
    const paused = faultAt(300, pause('A'));
    expect(runEdits('ring/resize repaired', paused).violated).toEqual([]);
    const { verdicts } = runEdits('ring/resize repaired', paused, faultAt(3000, resume('A')));
    for (const claim of ['stopped-before-phase-2', 'two-member-lists-at-work'])
      expect(verdicts[claim].sentence).toContain('A worked with the list A B C after');
  });

  it('lets a ring member read an old health check before its overdue lease timer', () => {
    expect(runFile('ring-backlog').violated).toEqual([]);
  });

  it('keeps the minority’s client from reading its reply', () => {
    const run = runEdits('raft/leader-in-the-minority steps-down', faultAt(450, pause('A')));
    expect(run.violated).toEqual([]);
    expect(run.verdicts['its-client-is-told-nothing']).toMatchObject(UNEXERCISED);
  });

  it.each([
    ['locks/reentrant lock 1', 'others-wait-for-ever', 52, 'process'],
    ['queries/lost-request after-taking-it 1', 'waits-for-ever', 2523, 'C'],
  ])('does not excuse a node that was stuck already: %s', (name, claim, at, node) => {
    expect(runEdits(name, faultAt(at, pause(node))).violated).toContain(claim);
  });
});

describe('correct behaviour', () => {
  it.each(['ring-paused', 'ring-isolated'])('drops a silent member: %s', (name) => {
    for (const size of [2, 3, 4]) {
      const { violated, verdicts } = runFile(name, { parameters: { size } });
      expect(violated).toEqual([]);
      expect(verdicts['every-resize-finishes']).toMatchObject({ outcome: 'holds', premises: 1 });
    }
  });

  it.each(['keeps-on', 'steps-down', 'pre-vote'])('commits after an early heal: %s', (variant) => {
    const { violated, verdicts } = runFile('early-heal', { variant });
    expect(violated).toEqual([]);
    expect(verdicts['it-is-forgotten']).toMatchObject(UNEXERCISED);
    for (let at = 400; at < 1000; at += 50)
      expect(
        runEdits(`raft/leader-in-the-minority ${variant}`, faultAt(at, heal())).diagnoses,
      ).toEqual([]);
  });

  it.each([
    ['ring/resize repaired-lossy', 'member-stands-for-ever', 720, pause('A')],
    ['ring/resize repaired-lossy', 'member-stands-for-ever', 720, isolate('A')],
    ['proxy/master-worker isend', 'work-is-done', 12, isolate('worker_1')],
    ['raft/snapshot state-and-sessions', 'still-answers', 1590, pause('A')],
    ['rpc/paranoid-pirate keys', 'answered-or-given-up', 2280, pause('A')],
    ['classics/causal-broadcast causal', 'every-post-is-delivered', 4, pause('Alice')],
  ])('expects nothing of an absent node: %s, %s', (name, claim, at, fault) => {
    const { verdicts } = runEdits(name, faultAt(at, fault));
    expect(verdicts[claim]).toMatchObject({ ...UNEXERCISED, code: 'node-absent' });
  });

  it.each([
    ['proxy/master-worker isend', 'work-is-done', 12, isolate('master')],
    ['kvs/lost-setroot resend', 'watcher-never-told', 44.735, pause('rank0')],
    ['rpc/blocked-forever no-time-out', 'waits-for-ever', 300, pause('D')],
  ])('still reports the nodes that are running: %s, %s', (name, claim, at, fault) => {
    expect(runEdits(name, faultAt(at, fault)).violated).toContain(claim);
  });

  it('does not count a lost request as queued', () => {
    const interventions = [faultAt(1040.723, { type: 'reset', between: ['W1', 'S'] })];
    const run = { scenario: 'rpc/one-at-a-time', variant: 'ready-list', seed: 724262 };
    expect(runDiagnosed(ALL, { ...run, interventions }).violated).toEqual([]);
  });

  it('does not count a node as absent if it resumes after the end', () => {
    const edits = [faultAt(720, pause('A')), faultAt(7000, resume('A'))];
    const { verdicts } = runEdits('ring/resize repaired-lossy', ...edits);
    expect(verdicts['member-stands-for-ever'].code).toBe('ended-early');
  });

  it.each([
    'replaced-master',
    'reply-before-disk',
    'restart-lease',
    'slow-record',
    'takeover',
    'change-twice',
  ])('violates nothing in the schedule %s', (name) => {
    expect(runFile(name).violated).toEqual([]);
  });
});

describe('a diagnosis', () => {
  it.each([
    ['four-of-five-up', /needs 3 of 5 servers, and the largest connected group has 2\.$/],
    ['early-resume', /^A lease saves work.* You ended B’s pause early\./],
    ['rank0-triggers', /^The store assumes that rank0 keeps running/],
    ['rank0-watch-chaining', /^The store assumes that rank0 keeps running/],
    ['ring-latency', /must outlast its renewal.* lasted 480 ms, and its renewal took 900 ms/],
  ])('names only what %s broke', (name, sentence) => {
    const { diagnoses } = runFile(name);
    expect(diagnoses).toMatchObject([{ sentence: expect.stringMatching(sentence) }]);
    expect(diagnoses[0].others).toBeUndefined();
  });

  it.each([
    ['queries/lost-request time-out', 745, 'A'],
    ['proxy/slow-joiner handshake', 3822, 'worker_1'],
    ['kvs/watch-chaining event-with-version', 51, 'rank0'],
    ['raft/partial-partition steps-down', 5256, 'A'],
  ])('does not blame a condition that the edit left alone: %s', (name, at, node) => {
    const { diagnoses } = runEdits(name, faultAt(at, isolate(node)));
    expect(diagnoses).toMatchObject([{ sentence: expect.stringMatching(/^Progress assumes/) }]);
  });

  it('explains a stall that each of two lasting faults would cause', () => {
    const causes = runFile('slow-and-partitioned').diagnoses.map(({ cause }) => cause);
    expect(new Set(causes)).toEqual(new Set(['assumption']));
  });

  it('does not call a lasting pause a crash', () => {
    const { diagnoses } = runEdits('kvs/unheard-write written', faultAt(10, pause('rank0')));
    expect(diagnoses).toMatchObject([{ sentence: expect.stringMatching(/^Progress assumes/) }]);
  });

  it('does not name an assumption that only a longer run breaks', () => {
    const edits = [faultAt(7, crash('A')), faultAt(39, crash('N3')), faultAt(607, restart('A'))];
    const [{ sentence }] = runEdits('store/ring-lookup one-join', ...edits).diagnoses;
    expect(sentence).toMatch(/^Progress assumes that each fault ends before the run does/);
  });

  it('does not call an edit beyond the limit of simulated time a bug', () => {
    const name = 'store/update-delay compare-and-swap';
    const late = faultAt(4e6, heal());
    expect(runEdits(name, late).diagnoses).toEqual([]);
    const { diagnoses } = runEdits(name, faultAt(0, isolate('A')), late);
    expect(new Set(diagnoses.map(({ cause }) => cause))).toEqual(new Set(['assumption']));
  });

  it('names the crash that lost a message, and not only the restart', () => {
    const edits = [faultAt(20, crash('server')), faultAt(200, restart('server'))];
    const [{ sentence }] = runEdits('store/aba versioned', ...edits).diagnoses;
    expect(sentence).toContain('You crashed and restarted server.');
  });

  it('blames a partition that only prevents a reconnection', () => {
    const interventions = [faultAt(1334, isolate('FlowDB')), faultAt(3799, heal())];
    const run = { scenario: 'queries/error-is-for-ever', variant: 'like-cancelled', seed: 243020 };
    const { diagnoses } = runDiagnosed(ALL, { ...run, interventions });
    expect(diagnoses).toMatchObject([{ cause: 'assumption' }]);
  });

  it('blames the slow disk that keeps a member from reporting its job', () => {
    const slow = { type: 'slowSync', node: 'A', range: { low: 7e6, high: 7e6 } };
    const run = { scenario: 'ring/false-suspicion', variant: 'lease', seed: 246979 };
    const { diagnoses } = runDiagnosed(ALL, { ...run, interventions: [faultAt(0, slow)] });
    expect(diagnoses[0].sentence).toMatch(/no slow disk.* A was dropped before job 2/);
  });

  it('gives its evidence as a field', () => {
    const [{ evidence }] = runEdits(
      'raft/snapshot state-and-sessions',
      faultAt(700, crash('S1')),
      faultAt(700, crash('S2')),
    ).diagnoses;
    expect(evidence).toBe('A commit needs 2 of 3 servers, and the largest connected group has 1.');
  });

  it('calls a message what its arrow says', () => {
    const [{ sentence }] = runEdits(
      'pubsub/slow-subscriber credit',
      drop('P', 'A', 'news', 4),
    ).diagnoses;
    expect(sentence).toContain('You dropped “msg 5” from P to A.');
  });
});

it('names the participant that never decides', () => {
  const run = runEdits('classics/two-phase-commit log-and-resend', faultAt(0, isolate('P3')));
  expect(run.verdicts['all-decide'].sentence).toContain('P3 recorded nothing');
});

it('blames a crash in the middle of a broadcast', () => {
  const crashAfter = { node: 'R2', part: 'replica', effect: 'send', n: 0 };
  const name = 'classics/physical-clocks hybrid-logical-clock 257237';
  const { diagnoses } = runEdits(name, { do: 'crashAfter', crashAfter });
  expect(diagnoses).toMatchObject([{ evidence: 'R2 sent its edit to only one replica.' }]);
});

it('ignores a drop that a partition has forestalled', () => {
  const edits = [drop('master', 'worker_2', 'sum'), faultAt(9.224, isolate('worker_2'))];
  expect(runEdits('proxy/master-worker scatter 999350', ...edits).diagnoses).toEqual([]);
});

it('blames a round that a stalled general misses altogether', () => {
  const slow = { type: 'slowSync', node: 'L3', range: { low: 3_000_000, high: 3_000_000 } };
  const run = runEdits('classics/byzantine-generals four-generals 190269', faultAt(0, slow));
  expect(run.diagnoses[0].evidence).toContain('L2’s round ended without L3’s relay');
});
