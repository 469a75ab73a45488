/** Verdicts and diagnoses after a crash in the middle of a step. */
import { expect, it } from 'vitest';
import { ms } from '../sim-core/base/time.ts';
import { when } from '../sim-core/kernel/schedule/script.ts';
import { crashAfter } from '../sim-core/testing/crash-after.ts';
import { findCorrections } from '../sim-core/lesson/releases.ts';
import { restart } from '../sim-core/network/faults.ts';
import { run } from '../sim-core/run/run.ts';
import { SCENARIOS as LIVE } from './live-scenarios.ts';
import { scenario } from './rpc/lessons/executed-twice/scenario.ts';
import { explainEdits, runDiagnosed, runEdits } from './testing/diagnosed-run.ts';
import { faultAt, reboot } from './testing/run-edited.ts';
import { SCENARIOS } from './all.ts';

function rebootAfter(node, part, effect, n) {
  return [
    { do: 'crashAfter', ...crashAfter(node, part, effect, n) },
    { do: 'when', ...when({ kind: 'crash', node }, restart(node), { after: ms(20) }) },
  ];
}

const AFTER_WRITE = rebootAfter('S', 'server', 'persist', 0);
const SPEC = {
  scenario: 'rpc/executed-twice',
  variant: 'key-with-the-effect',
  seed: 3,
  parameters: {},
  interventions: AFTER_WRITE,
};

it.each([
  ['key-with-the-effect', []],
  ['at-least-once', ['executed-twice']],
  // Its first write has only the key.
  ['at-most-once', ['never-executed']],
])('counts the work that is on disk, with %s', (variant, violated) => {
  expect(runEdits(`rpc/executed-twice ${variant} 77`, ...AFTER_WRITE).violated).toEqual(violated);
});

it('does not count a write that the crash loses', () => {
  const slowDisk = faultAt(1, { type: 'slowSync', node: 'S', range: { low: ms(5), high: ms(5) } });
  expect(
    runEdits('rpc/executed-twice key-with-the-effect 77', slowDisk, ...AFTER_WRITE).violated,
  ).toEqual([]);
});

it('keeps the released fingerprint, although the lesson has a trigger on that work', () => {
  expect(run(scenario, SPEC).fingerprint).toBe('f43a2cc7f92b14ee');
});

it('reports the correction only for a crash in mid-step', () => {
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === SPEC.scenario);
  const isCorrected = (spec) =>
    findCorrections(scenario, spec).some(({ after }) => after === '0.3.0');
  expect(isCorrected(SPEC)).toBe(true);
  expect(isCorrected({ ...SPEC, interventions: reboot('S', 100) })).toBe(false);
});

it('expects no handler of a master that crashes as it takes the last reply', () => {
  const edits = rebootAfter('master', 'table', 'call', 4);
  const { verdicts } = runEdits('proxy/sixty-percent all 1', ...edits);
  expect(verdicts['never-fires']).toMatchObject({ outcome: 'holds', premises: 0 });
});

it('explains a command that its client saved but never sent', () => {
  const edits = rebootAfter('A', 'client', 'persist', 0);
  expect(explainEdits('raft/disruptive-server pre-vote 27', ...edits)).toContain(
    'A crashed before it had sent its command',
  );
});

it('explains a broadcast that reaches only one node', () => {
  const edits = rebootAfter('Alice', 'user', 'message', 0);
  const { diagnoses } = runEdits('classics/causal-broadcast causal 9397', ...edits);
  expect(diagnoses.map(({ cause }) => cause)).toEqual(['assumption']);
});

it('explains a job that a live member ran but never reported', () => {
  const batch = { do: 'command', at: ms(300), node: 'X', name: 'batch', args: ['4'] };
  const [crash] = rebootAfter('C', 'client', 'persist', 1);
  const spec = { scenario: 'live/ring', variant: 'correct', seed: 171, ends: ms(8000) };
  const { diagnoses } = runDiagnosed(LIVE, { ...spec, interventions: [batch, crash] });
  expect(diagnoses[0].evidence).toContain('C was dropped before job 4 was recorded');
});
