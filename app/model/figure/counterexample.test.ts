/** Tests of the figure of a run of steps, from a user's protocol to the scene. */
import { describe, expect, it } from 'vitest';
import { withSteps } from '../../../sim-core/spec/steps.ts';
import { loadBody } from '../../../sim-core/testing/authoring/user-protocol.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import { computeLayout } from '../../timeline/layout.ts';
import { layOutPlayhead } from '../../timeline/marks/playhead.ts';
import { DEFAULT_DISPLAY } from '../../timeline/plot/drawing.ts';
import { buildRunPayload } from '../../worker/run-payload.ts';
import { getTimeScale } from '../axis/time-scale.ts';
import { fit } from '../axis/view.ts';
import { getDiagramSettings } from '../run/diagram-settings.ts';
import { openRun } from '../run/open-run.ts';
import { findStoryView } from '../run/story-view.ts';
import { getLiteralLabels } from '../text/labels.ts';
import { getTraceIndex } from '../trace-index/trace-index.ts';
import { wrapValue } from './final-values.ts';
import { getFrames } from './frames/frames.ts';
import { openFrame } from './frames/open-frame.ts';
import { pickToldSteps } from './steps.ts';

const protocol = loadBody(`
  const client = sim.role('client');
  const state = { log: [], cleared: false, seen: 0 };
  const servers = sim.role('server', { count: 3, state, show: ['seen'] });
  client.onStart((me) => {
    me.send('S1', 'append', { value: 7 });
    me.send('S1', 'append', { value: 8 });
    me.send(servers, 'clear', {});
  });
  servers.on('append', (me, { value }) => void me.state.log.push({ value }));
  servers.on('clear', (me) => {
    me.state.cleared = me.state.log.length === 2;
    me.state.log = [];
  });
  sim.network({ latency: 5 });
  sim.always('nothing is lost', () => servers.states.every((s) => !s.cleared || s.log.length > 0));
`);
const { steps } = protocol.find('nothing-is-lost', { symmetry: false });
const spec = withSteps(protocol.spec, steps, { smallest: true });
const run = openRun(buildRunPayload([protocol.scenario], spec).value);

function layOut(whole, { trace, spans, verdicts, view } = whole) {
  const shown = view ?? findStoryView(whole, 'story') ?? fit(getTimeScale(trace, 'story'));
  const plot = { width: 1200, height: 520, gutter: 80, furniture: 'whole', axis: 'story' };
  const options = getDiagramSettings(whole);
  const display = { ...DEFAULT_DISPLAY, verdicts, options, showsSteps: true };
  return computeLayout(getTraceIndex(trace, spans), { ...plot, view: shown }, display);
}

function listFinalLines({ finalValues }, node) {
  const { lines } = finalValues.boxes.find(({ lane }) => run.trace.nodes[lane].name === node);
  return lines.map(({ text, color }) => `${text} (${color})`);
}

const overview = layOut(run);
const frames = getFrames(run).map((frame) => layOut(run, openFrame(run, frame)));

describe.each([
  ['overview', overview],
  ['last frame', frames.at(-1)],
])('the %s of a counterexample', (_name, scene) => {
  it('has a column for each of the steps at one instant', () => {
    expect(new Set(scene.steps.map(({ step }) => run.trace.at(step.event))).size).toBe(1);
    const xs = scene.steps.map(({ anchor }) => anchor.x);
    expect(xs).toHaveLength(3);
    expect(Math.min(xs[1] - xs[0], xs[2] - xs[1])).toBeGreaterThan(60);
  });

  it('ends with the values that the claim read, even if they are empty or undeclared', () => {
    expect(listFinalLines(scene, 'S1')).toEqual([
      'cleared = true (bad)',
      'log = [] (bad)',
      'seen = 0 (ink)',
    ]);
    expect(listFinalLines(scene, 'S2')).toEqual(['seen = 0 (ink)']);
    for (const { left, right } of scene.finalValues.boxes) {
      expect(left).toBeGreaterThan(scene.steps.at(-1).x);
      expect(right).toBeLessThanOrEqual(scene.plot.area.right);
    }
  });
});

it('shows in an earlier frame the values so far, and no violation', () => {
  expect(listFinalLines(frames[0], 'S1').join()).toMatch(/log = \[\{value: [78]\}\] \(ink\)/);
});

it('draws undelivered messages as short stubs, which name their receivers', () => {
  const stubs = overview.arrows.filter(({ end }) => end === 'underway');
  expect(stubs).toHaveLength(2);
  const [own, next] = overview.plot.rows;
  for (const { points } of stubs) {
    expect(points.at(-1).x - points[0].x).toBeLessThan(40);
    expect(points.at(-1).y).toBeGreaterThan(own.y);
    expect(points.at(-1).y).toBeLessThanOrEqual((own.y + next.y) / 2);
  }
  expect(stubs.flatMap(({ label }) => label?.text ?? [])).toEqual(['to S2, S3']);
});

