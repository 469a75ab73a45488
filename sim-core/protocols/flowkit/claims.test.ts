/**
 * Tests of the claims on handwritten event sequences with no query, one query and several queries.
 */
import { describe, expect, it } from 'vitest';
import { crashes, executes, states } from '../../testing/posted.ts';
import { event, judged } from '../../testing/told.ts';
import { errorForAResult, paidTwice, waitsForEver } from './claims.ts';
import { acceptedAndNeverRun, failedThoughThere, twoOwners } from './state-claims.ts';

const gets = (part, request = part) =>
  event('begin', { node: 'A', part, type: 'get', request, data: { key: 'Q' } });
const ends = (part, why, error = '') =>
  event('end', { node: 'A', part, type: 'get', request: part, why, data: { error } });
const makes = (by) =>
  states('FlowDB', { fact: 'holds', resource: 'table Q', mode: 'exclusive', by });
const said = (claim, ...told) => judged(claim, told).sentence;

describe('a user', () => {
  it('waits forever if no reply arrives, but not if its process crashed', () => {
    const open = ends('colleague', 'info', 'still open at the end of the run');
    expect(judged(waitsForEver(), [gets('colleague'), open])).toMatchObject({
      outcome: 'violated',
      witness: [0],
      premises: 1,
      sentence: 'The colleague has waited for a reply since 0 ms.',
    });
    const died = [gets('colleague'), crashes('A'), ends('colleague', 'info', 'crashed')];
    expect(judged(waitsForEver(), died)).toMatchObject({ outcome: 'holds', premises: 0 });
    expect(said(waitsForEver(), gets('C'), ends('C', 'ok'))).toBe('1 request, completed.');
  });

  it('who gets an error has it quoted in the verdict', () => {
    const failed = ends('program', 'fail', 'ConnectionError: Connection closed by server.');
    expect(said(errorForAResult(), gets('program'), failed)).toBe(
      'A got the error “ConnectionError: Connection closed by server”.',
    );
  });
});

describe('a query', () => {
  it('is counted in the verdict', () => {
    expect(said(paidTwice())).toBe('The situation did not arise in this run.');
    expect(said(paidTwice(), executes('FlowDB', 'Q'))).toBe('1 query, computed once.');
    const two = [executes('FlowDB', 'Q'), executes('FlowDB', 'P')];
    expect(said(paidTwice(), ...two)).toBe('2 queries, each computed once.');
    expect(said(paidTwice(), ...two, executes('FlowDB', 'Q'))).toBe('Q was computed again.');
    expect(judged(acceptedAndNeverRun(), two)).toMatchObject({ outcome: 'holds', premises: 0 });
    expect(judged(failedThoughThere(), two)).toMatchObject({ outcome: 'holds', premises: 0 });
  });

  it('has two owners if a second process starts it before the first finishes', () => {
    expect(judged(twoOwners(), [makes('A: Q'), makes('B: Q')])).toMatchObject({
      outcome: 'violated',
      witness: [0, 1],
      sentence: 'A is creating table Q, and B starts creating it too.',
    });
  });
});
