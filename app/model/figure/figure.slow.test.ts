/** Tests of figures on real runs: what is planned, and what the diagram then draws. */
import { describe, expect, it } from 'vitest';
import { computeSpans } from '../../../sim-core/trace/spans.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { getTimeScale } from '../axis/time-scale.ts';
import { fit } from '../axis/view.ts';
import { getDiagramSettings } from '../run/diagram-settings.ts';
import { openRun, type OpenRun } from '../run/open-run.ts';
import { truncateRun } from '../run/question-state.ts';
import { findStoryView } from '../run/story-view.ts';
import { dropAt, SAMPLE, sampleRun, shownSample } from '../../testing/sample-run.ts';
import { computeLayout } from '../../timeline/layout.ts';
import { DEFAULT_DISPLAY } from '../../timeline/plot/drawing.ts';
import type { Scene } from '../../timeline/scene.ts';
import { buildTrace, type EventSpec } from '../../timeline/testing/build-trace.ts';
import { getTraceIndex } from '../trace-index/trace-index.ts';
import { attachFigure, getFigure } from './figure.ts';
import { findKeyMessages } from './key-messages.ts';

const RAFT = { scenario: 'raft/leader-in-the-minority', variant: 'keeps-on', seed: 1 };
const shown = shownSample({ ...SAMPLE, ...RAFT });
/** Without the lesson's choice of messages, so that the figure has many. */
const raftPayload = { ...shown, lesson: { ...shown.lesson, picture: {} } };
const raft = openRun(raftPayload);
const locks = sampleRun({ scenario: 'locks/lock-order', variant: 'unordered', seed: 2 });

function layOut(run: OpenRun, { width = 1100, showsAll = false } = {}): Scene {
  const { trace, spans, verdicts } = run;
  const view = findStoryView(run, 'story') ?? fit(getTimeScale(trace, 'story'));
  const plot = { width, height: 650, gutter: 80, furniture: 'whole', axis: 'story', view } as const;
  const options = getDiagramSettings(run);
  const display = { ...DEFAULT_DISPLAY, verdicts, options, showsSteps: true, showsAll };
  return computeLayout(getTraceIndex(trace, spans), plot, display);
}

function measureWidth({ points }: Scene['arrows'][number]): number {
  return points.at(-1)!.x - points[0]!.x;
}

describe('the Elastic axis', () => {
  it.each([raft, locks])('keeps the order of events in $title', ({ trace }) => {
    const scale = getTimeScale(trace, 'story');
    for (let event = 1; event < trace.length; event++) {
      const gap = scale.position(event) - scale.position(event - 1);
      expect(trace.at(event) > trace.at(event - 1) ? gap > 0 : gap >= 0).toBe(true);
      expect(scale.firstEvent(scale.position(event) + 1e-7)).toBeGreaterThan(event);
    }
  });

  it('labels ticks with the true time at their position', () => {
    const { ticks, plot } = layOut(raft);
    expect(ticks.length).toBeGreaterThan(1);
    for (const { x, text } of ticks) {
      const micros = Number.parseFloat(text.replace(',', '')) * (text.endsWith('ms') ? 1e3 : 1e6);
      expect(Math.abs(plot.x(micros) - x)).toBeLessThan(1);
    }
  });

  it('marks compressed time with its length', () => {
    const { compressions, plot } = layOut(raft);
    const seconds = compressions.find(({ label }) => label!.text.endsWith(' s'))!;
    const duration = (plot.at(seconds.right) - plot.at(seconds.left)) / 1e6;
    expect(seconds.label!.text).toBe(`+${Number(duration.toPrecision(3))} s`);
  });

  it('gives a labelled, sloping arrow to each call between threads', () => {
    const calls = layOut(locks).arrows.filter(({ isBackground }) => !isBackground);
    expect(calls.map(({ shape }) => shape)).toEqual(expect.arrayContaining(['request', 'reply']));
    for (const call of calls) {
      expect(locks.trace.at(call.sent)).toBe(locks.trace.at(call.until));
      expect(measureWidth(call)).toBeGreaterThan(12);
      expect(call.label).not.toBeNull();
    }
  });
});

describe('key messages', () => {
  it('include every vote that made a majority, with its request', () => {
    const { trace, spans } = raft;
    const votes = spans.messages.filter(({ sent }) => trace.type(sent) === 'RequestVoteReply');
    const [first, second] = votes.toSorted((a, b) => a.until - b.until);
    const key = findKeyMessages(getTraceIndex(trace, spans), second!.until);
    expect(key).toEqual(expect.arrayContaining([first, second]));
    expect(key.filter(({ sent }) => trace.type(sent) === 'RequestVote')).toHaveLength(2);
  });

  it('include a message that a step names, even a heartbeat outside the story', () => {
    const { sent } = raft.spans.messages.at(-9)!;
    const isDrawn = (run: OpenRun) =>
      layOut(run).arrows.some((one) => one.sent === sent && one.label);
    const beats = [...raft.beats, { event: 0, text: '', messages: [sent] }];
    expect([raft, openRun({ ...raftPayload, beats })].map(isDrawn)).toEqual([false, true]);
  });

  it('include a message that the user dropped', () => {
    const { sent } = raft.spans.messages[0]!;
    const edited = sampleRun({ ...RAFT, interventions: [dropAt(raft.trace, sent)] });
    expect(layOut(edited).arrows.filter(({ isEdited }) => isEdited)).toMatchObject([{ sent }]);
  });
});