it('names in the overview only the changes of values that the claim read', () => {
  const labels = overview.held.flatMap(({ label }) => label?.text ?? []);
  expect(labels.join()).toContain('log = [{value: ');
  expect(labels.filter((text) => text.includes('cleared = false'))).toEqual([]);
  expect(new Set(overview.held.map(({ look }) => look))).toEqual(new Set([0]));
});

it('does not veil the final values when the playhead is at the violation', () => {
  const last = run.verdicts[0].witness.at(-1);
  expect(layOutPlayhead(overview, run.trace.at(last), last)).toBeNull();
  expect(layOutPlayhead(overview, 0).veil).not.toBeNull();
});

it('shortens a label by omitting fields, and never leaves a flag or a number unexplained', () => {
  expect(getLiteralLabels('event', { node: 'K1', terminating: false, version: 1 })).toEqual([
    'event node=K1 terminating=false version=1',
    'event K1 terminating=false version=1',
    'event K1 version=1',
    'event K1',
    'event',
  ]);
  expect(getLiteralLabels('ack', { value: 1 })).toEqual(['ack value=1', 'ack 1', 'ack']);
  expect(getLiteralLabels('vote', { granted: true })).toContain('vote granted');
});

it('wraps a long value after its commas', () => {
  expect(wrapValue('pod = {node: K1, terminating: false}')).toEqual([
    'pod = {node: K1,',
    ' terminating: false}',
  ]);
});

describe('a long counterexample', () => {
  const rally = loadBody(`
    const client = sim.role('client');
    const server = sim.role('server', { state: { seen: 0 } });
    client.onStart((me) => me.send(server, 'ping', {}));
    client.on('pong', (me) => me.send(server, 'ping', {}));
    server.on('ping', (me) => {
      if (++me.state.seen < 15) me.send(client, 'pong', {});
    });
    sim.always('few', () => server.state.seen < 15);
  `);
  const found = withSteps(rally.spec, rally.find('few').steps, { smallest: true });
  const long = openRun(buildRunPayload([rally.scenario], found).value);

  it('numbers only its captioned steps, by their place among all steps', () => {
    expect(layOut(long).steps.map(({ step }) => step.number)).toEqual([29]);
  });

  it('keeps a frame for every step that a link can name', () => {
    expect(getFrames(long).flatMap((frame) => frame.steps)).toHaveLength(29);
  });

  it('tells a frame by its captioned step, or else by its last', () => {
    const [first, second, third] = getFrames(long)[0].steps;
    const captioned = { ...second, label: 'A crashes' };
    expect(pickToldSteps([first, captioned, third])).toEqual([captioned]);
    expect(pickToldSteps([first, second, third])).toEqual([third]);
  });
});

describe('the figure of a timed run', () => {
  it('shows what a violated claim read, although the run ends with the violation', () => {
    const bank = loadBody(`
      const client = sim.role('client');
      const bank = sim.role('bank', { state: { balance: 0 } });
      client.onStart((me) => me.send(bank, 'deposit', {}));
      bank.on('deposit', (me) => void (me.state.balance += 20));
      sim.always('at most ten', () => bank.state.balance <= 10);
    `);
    const timed = openRun(buildRunPayload([bank.scenario], bank.spec).value);
    for (const scene of [layOut(timed), layOut(timed, openFrame(timed, getFrames(timed).at(-1)))]) {
      const lines = scene.finalValues.boxes.flatMap((box) => box.lines);
      expect(lines).toMatchObject([{ text: 'balance = 20', color: 'bad' }]);
    }
  });

  it('names a last value that comes after the figure', () => {
    const timed = sampleRun({ scenario: 'rpc/executed-twice', variant: 'key-with-the-effect' });
    const labels = layOut(timed).held.flatMap(({ label }) => label?.text ?? []);
    expect(labels.at(-1)).toMatch(/, later 3$/);
  });

  it('takes a message that a frame only sends most of the way to its receiver', () => {
    const timed = sampleRun({
      scenario: 'classics/two-generals',
      variant: 'acknowledgement',
      seed: 3,
    });
    const { arrows, plot } = layOut(timed, openFrame(timed, getFrames(timed)[0]));
    expect(arrows).toMatchObject([{ end: 'underway', label: { text: 'attack at dawn' } }]);
    expect(plot.rows[1].y - arrows[0].points.at(-1).y).toBeLessThan(30);
  });

  it('reaches the last value of a lane if the claims hold', () => {
    const timed = sampleRun({ scenario: 'kvs/lost-setroot', variant: 'full-watch', seed: 814 });
    const limits = layOut(timed).held.filter(({ text }) => text.startsWith('limit'));
    expect(limits.map(({ text }) => text)).toEqual(['limit = 300', 'limit = 200']);
  });

  it('shows the first attempt of a repeated request, and the replies', () => {
    const timed = sampleRun({ scenario: 'queries/lost-request', variant: 'broker', seed: 1 });
    const atA = layOut(timed)
      .arrows.map(({ sent }) => timed.trace.event(sent))
      .filter(({ node, peer, request }) => request === 'C.1' && [node, peer].includes('A'));
    expect(atA.map(({ type }) => type)).toEqual(['run_query', 'run_query', 'reply']);
  });
});
