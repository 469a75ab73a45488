/** The live session against the real server: the order of actions, rewind, undo and the clock. */
import { beforeEach, expect, it, vi } from 'vitest';
import { raft } from '../../../scenarios/raft/live/system.ts';
import { toScenario } from '../../../scenarios/shared/live/system.ts';
import { createLiveServer } from '../../../sim-core/run/live/server.ts';
import type { LiveRequest } from '../../../sim-core/run/live/view.ts';
import { MAX_INTERVENTIONS } from '../../../sim-core/spec/pack-interventions.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { getTraceIndex } from '../../model/trace-index/trace-index.ts';
import { FakeStorage } from '../../testing/fake-storage.ts';
import type { Advance } from '../../ui/page/frames.ts';
import { resetState } from '../../ui/page/state.ts';
import { current } from '../current.ts';
import { player } from '../player.ts';
import { onNavigated } from '../visit.ts';
import { startClock } from './clock.ts';
import { finishLive, holdLive, pauseLive, perform, playLive, redoLive } from './controls.ts';
import { replayLive, restartLive, seekLive, stepBackLive, stepLive, undoLive } from './controls.ts';
import { skipLive, rewindToCaption, skipToNextCaption } from './controls.ts';
import { recallRun, rememberRun } from './left-runs.ts';
import { buildLiveHash, getLiveFields, getLiveSnapshot, live } from './live.ts';
import { enqueue, replaceRun } from './requests.ts';
import { SCENARIOS } from '../../../scenarios/classics/scenarios.ts';

const scenarios = [toScenario(raft), ...SCENARIOS];
const server = createLiveServer();
const requests: LiveRequest[] = [];
const frames = new Set<Advance>();
let now = 0;

vi.mock('../client.ts', () => ({
  requestLiveView(request: LiveRequest) {
    requests.push(request);
    return { answer: Promise.resolve(server(scenarios, request)), stop: () => undefined };
  },
}));
vi.mock('../address.ts', () => ({ replaceAddress: () => undefined }));
vi.mock('../../ui/page/frames.ts', () => ({
  onEveryFrame(advance: Advance) {
    frames.add(advance);
    return () => frames.delete(advance);
  },
}));

startClock();

const NEW_RUN: RunSpec = {
  scenario: 'live/raft',
  variant: 'correct',
  seed: 1,
  parameters: {},
  interventions: [],
};

beforeEach(async () => {
  resetState();
  await replaceRun({ spec: NEW_RUN });
  requests.length = 0;
});

/** Plays for some frames of 10 ms. */
async function play(count: number): Promise<void> {
  playLive();
  for (let frame = 0; frame <= count; frame++) {
    now += 10;
    for (const advance of [...frames]) advance(now);
    await enqueue(async () => ({ ok: true, value: null }));
    expect(live.getState().view?.at).toBeLessThanOrEqual(player.getState().at);
  }
}

const listActions = () => live.getState().spec?.interventions.map((one) => one.do);
const getFingerprint = () => live.getState().view?.fingerprint;

it('performs actions in order, and a wrong one changes nothing', async () => {
  const results = await Promise.all(['crash S1', 'crash S1', 'A write 1'].map((a) => perform(a)));
  expect(results.map(({ ok }) => ok)).toEqual([true, false, true]);
  expect(listActions()).toEqual(['fault', 'command']);
  expect(live.getState().undo).toHaveLength(2);
});

it('plays at a fixed rate, asks only for events, and pauses while held', async () => {
  await play(100);
  expect(player.getState().at).toBeCloseTo(raft.starts + raft.pace);
  expect(requests.length).toBeLessThan(50);
  const release = holdLive();
  await play(10);
  expect(player.getState().at).toBeCloseTo(raft.starts + raft.pace);
  release();
  release();
  expect([live.getState().holds, frames.size]).toEqual([0, 1]);
});

it('acts and pauses at whole milliseconds', async () => {
  await play(1);
  await perform('A write 1');
  await play(3);
  await pauseLive();
  const { spec } = live.getState();
  expect(spec?.interventions).toMatchObject([{ at: raft.starts + 1 }]);
  expect((spec?.ends ?? 1) % 1000).toBe(0);
});

it('steps to the next event and back, and looking back loses nothing', async () => {
  await perform('A write 1');
  await stepLive();
  const first = player.getState().at;
  const link = buildLiveHash();
  expect(first).toBeGreaterThan(raft.starts + 1);
  await stepBackLive();
  expect(buildLiveHash()).toContain(`time=${raft.starts + 1}&`);
  await stepLive();
  expect([player.getState().at, buildLiveHash()]).toEqual([first, link]);
});

it('says that nothing more happens only until the playhead moves', async () => {
  const spec = { ...NEW_RUN, scenario: 'classics/two-phase-commit' };
  await replaceRun({ spec: { ...spec, variant: 'coordinator-stays-down' } });
  await skipLive(1_000_000);
  await stepLive();
  expect(current.getState().notices).toEqual(['Nothing more happens until you act.']);
  await seekLive(0);
  expect(current.getState().notices).toEqual([]);
});

it('drops later actions when the user acts in the past, until Undo', async () => {
  await play(20);
  await perform('crash S1');
  const old = getFingerprint();
  await seekLive(raft.starts);
  await perform('A write 1');
  expect(listActions()).toEqual(['command']);
  expect(current.getState().notices.join()).toContain('lost 1 later action');
  await undoLive();
  expect([listActions(), getFingerprint()]).toEqual([['fault'], old]);
  expect(player.getState().at).toBe(raft.starts);
  await redoLive();
  expect(listActions()).toEqual(['command']);
});

