import { describe, expect, it } from 'vitest';
import { SCENARIOS } from '../../../../scenarios/all.ts';
import { buildRunPayload } from '../../../worker/run-payload.ts';
import { openRun } from '../../run/open-run.ts';
import { getTraceIndex } from '../../trace-index/trace-index.ts';
import { getFigure, listEvidence } from '../figure.ts';
import { findMessageBehind } from '../key-messages.ts';
import { getStorySteps } from '../steps.ts';
import { findFrame, findNeighbourStep, getFrames, groupEvenly } from './frames.ts';
import { openFrame } from './open-frame.ts';

function open(scenario, variant, seed, interventions = []) {
  const spec = { scenario, variant, seed, parameters: {}, interventions };
  return openRun(buildRunPayload(SCENARIOS, spec).value);
}

const RUNS = {
  'a busy election': open('raft/election', 'equal', 3),
  'a lost update': open('store/put-versus-update', 'both-put', 7),
};

describe.each(Object.entries(RUNS))('the frames of %s', (_name, run) => {
  const frames = getFrames(run);

  it('tell every step once, in order, and show no event of a later step', () => {
    expect(frames.length).toBeGreaterThan(1);
    expect(frames.flatMap(({ steps }) => steps)).toEqual(getStorySteps(run));
    frames.forEach((frame, index) => {
      const { trace } = openFrame(run, frame);
      expect(trace.length).toBeGreaterThan(frame.steps.at(-1).event);
      const next = frames[index + 1]?.steps[0].event ?? Infinity;
      if (next < Infinity && run.trace.at(next) > run.trace.at(frame.steps.at(-1).event))
        expect(trace.length).toBeLessThanOrEqual(next);
    });
  });

  it('have each event of the witness in one of their windows', () => {
    const opened = frames.map((frame) => openFrame(run, frame));
    const isShown = (event) =>
      opened.some(({ trace, view }) => event < trace.length && view.from <= trace.at(event));
    expect(listEvidence(run).length).toBeGreaterThan(0);
    expect(listEvidence(run).filter((event) => !isShown(event))).toEqual([]);
  });

  it('draw the cause of every message that they draw', () => {
    for (const frame of frames) {
      const { trace, spans, view } = openFrame(run, frame);
      const { near, faint } = getFigure(trace);
      const drawn = new Set([...near, ...faint]);
      const hidden = [...drawn]
        .map((sent) => findMessageBehind(getTraceIndex(trace, spans), trace.cause(sent)))
        .flatMap((number) => spans.messages[number] ?? [])
        .filter(({ sent, until }) => !drawn.has(sent) && trace.at(until) >= view.from);
      expect(hidden).toEqual([]);
    }
  });

  it('lead to the overview, and from there to the first and the last frame', () => {
    const last = frames.at(-1).steps[0].number;
    expect(findNeighbourStep(run, 1, 1)).toBe(frames[1].steps[0].number);
    expect(findNeighbourStep(run, 1, -1)).toBe(1);
    expect(findNeighbourStep(run, last, 1)).toBeNull();
    expect(findNeighbourStep(run, null, -1)).toBe(last);
    expect(findNeighbourStep(run, null, 1)).toBe(1);
  });
});

it('lets the first steps of a long story share frames', () => {
  expect(groupEvenly([1, 2, 3, 4, 5, 6], 4)).toEqual([[1, 2], [3, 4], [5], [6]]);
  expect(groupEvenly([1, 2], 4)).toEqual([[1], [2]]);
});

it('draws every acknowledgement that a drawn commit waited for', () => {
  const run = open('raft/leader-in-the-minority', 'keeps-on', 1);
  const replies = getFrames(run).flatMap((frame) => {
    const { trace, spans, view } = openFrame(run, frame);
    const { near, faint } = getFigure(trace);
    const drawn = spans.messages.filter(({ sent }) => near.has(sent) || faint.has(sent));
    const isAck = ({ sent }) => trace.type(sent) === 'AppendEntriesReply';
    const acks = (reply) => drawn.filter((one) => isAck(one) && one.until < reply.sent);
    return drawn
      .filter(
        ({ sent }) => trace.type(sent) === 'ClientReply' && trace.at(sent) > view.from + 10_000,
      )
      .filter(({ sent }) => trace.event(sent).text.includes('OK'))
      .map((reply) => new Set(acks(reply).map(({ sent }) => trace.lane(sent))).size);
  });
  expect(replies.length).toBeGreaterThan(0);
  // The leader and two followers are a majority of five.
  expect(Math.min(...replies)).toBeGreaterThanOrEqual(2);
});

it('keeps the picture for a step that adds no event', () => {
  const run = RUNS['a lost update'];
  const repeated = { ...run, beats: [...run.beats, { ...run.beats[1], text: 'It is wrong.' }] };
  const [, first, second] = getFrames(repeated);
  expect(second.steps[0].text).toBe('It is wrong.');
  expect(second).toMatchObject({ past: first.past, last: first.last });
});

it('marks a violation at the step that states it, and not at an earlier witness', () => {
  const drop = { do: 'drop', from: 'B', to: 'server', type: 'compare_and_swap', n: 0, copy: 0 };
  const run = open('store/aba', 'versioned', 1, [drop]);
  const marked = getStorySteps(run).filter(({ isViolation }) => isViolation);
  expect(marked.map(({ claim }) => claim)).toEqual(['everybody-is-answered']);
  const listShown = (step) =>
    openFrame(run, findFrame(run, step)).verdicts.map(({ claim }) => claim);
  expect(listShown(marked[0].number - 2)).not.toContain('everybody-is-answered');
  expect(listShown(marked[0].number)).toContain('everybody-is-answered');
});

it('a frame whose step takes one instant shows where its incoming arrow starts', () => {
  const run = open('ring/resize', 'repaired-lossy', 2);
  const { trace, spans, view } = openFrame(run, findFrame(run, 2));
  const incoming = spans.messages.findLast(({ fate }) => fate === 'delivered');
  expect(trace.at(incoming.until)).toBe(trace.at(trace.length - 1));
  expect(getFigure(trace).near).toContain(incoming.sent);
  expect(view.from).toBeLessThan(trace.at(incoming.sent));
});
