import { expect, it } from 'vitest';
import { at } from '../../base/time.ts';
import { event, measureEvents, type EventBuilder } from '../../testing/events/event-builder.ts';
import { pingPong } from '../../testing/ping-pong.ts';
import { runTiny } from '../../testing/tiny.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { createGauges, timeUntil, eventCount, longestWait, formatMeasurement } from './measure.ts';

const isSend = ({ kind }: TraceEvent) => kind === 'send';
const isArrival = ({ kind }: TraceEvent) => kind === 'deliver';
const sent = eventCount({ name: 'sent', title: 'Messages', unit: 'message' }, isSend);
const flown = timeUntil({ name: 'flown', title: 'In flight' }, isSend, () => isArrival);

function measure(events: readonly TraceEvent[], end = { at: 0, isAtRest: true }) {
  const gauges = createGauges([sent, flown]);
  for (const event of events) gauges.see(event);
  return gauges.measured(end);
}

it('counts events and measures the time until a goal is first reached', () => {
  const { events } = runTiny(pingPong(3));
  const sends = events.filter(isSend);
  const arrival = events.find(isArrival);
  expect(sends.length).toBeGreaterThan(5);
  expect(measure(events).map(({ value }) => value)).toEqual([
    sends.length,
    Number(arrival?.at) - Number(sends[0]?.at),
  ]);
});

it('measures the longest wait among the matching operations', () => {
  const wait = longestWait({ name: 'wait', title: 'Wait' }, ({ type }) => type === 'put');
  const calls: readonly [EventBuilder, number][] = [
    [event('begin', { type: 'put', node: 'A' }), 10],
    [event('begin', { type: 'put', node: 'B' }), 20],
    [event('begin', { type: 'get', node: 'C' }), 20],
    [event('end', { type: 'put', node: 'A' }), 40],
    [event('end', { type: 'put', node: 'B' }), 45],
    [event('end', { type: 'get', node: 'C' }), 90],
  ];
  const story = calls.map(([build, time]): EventBuilder => (index) => ({
    ...build(index),
    at: at(time),
  }));
  expect(measureEvents(wait, story)).toBe(30);
  expect(measureEvents(wait, story.slice(0, 4))).toBeNull();
});

it('reports when there is nothing to measure', () => {
  const texts = measure([]).map(formatMeasurement);
  expect(texts).toEqual(['0 messages', 'nothing to measure']);
  expect(formatMeasurement({ value: 12_400, unit: 'µs' })).toBe('12.4 ms');
});

it('gives an unfinished duration as a lower bound, unless the run is at rest', () => {
  const show = (isAtRest: boolean) =>
    measure([event('send', {})(0)], { at: 5000, isAtRest }).map(formatMeasurement)[1];
  expect([show(false), show(true)]).toEqual(['at least 5 ms', 'forever']);
});
