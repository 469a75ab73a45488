import { expect, it } from 'vitest';
import { SCENARIOS } from '../../../scenarios/classics/scenarios.ts';
import { faultAt } from '../../../scenarios/testing/run-edited.ts';
import { readRecording } from '../../../sim-core/formats/exchange/recording/read.ts';
import { toRecording } from '../../../sim-core/formats/exchange/recording/from-run.ts';
import { writeRecording } from '../../../sim-core/formats/exchange/recording/write.ts';
import { crash, isolate, pause, resume } from '../../../sim-core/network/faults.ts';
import { runForDisplay } from '../../../sim-core/run/display/display-run.ts';
import { computeSpans } from '../../../sim-core/trace/spans.ts';
import { openTrace } from '../../../sim-core/trace/trace.ts';
import { countCone } from './cone-counts.ts';
import { getTraceIndex } from '../../model/trace-index/trace-index.ts';

function runClocks(seed: number, interventions = []) {
  const spec = {
    scenario: 'classics/vector-clocks',
    variant: 'entrywise-max',
    seed,
    parameters: {},
    interventions,
  };
  return runForDisplay(SCENARIOS, spec, { asks: false, isFrozen: false }).value;
}

function indexRun(run) {
  const trace = openTrace(run.trace);
  return getTraceIndex(trace, computeSpans(trace));
}

function isLess(u: number[], v: number[]): boolean {
  return u.every((n, i) => n <= v[i]) && u.some((n, i) => n < v[i]);
}

it('counts two events before the vector [2, 1, 0]', () => {
  expect(countCone(indexRun(runClocks(9075)), 30)).toEqual({ past: 2, future: 3, concurrent: 6 });
});

it.each([1, 2, 3, 9075])('agrees with every vector of seed %i, and of its recording', (seed) => {
  const run = runClocks(seed);
  const recording = readRecording(writeRecording(toRecording(run)).value).value;
  for (const index of [run, recording].map(indexRun)) {
    const events = Array.from({ length: index.trace.length }, (_, n) => index.trace.event(n));
    const marks = events.filter(({ type }) => type === 'marked');
    const vectors = marks.map(({ data }) => data.data);
    expect(vectors).toHaveLength(12);
    for (const event of events.filter(({ at }) => at > 0)) {
      const own = marks.find(({ node, at }) => node === event.node && at === event.at).data.data;
      const past = own[0] + own[1] + own[2] - 1;
      const future = vectors.filter((other) => isLess(own, other)).length;
      expect(countCone(index, event.index)).toEqual({
        past,
        future,
        concurrent: 11 - past - future,
      });
    }
  }
});

it.each([
  ['a pause', [faultAt(1, pause('P1')), faultAt(90, resume('P1'))]],
  ['a short pause', [faultAt(12, pause('P2')), faultAt(30, resume('P2'))]],
  ['a lasting pause', [faultAt(12, pause('P2'))]],
  ['a crash', [faultAt(20, crash('P2'))]],
  ['a partition', [faultAt(15, isolate('P3'))]],
])('agrees with every vector after %s', (_, edits) => {
  for (const seed of [1, 2, 3, 9075]) {
    const index = indexRun(runClocks(seed, edits));
    const events = Array.from({ length: index.trace.length }, (__, n) => index.trace.event(n));
    const marks = events.filter(({ type }) => type === 'marked');
    const vectors = marks.map(({ data }) => data.data);
    expect(marks.length).toBeGreaterThan(3);
    for (const { index: event, data } of marks) {
      const past = vectors.filter((other) => isLess(other, data.data)).length;
      const future = vectors.filter((other) => isLess(data.data, other)).length;
      const concurrent = marks.length - 1 - past - future;
      expect(countCone(index, event)).toEqual({ past, future, concurrent });
    }
  }
});
