/** Tests of the job claims on hand-written traces, in which Q gives jobs to W1 and W2. */
import { describe, expect, it } from 'vitest';
import { event, judgeEvents } from '../../../../sim-core/testing/events/event-builder.ts';
import { jobGivenToABusyWorker, jobGivenToADeadWorker, workersWaitForever } from './claims.ts';

const POOL = { queue: 'Q', workers: ['W1', 'W2'] };

const gives = (worker, request, connection = '') =>
  event('send', { node: 'Q', peer: worker, request, data: { connection } });
const reopens = event('send', {
  node: 'W1',
  peer: 'Q',
  type: 'zmtp.ready',
  data: { connection: 'new' },
});
const executes = (worker, request) =>
  event('fact', { node: worker, type: 'executed', data: { request } });
const drops = (part, request) =>
  event('fact', { node: 'Q', part, type: 'dropped', request, data: { to: 'W1', why: 'no peer' } });

const outcome = (claim, ...events) => judgeEvents(claim, events).outcome;

describe('a job given to a busy worker', () => {
  const claim = jobGivenToABusyWorker(POOL);

  it('is detected if a second job is sent before the first is executed', () => {
    const events = [gives('W1', 'A#1'), gives('W2', 'B#1'), gives('W1', 'C#1')];
    const { outcome: judgement, witness, sentence } = judgeEvents(claim, events);
    expect(judgement).toBe('violated');
    expect(witness).toEqual([0, 2]);
    expect(sentence).toBe('W1 was given C#1 while it still had A#1.');
  });

  it('is not detected once the first job is executed or the worker has crashed', () => {
    expect(outcome(claim, gives('W1', 'A#1'), executes('W1', 'A#1'), gives('W1', 'B#1'))).toBe(
      'holds',
    );
    const crashed = event('crash', { node: 'W1' });
    expect(outcome(claim, gives('W1', 'A#1'), crashed, gives('W1', 'B#1'))).toBe('holds');
  });

  it('is not detected if the first job went to a socket that the worker replaced', () => {
    expect(outcome(claim, gives('W1', 'A#1'), reopens, gives('W1', 'B#1', 'new'))).toBe('holds');
  });

  it('is not confused with a heartbeat or a reply', () => {
    const events = [gives('W1', 'A#1'), gives('W1', ''), gives('A', 'A#1')];
    expect(outcome(claim, ...events)).toBe('holds');
  });
});

describe('a job given to a dead worker', () => {
  const claim = jobGivenToADeadWorker(POOL);

  it('is detected for a dropped job, but not for a dropped reply', () => {
    expect(outcome(claim, drops('backend', 'A#1'))).toBe('violated');
    expect(outcome(claim, drops('backend', ''))).toBe('holds');
    expect(outcome(claim, drops('frontend', 'A#1'))).toBe('holds');
  });

  it('is the first of two copies if only one was executed', () => {
    const events = [gives('W1', 'A#1'), reopens, gives('W1', 'A#1', 'new'), executes('W1', 'A#1')];
    expect(judgeEvents(claim, events)).toMatchObject({ outcome: 'violated', witness: [0] });
  });

  it('is remembered after the worker crashes, and not confused with an unfinished job', () => {
    const crashed = event('crash', { node: 'W1' });
    expect(outcome(claim, gives('W1', 'A#1'), reopens, crashed)).toBe('violated');
    expect(outcome(claim, gives('W1', 'A#1'))).toBe('holds');
  });

  it('is not detected if the job was lost with its connection', () => {
    const lost = (index) => ({ ...event('lose', { node: 'W1', peer: 'Q' })(index), cause: 0 });
    expect(outcome(claim, gives('W1', 'A#1'), lost, reopens)).toBe('holds');
  });
});

describe('workers that wait forever', () => {
  const claim = workersWaitForever(POOL);
  const restarts = event('restart', { node: 'Q' });
  const request = event('deliver', { node: 'Q', peer: 'A', request: 'A#1' });
  const reply = event('deliver', { node: 'Q', peer: 'W1', request: 'A#1' });

  it('are detected if the restarted queue gets a request and assigns no job', () => {
    expect(outcome(claim, gives('W1', 'A#1'), restarts, request)).toBe('violated');
    expect(outcome(claim, restarts, request, gives('W1', 'A#1'))).toBe('holds');
  });

  it('do not include crashed workers', () => {
    const crashes = POOL.workers.map((node) => event('crash', { node }));
    expect(judgeEvents(claim, [restarts, request, ...crashes])).toMatchObject({
      outcome: 'holds',
      premises: 0,
    });
    expect(outcome(claim, restarts, request, ...crashes.slice(1))).toBe('violated');
  });

  it('are not detected if the queue gets no request after a restart', () => {
    expect(judgeEvents(claim, [restarts, reply])).toMatchObject({ outcome: 'holds', premises: 0 });
    expect(outcome(claim, request)).toBe('holds');
  });
});
