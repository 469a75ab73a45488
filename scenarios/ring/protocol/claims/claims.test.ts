/** Ring claims on hand-written traces, with and without stopped members. */
import { describe, expect, it } from 'vitest';
import { crashes, executes, reports } from '../../../../sim-core/testing/events/request-events.ts';
import { event, judgeEvents } from '../../../../sim-core/testing/events/event-builder.ts';
import { stoppedBeforePhase2, twoMemberListsAtWork } from './claims.ts';
import { livingMemberDropped } from './fault-claims.ts';
import { RING_STOPPED } from '../nodes/messages.ts';
import { memberStoppedForever, ringStoppedForever, theRingResumes } from './progress-claims.ts';

const believes = (node, value) => reports(node, { fact: 'believes', about: 'the ring', value });
const stops = (node) => believes(node, RING_STOPPED);
const resumes = (node) => believes(node, 'is at work');
const works = (by, list) => reports(by, { fact: 'holds', resource: list, mode: 'shared' });
const rests = (by, list) => reports(by, { fact: 'releases', resource: list, mode: 'shared' });
const startsJob = (node) => event('take', { node, type: 'work' });
const pauses = (node) => [event('pause', { node }), event('resume', { node })];

describe('a ring', () => {
  it('has stopped forever if all its live members stay stopped', () => {
    const events = [stops('A'), stops('B'), crashes('B')];
    expect(judgeEvents(ringStoppedForever(), events)).toMatchObject({
      outcome: 'violated',
      premises: 2,
      sentence: 'A is stopped at the end, and no other member is working.',
    });
    expect(judgeEvents(ringStoppedForever(), [...events, resumes('A')])).toMatchObject({
      outcome: 'holds',
      premises: 2,
    });
  });

  it('does not exercise the claims if no member stops', () => {
    for (const claim of [ringStoppedForever(), memberStoppedForever()]) {
      expect(judgeEvents(claim, [resumes('A')])).toMatchObject({
        outcome: 'holds',
        premises: 0,
        sentence: 'No member stopped for a resize.',
      });
    }
  });

  it('that does not run its jobs has the last event as the witness', () => {
    expect(judgeEvents(theRingResumes(2), [resumes('A'), resumes('B')])).toMatchObject({
      outcome: 'violated',
      witness: [1],
      sentence: 'Jobs 1 and 2 were never finished.',
    });
  });
});

describe('its members', () => {
  it('must all use the same list', () => {
    const claim = twoMemberListsAtWork();
    const both = [works('A', 'A B'), works('B', 'A B')];
    expect(judgeEvents(claim, both.slice(0, 1)).sentence).toBe(
      'Members started work once, and no two lists were in use together.',
    );
    expect(judgeEvents(claim, both).sentence).toBe(
      'Members started work twice, and no two lists were in use together.',
    );
    expect(judgeEvents(claim, [...both, works('C', 'A B C')]).sentence).toBe(
      'C uses the list A B C, but A uses A B.',
    );
  });

  it('may be dropped only if they have crashed', () => {
    const dropsA = reports('Master', { fact: 'noticed', about: 'silence', value: 'A' });
    expect(judgeEvents(livingMemberDropped(), [crashes('A'), dropsA]).outcome).toBe('holds');
    expect(judgeEvents(livingMemberDropped(), [dropsA]).sentence).toBe(
      'The Master dropped A at 0 ms, but it was alive.',
    );
  });
});

describe('a member that was paused', () => {
  const judge = (...events) => judgeEvents(twoMemberListsAtWork(), events);
  const late = 'A worked with the list A B after another member had started with a different list.';

  it('may take up its old list if it runs no job', () => {
    const backlog = [...pauses('A'), works('A', 'A B'), rests('A', 'A B')];
    expect(judge(works('B', 'B'), ...backlog)).toMatchObject({ outcome: 'holds', premises: 2 });
  });

  it('works from the start of its next job', () => {
    const events = [works('B', 'B'), ...pauses('A'), works('A', 'A B'), startsJob('A')];
    expect(judge(...events, crashes('A'))).toMatchObject({
      sentence: 'A uses the list A B, but B uses B.',
      witness: [0, 4],
    });
  });

  it('works at once if it resumes in a job', () => {
    const events = [works('A', 'A B'), startsJob('A'), ...pauses('A'), works('B', 'B')];
    expect(judge(...events, crashes('A')).sentence).toBe('B uses the list B, but A uses A B.');
  });

  it('does not work if it resumes after a job', () => {
    const job = [works('A', 'A B'), startsJob('A'), executes('A', 'job 1')];
    expect(judge(...job, ...pauses('A'), works('B', 'B')).outcome).toBe('holds');
  });

  it('conflicts with a member that starts during the pause', () => {
    const events = [works('A', 'A B'), ...pauses('A'), works('B', 'B'), rests('B', 'B')];
    expect(judge(...events).outcome).toBe('holds');
    expect(judge(...events, executes('A', 'job 1')).sentence).toBe(late);
  });

  it('conflicts with another paused member only if both run a job', () => {
    const both = [...pauses('A'), ...pauses('B'), works('B', 'B'), works('A', 'A B')];
    expect(judge(...both, executes('B', 'job 2')).outcome).toBe('holds');
    expect(judge(...both, executes('B', 'job 2'), executes('A', 'job 1')).sentence).toBe(late);
  });

  it('works as any other member after its first job, or after a crash', () => {
    for (const ends of [executes('A', 'job 1'), crashes('A')]) {
      const { sentence } = judge(...pauses('A'), ends, works('A', 'A B'), works('B', 'B'));
      expect(sentence).toBe('B uses the list B, but A uses A B.');
    }
  });

  it('has stopped in time for phase 2, unless it runs a job', () => {
    const events = [works('A', 'A B'), ...pauses('A'), believes('Master', 'has stopped')];
    expect(judgeEvents(stoppedBeforePhase2(), events).outcome).toBe('holds');
    expect(judgeEvents(stoppedBeforePhase2(), [...events, executes('A', 'job 1')]).sentence).toBe(
      'A worked with the list A B after the Master had started phase 2.',
    );
  });
});
