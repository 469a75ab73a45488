/** Each claim, holding and violated, on hand-written runs. An event's time is its index, in µs. */
import { describe, expect, it } from 'vitest';
import { begins, ends, reports } from '../../../../../sim-core/testing/events/request-events.ts';
import {
  judgeEvents,
  type EventBuilder,
} from '../../../../../sim-core/testing/events/event-builder.ts';
import {
  heartbeatHeardLate,
  longestSilence,
  longestShortWait,
  shortRequestsWait,
} from './busy-claims.ts';
import { BOTH_ANSWERED } from './claim-words.ts';
import { allAnswered, bothCall, deadlock } from './claims.ts';

const idle = reports('S', { fact: 'leads', term: 0 });

function heartbeat(seq: number): EventBuilder {
  const key = 'heartbeat.pulse';
  return reports('S', {
    fact: 'observed',
    watcher: 'S/jobs',
    key,
    version: seq,
    value: seq,
    response: seq,
  });
}

function waits(by: string, request: string, of: string): EventBuilder {
  return reports(by.split('/')[0] ?? '', { fact: 'awaits', request, of, by });
}

describe('clients of services', () => {
  const both = allAnswered(BOTH_ANSWERED, { A: 1, B: 1 });
  const completed = [begins('A', 'A#1'), begins('B', 'B#1'), ends('A', 'A#1'), ends('B', 'B#1')];

  it('all get responses, or the waiting client is reported', () => {
    expect(judgeEvents(both, completed)).toMatchObject({ outcome: 'holds', witness: [2, 3] });
    const sentence = 'B did not complete every planned call successfully.';
    expect(judgeEvents(both, completed.slice(0, 3))).toMatchObject({
      outcome: 'violated',
      sentence,
    });
    const unknown = [...completed.slice(0, 3), ends('B', 'B#1', 'info')];
    expect(judgeEvents(both, unknown).outcome).toBe('violated');
  });

  it('must both make a call', () => {
    expect(judgeEvents(bothCall(['A', 'B']), completed)).toMatchObject({
      outcome: 'holds',
      witness: [0, 1],
    });
    expect(judgeEvents(bothCall(['A', 'C']), completed).outcome).toBe('violated');
  });
});

describe('two services that wait for each other', () => {
  const first = waits('rank1/jobs', 'rank1/jobs#1', 'rank2/nodes');
  const second = waits('rank2/nodes', 'rank2/nodes#1', 'rank1/jobs');

  it('deadlock unless one of them has already responded', () => {
    expect(judgeEvents(deadlock(), [first, second])).toMatchObject({
      outcome: 'violated',
      witness: [0, 1],
    });
    const answered = reports('rank2', { fact: 'executed', request: 'rank1/jobs#1' });
    expect(judgeEvents(deadlock(), [first, answered, second]).outcome).toBe('holds');
  });
});

describe('a busy reactor', () => {
  const slow = [begins('B', 'B#1', 'count'), idle, idle, idle, ends('B', 'B#1')];

  it('delays short requests', () => {
    expect(judgeEvents(shortRequestsWait('count', 3), slow)).toMatchObject({
      outcome: 'violated',
      witness: [0, 4],
    });
    expect(judgeEvents(shortRequestsWait('count', 4), slow).outcome).toBe('holds');
    expect(judgeEvents(shortRequestsWait('report', 1), slow)).toMatchObject({ premises: 0 });
  });

  it('handles heartbeats late', () => {
    const beats = [idle, heartbeat(1), idle, heartbeat(2), idle, idle, idle, heartbeat(3)];
    expect(judgeEvents(heartbeatHeardLate('heartbeat.pulse', 2), beats)).toMatchObject({
      outcome: 'violated',
      witness: [3, 7],
    });
    expect(judgeEvents(heartbeatHeardLate('heartbeat.pulse', 3), beats).outcome).toBe('holds');
  });

  it('is measured by the longest wait and the longest heartbeat gap', () => {
    const events = [...slow, begins('B', 'B#2', 'count'), ends('B', 'B#2'), heartbeat(1)];
    const gauges = [longestShortWait('count'), longestSilence('heartbeat.pulse')].map((measure) =>
      measure.gauge(),
    );
    events.forEach((createEvent, index) => {
      for (const gauge of gauges) gauge.see(createEvent(index));
    });
    expect(gauges.map((gauge) => gauge.value({ at: 7, isAtRest: false }))).toEqual([4, 7]);
  });
});