it('keeps the terms and the leader in a window that has no election', async () => {
  await skipLive(raft.starts + 40 * raft.pace);
  const { run, view } = live.getState();
  const states = run ? getTraceIndex(run.trace, run.spans).states : [];
  const leaders = states.filter(({ stance, strand }) => stance === 'leads' && strand === null);
  expect(leaders.map(({ lane }) => run?.trace.nodes[lane]?.name)).toEqual([
    view?.status.aliases['leader'],
  ]);
});

it('undoes the last action of a run from a link', async () => {
  const before = getFingerprint();
  await perform('crash S1');
  await stepLive();
  live.setState({ undo: [] });
  await undoLive();
  expect([listActions(), getFingerprint()]).toEqual([[], before]);
});

it('undoes Start over and Finish, and plays on after a Finish', async () => {
  await perform('A write 1');
  const link = buildLiveHash();
  await restartLive({ parameters: { size: 3 } });
  expect(listActions()).toEqual([]);
  await undoLive();
  await finishLive();
  expect(live.getState().spec?.open).toBeUndefined();
  await undoLive();
  expect(buildLiveHash()).toBe(link);
  await finishLive();
  await play(2);
  expect(live.getState()).toMatchObject({ isPlaying: true, spec: { open: true } });
});

it('says which actions no longer apply with another seed', async () => {
  await perform('timeout S1');
  await replayLive(() => ({ seed: 1 }));
  expect(current.getState().notices).toEqual([]);
  const { spec } = live.getState();
  const interventions = spec?.interventions.map((one) => ({ ...one, n: 999 })) ?? [];
  live.setState({ spec: spec && { ...spec, interventions } });
  await replayLive(() => ({ seed: 2 }));
  expect(current.getState().notices.join()).toContain('1 action had no effect');
});

it('pauses when an action is refused by a limit', async () => {
  const fault = { do: 'fault', at: 1, fault: { type: 'heal' } } as const;
  const interventions = Array.from({ length: MAX_INTERVENTIONS }, () => fault);
  await replaceRun({ spec: { ...NEW_RUN, interventions } });
  playLive();
  expect(await perform('A write 1')).toMatchObject({ ok: false, code: 'live-limit' });
  expect(live.getState().isPlaying).toBe(false);
  expect(live.getState().refusal).toContain('limit of 500 actions');
});

it('adds an entry to the browser’s history whenever actions are lost', async () => {
  const push = vi.fn<() => void>();
  onNavigated(push);
  await perform('A write 1');
  await seekLive(raft.starts);
  expect(push).not.toHaveBeenCalled();
  await perform('A write 2');
  expect(push).toHaveBeenCalledTimes(1);
  await restartLive();
  expect(push).toHaveBeenCalledTimes(2);
});

it('keeps Undo for the run that was left, and for no other', async () => {
  await perform('A write 1');
  const spec = getLiveSnapshot()?.spec ?? NEW_RUN;
  await stepLive();
  rememberRun();
  expect(recallRun(spec).undo).toHaveLength(1);
  for (const other of [NEW_RUN, { ...spec, seed: 2 }, { ...spec, interventions: [] }])
    expect(recallRun(other).undo).toEqual([]);
});

it('undoes and redoes a whole line after a reload', async () => {
  vi.stubGlobal('sessionStorage', new FakeStorage());
  const reload = async (): Promise<void> => {
    const spec = getLiveSnapshot()?.spec ?? NEW_RUN;
    resetState();
    await replaceRun({ spec });
    live.setState(recallRun(spec));
  };
  await perform('crash S1');
  await perform('crash S2', 'crash S3');
  await stepLive();
  await reload();
  await undoLive();
  expect(listActions()).toHaveLength(1);
  await reload();
  await redoLive();
  expect(listActions()).toHaveLength(3);
  vi.unstubAllGlobals();
});

it('goes from caption to caption, forwards and backwards', async () => {
  await perform('crash leader');
  const times = [];
  for (const move of [skipToNextCaption, skipToNextCaption, rewindToCaption, skipToNextCaption]) {
    await move();
    const { at, narration } = live.getState().view;
    expect(narration.history.at(-1).at).toBe(at);
    times.push(at);
  }
  expect(times[1]).toBeGreaterThan(times[0]);
  expect(times.slice(2)).toEqual(times.slice(0, 2));
});

it('applies each of two quick changes to the result of the one before', async () => {
  await Promise.all([1, 2].map(() => replayLive(({ seed }) => ({ seed: seed + 1 }))));
  expect(live.getState().spec?.seed).toBe(3);
});

it('is computing only while a control waits', async () => {
  const seen: boolean[] = [];
  const stop = live.subscribe(({ isComputing }) => seen.push(isComputing));
  await restartLive();
  stop();
  expect([seen[0], seen.at(-1)]).toEqual([true, false]);
});

it('names the screen in the link of a lesson', () => {
  expect(getLiveFields().screen).toBeUndefined();
  live.setState({ spec: { ...NEW_RUN, scenario: 'store/counter' } });
  expect(getLiveFields().screen).toBe('live');
});

it('pauses at the end of a busy lesson, so that Finish gives its verdicts', async () => {
  const paxos = { scenario: 'classics/paxos', variant: 'retries-at-once', seed: 18 };
  await replaceRun({ spec: { ...NEW_RUN, ...paxos } });
  live.setState({ speed: 32 });
  await play(100);
  expect(live.getState()).toMatchObject({ isPlaying: false, view: { ends: 170_000 } });
  await finishLive();
  expect(live.getState().view.verdicts.map(({ outcome }) => outcome)).toContain('violated');
  await undoLive();
  await play(10);
  expect(player.getState().at).toBeGreaterThan(170_000);
});
