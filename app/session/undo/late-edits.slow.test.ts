/** Edits at the end of a run, which make it go on. */
import { expect, it, vi } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { ms } from '../../../sim-core/base/time.ts';
import type { Intervention, RunSpec } from '../../../sim-core/spec/spec.ts';
import { hasSpec, type OpenRun } from '../../model/run/open-run.ts';
import { FakeStorage } from '../../testing/fake-storage.ts';
import { dropAt, sampleEditedRun, sampleRun } from '../../testing/sample-run.ts';
import { buildRunPayload } from '../../worker/run-payload.ts';
import { showSequel } from '../arrive.ts';
import { intervene, openVariant, redoLast, undo, vary } from '../change-run.ts';
import { compareWith, stopComparing } from '../compare/comparison.ts';
import { current } from '../current.ts';
import { player, START } from '../player.ts';
import { NO_HISTORY } from './history.ts';
import { recallHistory } from './stored-history.ts';

vi.mock('../client.ts', () => ({
  requestRun: (spec: RunSpec, asks?: boolean, mayGoOn?: boolean) => ({
    answer: Promise.resolve(buildRunPayload(SCENARIOS, spec, asks, mayGoOn)),
    stop: () => undefined,
  }),
}));
vi.mock('../../ui/page/motion.ts', () => ({ prefersReducedMotion: () => false }));

const raft = sampleRun({ scenario: 'raft/election', variant: 'nearly-equal', seed: 3 });
const { ends } = raft.trace;
const crash = (node: string, at: number): Intervention => {
  return { do: 'fault', at, fault: { type: 'crash', node } };
};
const late = crash('S1', ends + 1);

function open(run: OpenRun): void {
  player.setState({ ...START, at: run.trace.ends });
  current.setState({ run, place: 'lab', pending: null, history: NO_HISTORY });
}

function getShown(): OpenRun {
  const { run } = current.getState();
  if (!run || !hasSpec(run)) throw new Error('no run is open');
  return run;
}

it('plays on after a late edit, and ends as before without it', async () => {
  open(raft);
  await intervene(() => [late]);
  const { spec, notApplied } = getShown();
  expect(spec.ends).toBeGreaterThan(ends + ms(300));
  expect([spec.open, notApplied]).toEqual([undefined, []]);
  expect(player.getState()).toMatchObject({ at: ends, playing: true });
  await undo();
  expect(getShown().spec).toEqual(raft.spec);
  await redoLast();
  expect(getShown().spec).toEqual(spec);
  await intervene(() => []);
  expect(getShown().spec).toEqual(raft.spec);
});

it('goes on again after an edit at the new end, even before the first has loaded', async () => {
  const first = sampleEditedRun(raft, [late]);
  const second = crash('S2', first.trace.ends + 1);
  open(raft);
  void intervene(() => [late]);
  await intervene((before) => [...before, second]);
  expect(getShown().notApplied).toEqual([]);
  await undo();
  expect(getShown().spec).toEqual(first.spec);
});

it('keeps the run of a link with a late edit, also after an undo', async () => {
  const linked = sampleRun({ ...raft.spec, interventions: [late] });
  expect(linked.fingerprint).toBe(raft.fingerprint);
  open(linked);
  await intervene((before) => [...before, crash('S2', ends + 1)]);
  await undo();
  expect(getShown().spec).toEqual(linked.spec);
});

it('keeps the later end for another seed and a comparison, but not without the edits', async () => {
  open(sampleEditedRun(raft, [late]));
  await vary(() => ({ seed: 4 }));
  expect(getShown().notApplied).toEqual([]);
  await compareWith({ seed: 5 });
  expect(current.getState().against?.notApplied).toEqual([]);
  await compareWith({ interventions: [] });
  expect(current.getState().against?.trace.ends).toBe(getShown().trace.ends);
  stopComparing();
  await openVariant(raft.spec.variant);
  expect(getShown().spec.ends).toBeUndefined();
});

it('waits for a message that a delay pushes past the end', () => {
  const message = dropAt(raft.trace, raft.spans.messages[0]!.sent);
  const delayed = sampleEditedRun(raft, [{ ...message, do: 'delay', by: 2 * ends }]);
  expect(delayed.spec.ends).toBeGreaterThan(2 * ends);
});

it('gives no later end to an early edit, or to a run that goes quiet', () => {
  expect(sampleEditedRun(raft, [crash('S1', 1)]).spec.ends).toBeUndefined();
  const store = sampleRun();
  const edited = sampleEditedRun(store, [crash('server', store.trace.ends + 1)]);
  expect([edited.spec.ends, edited.notApplied]).toEqual([undefined, []]);
});

it('jumps to the result under reduced motion', () => {
  const shown = showSequel(sampleEditedRun(raft, [late]), { ...START, at: ends }, raft, true);
  expect(shown?.at).toBeGreaterThan(ends);
  expect(shown?.playing).toBeUndefined();
});

it('undoes and redoes step by step after a reload', async () => {
  vi.stubGlobal('sessionStorage', new FakeStorage());
  const reload = () => current.setState({ history: recallHistory(getShown().spec) });
  const early = crash('S2', ms(10));
  open(raft);
  await intervene(() => [early]);
  await intervene(() => [early, late]);
  const edited = getShown().spec;
  expect(recallHistory(raft.spec)).toEqual(NO_HISTORY);
  expect(recallHistory({ ...edited, interventions: [late] })).toEqual(NO_HISTORY);
  for (const interventions of [[early], []]) {
    reload();
    await undo();
    expect(getShown().spec.interventions).toEqual(interventions);
  }
  reload();
  await redoLast();
  await redoLast();
  expect(getShown().spec).toEqual(edited);
  vi.unstubAllGlobals();
});