it('counts the folded messages, and Show all folds none', () => {
  const { arrows, leftOut, plot } = layOut(raft);
  const inView = getTraceIndex(raft.trace, raft.spans).messages.count(
    plot.view.from,
    plot.view.until,
  );
  expect(leftOut).toMatch(new RegExp(`^${inView - arrows.length} messages folded.*heartbeat`));
  const all = layOut(raft, { showsAll: true });
  expect(all.leftOut).not.toContain('folded');
  expect(all.arrows.length).toBeGreaterThan(5 * arrows.length);
});

it('keeps the key messages and fades others on a phone', () => {
  const wide = layOut(raft);
  const narrow = layOut(raft, { width: 340 });
  const listKey = ({ arrows }: Scene) =>
    arrows.filter(({ isKey }) => isKey).map(({ sent }) => sent);
  expect(listKey(narrow)).toEqual(listKey(wide));
  const countFront = ({ arrows }: Scene) => arrows.filter((one) => !one.isBackground).length;
  expect(countFront(narrow)).toBeLessThan(countFront(wide));
});

it('enlarges labels where there is room', () => {
  const listSizes = (width: number) =>
    layOut(sampleRun(), { width }).arrows.map(({ label }) => label?.size ?? 0);
  expect(Math.min(...listSizes(1400))).toBeGreaterThan(Math.max(...listSizes(340)));
});

it('numbers two steps at one event separately, with their discs apart', () => {
  const payload = shownSample(SAMPLE);
  const beats = ['first', 'second'].map((text) => ({
    text,
    label: text,
    event: payload.beats.find(({ event }) => event >= 0)!.event,
  }));
  const { steps, captions } = layOut(openRun({ ...payload, beats }));
  expect(steps.map(({ step }) => `${step.number} ${step.text}`)).toEqual(['1 first', '2 second']);
  expect(Math.hypot(steps[0]!.x - steps[1]!.x, steps[0]!.y - steps[1]!.y)).toBeGreaterThan(18);
  expect(captions.map(({ lines }) => lines[0]!.text)).toEqual(['first', 'second']);
});

it('takes the figure of a run without a story from the witness', () => {
  const run = openRun({ ...raftPayload, beats: [] });
  const { window } = getFigure(run.trace)!;
  const times = run.verdicts[0]!.witness.map((event) => run.trace.at(event));
  expect(window.from).toBeLessThanOrEqual(Math.min(...times));
  expect(window.until).toBeGreaterThanOrEqual(Math.max(...times));
  expect(window.until - window.from).toBeLessThan(0.8 * run.trace.ends);
});

describe('a recording whose messages take no time', () => {
  function open(...later: readonly EventSpec[]): Trace {
    const trace = buildTrace(
      ['A', 'B'],
      [
        { ms: 0, kind: 'send', node: 'A', peer: 'B', type: 'ping' },
        { ms: 0, kind: 'deliver', node: 'B', peer: 'A', type: 'ping', cause: 0 },
        ...later,
      ],
    );
    attachFigure({ trace, spans: computeSpans(trace), beats: [], verdicts: [] }, null);
    return trace;
  }

  it('has no figure if the whole run takes no time', () => {
    expect(getFigure(open())).toBeNull();
  });

  it('draws its first instant from the start of the lanes', () => {
    const scale = getTimeScale(open({ ms: 5, kind: 'note', node: 'A' }), 'story');
    expect(scale.position(0)).toBe(scale.toAxis(0));
    expect(scale.position(1) - scale.position(0)).toBeGreaterThan(12);
    expect(scale.firstEvent(scale.position(1) - 1)).toBe(1);
  });
});

it('has no figure for a long run with neither a story nor a witness', () => {
  expect(getFigure(openRun({ ...raftPayload, beats: [], verdicts: [] }).trace)).toBeNull();
});

it('gives a run that stops for a question the same axis, and no steps', () => {
  const { trace } = truncateRun(raft, 900);
  expect(getFigure(trace)!.steps).toEqual([]);
  const [cut, whole] = [trace, raft.trace].map((one) => getTimeScale(one, 'story').position(800));
  expect(cut).toBe(whole);
});
