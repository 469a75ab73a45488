/**
 * Tests of the claims on handwritten event sequences with no query, one query and several queries.
 */
import { describe, expect, it } from 'vitest';
import { crashes, executes, reports } from '../../../../sim-core/testing/events/request-events.ts';
import { event, judgeEvents } from '../../../../sim-core/testing/events/event-builder.ts';
import { errorForAResult, paidTwice, waitsForEver } from './claims.ts';
import { acceptedAndNeverRun, failedThoughThere, twoOwners } from './state-claims.ts';

const gets = (part, request = part) =>
  event('begin', { node: 'A', part, type: 'get', request, data: { key: 'Q' } });
const ends = (part, why, error = '') =>
  event('end', { node: 'A', part, type: 'get', request: part, why, data: { error } });
const makes = (by) =>
  reports('FlowDB', { fact: 'holds', resource: 'table Q', mode: 'exclusive', by });
const verdictText = (claim, ...events) => judgeEvents(claim, events).sentence;

describe('a user', () => {
  it('waits forever if no reply arrives, but not if its process crashed', () => {
    const open = ends('colleague', 'info', 'still open at the end of the run');
    expect(judgeEvents(waitsForEver(), [gets('colleague'), open])).toMatchObject({
      outcome: 'violated',
      witness: [0],
      premises: 1,
      sentence: 'The colleague’s request has been open since 0 ms.',
    });
    const crashed = [gets('colleague'), crashes('A'), ends('colleague', 'info', 'crashed')];
    expect(judgeEvents(waitsForEver(), crashed)).toMatchObject({ outcome: 'holds', premises: 0 });
    expect(verdictText(waitsForEver(), gets('C'), ends('C', 'ok'))).toBe(
      '1 request completed, and none is still open.',
    );
  });

  it('has its error quoted in the verdict', () => {
    const failed = ends('program', 'fail', 'ConnectionError: Connection closed by server.');
    expect(verdictText(errorForAResult(), gets('program'), failed)).toBe(
      'A got the error “ConnectionError: Connection closed by server”.',
    );
  });
});

describe('a query', () => {
  it('is counted in the verdict', () => {
    expect(verdictText(paidTwice())).toBe('The situation did not arise in this run.');
    expect(verdictText(paidTwice(), executes('FlowDB', 'Q'))).toBe('1 query, computed once.');
    const two = [executes('FlowDB', 'Q'), executes('FlowDB', 'P')];
    expect(verdictText(paidTwice(), ...two)).toBe('2 queries, each computed once.');
    expect(verdictText(paidTwice(), ...two, executes('FlowDB', 'Q'))).toBe('Q was computed again.');
    expect(judgeEvents(acceptedAndNeverRun(), two)).toMatchObject({
      outcome: 'holds',
      premises: 0,
    });
    expect(judgeEvents(failedThoughThere(), two)).toMatchObject({ outcome: 'holds', premises: 0 });
  });

  it('has two owners if a second process starts it before the first finishes', () => {
    expect(judgeEvents(twoOwners(), [makes('A: Q'), makes('B: Q')])).toMatchObject({
      outcome: 'violated',
      witness: [0, 1],
      sentence: 'A is creating table Q, and B starts creating it too.',
    });
  });
});
