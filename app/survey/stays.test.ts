import { expect, it } from 'vitest';
import { staysOf } from './stays.ts';
import { recorded, type WrittenEvent } from '../timeline/testing/recorded.ts';

it('finds the intervals of a node’s non-resting states', () => {
  const trace = recorded(
    ['A'],
    [step(0, 'thinking'), step(10, 'waiting'), step(30, 'idle'), step(40)],
  );
  expect(staysOf(trace.data).map(inWords)).toEqual(['thinking 0..10', 'waiting 10..30']);
});

it('shows a resting state if the guide gives it a display name', () => {
  const { data } = recorded(['A'], [step(0, 'stopped'), step(10, 'idle'), step(30)]);
  const guide = { words: { states: { stopped: 'paused' } } };
  expect(staysOf(data)).toEqual([]);
  expect(staysOf({ ...data, guide }).map(inWords)).toEqual(['paused 0..10']);
});

it('extends the last state to the end of the run', () => {
  const trace = recorded(['A'], [step(5, 'thinking'), step(40)]);
  expect(staysOf(trace.data).map(inWords)).toEqual(['thinking 5..40']);
});

it('names nested and parallel states', () => {
  const nested = { asking: 'first', lease: { held: 'fresh' } };
  const trace = recorded(['A'], [step(0, nested), step(10)]);
  expect(staysOf(trace.data)[0]?.states).toEqual(['asking.first, lease.held.fresh']);
});

it('ignores a transition back into the same state', () => {
  const trace = recorded(['A'], [step(0, 'waiting'), step(10, 'waiting'), step(20, 'idle')]);
  expect(staysOf(trace.data).map(inWords)).toEqual(['waiting 0..20']);
});

it('reports terms and roles once a node is candidate or leader', () => {
  const trace = recorded(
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
  expect(staysOf(trace.data).map(({ stance, term, from }) => [stance, term, from / 1000])).toEqual([
    ['follows', 1, 0],
    ['stands', 2, 10],
    ['leads', 2, 20],
    ['follows', 3, 30],
  ]);
});

it('treats a candidate that loses in its own term as a follower', () => {
  const trace = recorded(
    ['A'],
    [
      { ...step(0, 'candidate'), context: { term: 2 } },
      { ms: 0, kind: 'fact', node: 'A', type: 'stands', cause: 0, data: { term: 2 } },
      { ...step(10, 'follower'), context: { term: 2 } },
      step(20),
    ],
  );
  expect(staysOf(trace.data).map(({ stance }) => stance)).toEqual(['stands', 'follows']);
});

it('reports no terms if no node is ever candidate or leader', () => {
  const trace = recorded(['A'], [{ ...step(0, 'busy'), context: { term: 2 } }, step(20)]);
  expect(staysOf(trace.data).map(({ term, stance }) => [term, stance])).toEqual([[null, null]]);
});

it('tracks each strand separately, as well as the whole node', () => {
  const trace = recorded(
    ['A'],
    [
      { ...step(0, 'loading'), part: 'store' },
      { ...step(5, 'running'), part: 'jobs' },
      { ...step(10, 'ready'), part: 'store' },
      step(20),
    ],
    ['store', 'jobs'],
  );
  const told = staysOf(trace.data).map((stay) => `${stay.strand ?? 'all'}: ${inWords(stay)}`);
  expect(told).toEqual([
    'all: loading 0..5',
    'all: loading running 5..10',
    'all: running 10..20',
    'store: loading 0..10',
    'jobs: running 5..20',
  ]);
});

function step(ms: number, state?: WrittenEvent['state']): WrittenEvent {
  return { ms, kind: 'step', node: 'A', ...(state === undefined ? {} : { state }) };
}

function inWords({ states, from, until }: ReturnType<typeof staysOf>[number]): string {
  return `${states.join(' ')} ${from / 1000}..${until / 1000}`;
}
