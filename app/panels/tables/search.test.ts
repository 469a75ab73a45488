/** Tests that the columnar, incremental search agrees with a naive scan. */
import * as fc from 'fast-check';
import { expect, it, test } from 'vitest';
import { lightCone, relation } from '../../../sim-core/trace/causality.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { describeEvent } from '../../model/text/sentences.ts';
import { isShown } from '../../model/axis/steps.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import { calls } from '../../timeline/testing/calls.ts';
import { parseQuery } from './query.ts';
import { startSearch, validateQuery } from './search.ts';

const { trace } = sampleRun();
const small = calls();

test.each<readonly [string, (event: TraceEvent) => boolean]>([
  ['node=a', ({ node }) => node === 'A'],
  ['node!=A', ({ node }) => node !== 'A'],
  ['peer=server kind=send', ({ peer, kind }) => peer === 'server' && kind === 'send'],
  ['kind=step', ({ kind }) => kind === 'step'],
  ['type=update', ({ type }) => type === 'update'],
  ['at>=12ms at<40ms', ({ at }) => at >= 12_000 && at < 40_000],
  ['event>20 event<=30', ({ index }) => index > 20 && index <= 30],
  ['n=1', ({ n }) => n === 1],
  ['request="A#1"', ({ request }) => request === 'A#1'],
  ['-request="A#1"', ({ request }) => request !== 'A#1'],
  ['why=ok', ({ why }) => why === 'ok'],
  ['pause fired', (event) => /pause.*fired/.test(getSentence(event))],
  ['SENT', (event) => describeEvent(trace, event.index).includes('sent')],
  [
    'sent server -reply',
    (event) => /sent.*server/.test(getSentence(event)) && !/reply/.test(getSentence(event)),
  ],
])('“%s” matches the same events as a naive scan', (text, isMatch) => {
  const wide = text.includes('kind=step');
  const expected = indices(trace.length).filter((index) => {
    return isShown(trace.kind(index), wide) && isMatch(trace.event(index));
  });
  expect(expected.length).toBeGreaterThan(0);
  expect(findEvents(text)).toEqual(expected);
});

it('finds lost messages by reason, and duplicates', () => {
  expect(findEvents('kind=lose why=partition', small)).toEqual([13]);
  expect(findEvents('copy>0', small)).toEqual([4, 7]);
});

it('searches the light cone of the selected or given event', () => {
  const selected = 30;
  const cone = lightCone(trace, selected);
  for (const side of ['past', 'future', 'concurrent'] as const) {
    const expected = indices(trace.length).filter(
      (index) => relation(trace, cone, selected, index) === side,
    );
    expect(findEvents(side, trace, { all: true, selected })).toEqual(expected);
    expect(findEvents(`${side}=30`, trace, { all: true })).toEqual(expected);
  }
});

it('includes internal events if their kind or number is given', () => {
  expect(findEvents('kind=step').length).toBeGreaterThan(0);
  const [step = -1] = findEvents('kind=step');
  expect(findEvents(`event=${step}`)).toEqual([step]);
  expect(findEvents('node=A').some((index) => trace.kind(index) === 'step')).toBe(false);
});

it('gives the same result for any slice size and reports progress', async () => {
  const question = { find: parseQuery('server -"reply"'), all: true, selected: null };
  const whole = findEvents('server -"reply"', trace, { all: true });
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 60 }), (slice) => {
      const search = startSearch(trace, question);
      let before = -1;
      while (!search.advance(slice)) {
        expect(search.done).toBeGreaterThan(before);
        before = search.done;
      }
      expect(search.found).toEqual(whole);
      expect(search.among).toBe(trace.length);
      expect(search.done).toBe(1);
    }),
    { numRuns: 20 },
  );
});

test.each([
  ['node=S9', 'This run has no node “S9”.'],
  ['type=putt', 'This run has no type “putt”.'],
  ['concurrent', /^Select an event first/],
  ['past=9999', 'This run has no event 9999.'],
])('reports that “%s” cannot match in this run', (text, message) => {
  const errors = validateQuery(parseQuery(text), trace, null);
  expect(errors).toEqual([typeof message === 'string' ? message : expect.stringMatching(message)]);
  expect(findEvents(text)).toEqual([]);
  expect(validateQuery(parseQuery('node=a type=update past=3'), trace, null)).toEqual([]);
});

function findEvents(text: string, among = trace, how = {}): readonly number[] {
  const question = { find: parseQuery(text), all: false, selected: null, ...how };
  const search = startSearch(among, question);
  search.advance(among.length);
  return search.found;
}

function indices(length: number): number[] {
  return Array.from({ length }, (_none, index) => index);
}

function getSentence(event: TraceEvent): string {
  return describeEvent(trace, event.index);
}
