import { expect, it } from 'vitest';
import { computeStateIntervals } from './state-intervals.ts';
import { buildTrace, type EventSpec } from '../../timeline/testing/build-trace.ts';

it('finds the intervals of a node’s non-resting states', () => {
  const trace = buildTrace(
    ['A'],
    [step(0, 'voting'), step(10, 'waiting'), step(30, 'idle'), step(40)],
  );
  expect(computeStateIntervals(trace.data).map(formatInterval)).toEqual([
    'voting 0..10',
    'waiting 10..30',
  ]);
});

it('shows a resting state if the guide gives it a display name', () => {
  const { data } = buildTrace(['A'], [step(0, 'stopped'), step(10, 'idle'), step(30)]);
  const guide = { words: { states: { stopped: 'paused' } } };
  expect(computeStateIntervals(data)).toEqual([]);
  expect(computeStateIntervals({ ...data, guide }).map(formatInterval)).toEqual(['paused 0..10']);
});

it('extends the last state to the end of the run', () => {
  const trace = buildTrace(['A'], [step(5, 'voting'), step(40)]);
  expect(computeStateIntervals(trace.data).map(formatInterval)).toEqual(['voting 5..40']);
});

it('names nested and parallel states', () => {
  const nested = { asking: 'first', lease: { held: 'fresh' } };
  const trace = buildTrace(['A'], [step(0, nested), step(10)]);
  expect(computeStateIntervals(trace.data)[0]?.states).toEqual(['asking.first, lease.held.fresh']);
});

it('ignores a transition back into the same state', () => {
  const trace = buildTrace(['A'], [step(0, 'waiting'), step(10, 'waiting'), step(20, 'idle')]);
  expect(computeStateIntervals(trace.data).map(formatInterval)).toEqual(['waiting 0..20']);
});

it('reports terms and roles once a node is candidate or leader', () => {
  const trace = buildTrace(
    ['A'],
    [
      { ...step(0, 'follower'), context: { currentTerm: 1 } },
      { ...step(10, 'candidate'), context: { currentTerm: 2 } },
      { ms: 10, kind: 'fact', node: 'A', type: 'stands', cause: 1, data: { term: 2 } },
      { ...step(20, 'leader'), context: { currentTerm: 2 } },
      { ms: 20, kind: 'fact', node: 'A', type: 'leads', cause: 3, data: { term: 2 } },
      { ...step(25, 'leader'), context: { currentTerm: 2, log: [1] } },
      { ...step(30, 'follower'), context: { currentTerm: 3 } },
      step(40),
    ],
  );
  expect(
    computeStateIntervals(trace.data).map(({ stance, term, from }) => [stance, term, from / 1000]),
  ).toEqual([
    ['follows', 1, 0],
    ['stands', 2, 10],
    ['leads', 2, 20],
    ['follows', 3, 30],
  ]);
});

it('treats a candidate that loses in its own term as a follower', () => {
  const trace = buildTrace(
    ['A'],
    [
      { ...step(0, 'candidate'), context: { term: 2 } },
      { ms: 0, kind: 'fact', node: 'A', type: 'stands', cause: 0, data: { term: 2 } },
      { ...step(10, 'follower'), context: { term: 2 } },
      step(20),
    ],
  );
  expect(computeStateIntervals(trace.data).map(({ stance }) => stance)).toEqual([
    'stands',
    'follows',
  ]);
});

it('reports no terms if no node is ever candidate or leader', () => {
  const trace = buildTrace(['A'], [{ ...step(0, 'busy'), context: { term: 2 } }, step(20)]);
  expect(computeStateIntervals(trace.data).map(({ term, stance }) => [term, stance])).toEqual([
    [null, null],
  ]);
});

it('tracks each strand separately, as well as the whole node', () => {
  const trace = buildTrace(
    ['A'],
    [
      { ...step(0, 'loading'), part: 'store' },
      { ...step(5, 'running'), part: 'jobs' },
      { ...step(10, 'ready'), part: 'store' },
      step(20),
    ],
    ['store', 'jobs'],
  );
  const lines = computeStateIntervals(trace.data).map(
    (interval) => `${interval.strand ?? 'all'}: ${formatInterval(interval)}`,
  );
  expect(lines).toEqual([
    'all: loading 0..5',
    'all: loading running 5..10',
    'all: running 10..20',
    'store: loading 0..10',
    'jobs: running 5..20',
  ]);
});

function step(ms: number, state?: EventSpec['state']): EventSpec {
  return { ms, kind: 'step', node: 'A', ...(state === undefined ? {} : { state }) };
}

function formatInterval({
  states,
  from,
  until,
}: ReturnType<typeof computeStateIntervals>[number]): string {
  return `${states.join(' ')} ${from / 1000}..${until / 1000}`;
}
