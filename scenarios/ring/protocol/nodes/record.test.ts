/** Record tests: accepted and rejected commands. */
import { describe, expect, it } from 'vitest';
import type { Json } from '../../../../sim-core/base/json.ts';
import { TWELVE_HOURS } from './clock.ts';
import { findUnfinishedJobs, ringRecord, type RecordCommand, type RingRecord } from './record.ts';

const OLD = ['A', 'B', 'C'];
const NEW = ['B', 'C', 'D'];
const clock = { ...TWELVE_HOURS, jobs: 24 };

const begin = { op: 'begin', master: 'Master', members: NEW, wanted: NEW, taking: NEW } as const;

describe('a decision', () => {
  it('is accepted from the acting Master, in phase order', () => {
    const record = createRecord(begin, { op: 'cut', master: 'Master', epoch: 1, sync_to: 9 });
    expect(record.state()).toMatchObject({ epoch: 1, phase: 2, sync_to: 9, of: OLD });
    expect(record.received({ op: 'release', master: 'Master', epoch: 1 })).toMatchObject({
      accepted: true,
    });
    expect(record.state()).toMatchObject({ phase: 3, members: NEW, of: NEW, since: 1 });
    expect(record.received({ op: 'release', master: 'Master', epoch: 1 })).toMatchObject({
      accepted: false,
    });
  });

  it('is rejected from a replaced Master and for a finished round', () => {
    const record = createRecord(begin);
    expect(record.received({ op: 'take over', master: 'Deputy', beat: 1 })).toMatchObject({
      accepted: true,
    });
    expect(record.received(begin)).toMatchObject({ accepted: false });
    expect(record.received({ op: 'check', master: 'Master' })).toMatchObject({ accepted: false });
    expect(record.received({ ...begin, master: 'Deputy' })).toMatchObject({ record: { epoch: 2 } });
    const late = { op: 'cut', master: 'Master', epoch: 1, sync_to: 9 } as const;
    expect(record.received(late)).toMatchObject({ accepted: false });
    expect(record.received({ ...late, master: 'Deputy' })).toMatchObject({ accepted: false });
  });

  it('is rejected from a replaced Master even before the next round begins', () => {
    const record = createRecord(begin, { op: 'take over', master: 'Deputy', beat: 1 });
    const cut = { op: 'cut', master: 'Master', epoch: 1, sync_to: 9 } as const;
    expect(record.received(cut)).toMatchObject({ accepted: false });
  });

  it('to take over is rejected while the Master keeps checking its leadership', () => {
    const record = createRecord(
      { op: 'check', master: 'Master' },
      { op: 'check', master: 'Master' },
    );
    const takeOver = (beat: number) => ({ op: 'take over', master: 'Deputy', beat }) as const;
    expect(record.received(takeOver(2))).toMatchObject({ accepted: false, record: { beat: 3 } });
    expect(record.received(takeOver(3))).toMatchObject({ accepted: true, record: { term: 2 } });
  });
});

describe('the unfinished work of a dropped member', () => {
  const results = [
    ...[2, 7, 9].map((job) => done('A', job)),
    ...[3, 5, 8].map((job) => done('B', job)),
    ...[1, 4, 6].map((job) => done('C', job)),
  ];
  const catchUp = [done('B', 10), done('C', 11), done('C', 13)];
  const release = { op: 'release', master: 'Master', epoch: 1 } as const;
  const cut = { op: 'cut', master: 'Master', epoch: 1, sync_to: 13 } as const;

  it('is reassigned up to the cut, except for jobs with a recorded result', () => {
    expect(createRecord(...results, begin, cut, ...catchUp).state()).toMatchObject({
      sync_to: 13,
      again: [12],
    });
  });

  it('is cut after its last result, which counts as a reply', () => {
    const low = createRecord(...results, begin, { ...cut, sync_to: 5 });
    expect(low.state()).toMatchObject({ sync_to: 9, again: [] });
  });

  it('is computed again in the next round if this round is aborted', () => {
    const beginWithOldList = { ...begin, members: OLD, taking: OLD };
    const record = createRecord(...results, begin, cut, ...catchUp, beginWithOldList);
    expect(record.state()).toMatchObject({ epoch: 2 });
    record.received({ op: 'cut', master: 'Master', epoch: 2, sync_to: 13 });
    record.received(done('A', 12));
    expect(record.state()).toMatchObject({ again: [] });
  });

  it('includes a rejected job, although a later result of that member was recorded', () => {
    const record = createRecord(...results, ...catchUp, begin, done('A', 12), {
      ...begin,
      taking: OLD,
    });
    record.received(done('A', 14));
    record.received({ ...cut, epoch: 2 });
    expect(record.state()).toMatchObject({ sync_to: 14, again: [12] });
  });

  it('excludes a result that arrives after the cut, even beyond the cut', () => {
    const late = [done('A', 12), done('A', 14)];
    const record = createRecord(
      ...results,
      { ...begin, taking: OLD },
      cut,
      ...catchUp,
      ...late,
      release,
    );
    expect(record.state()).toMatchObject({ again: [] });
    expect(record.received(done('B', 14, 1))).toEqual({ outcome: 'known' });
  });

  it('gets one result, because results under the old list are rejected', () => {
    const record = createRecord(...results, begin, cut, ...catchUp, release);
    expect(record.received(done('A', 12))).toEqual({ outcome: 'refused' });
    expect(record.received(done('B', 12, 1))).toEqual({ outcome: 'recorded' });
    expect(record.received(done('B', 12, 1))).toEqual({ outcome: 'known' });
    expect(record.received(done('B', 14))).toEqual({ outcome: 'refused' });
    expect(record.state()).toMatchObject({ again: [] });
  });
});

it('a submitted job gets a number and then a result', () => {
  const record = createRecord();
  expect(record.received({ op: 'submit' })).toEqual({ job: 25 });
  expect(record.received({ op: 'result', job: 25 })).toEqual({ status: 'waiting' });
  record.received(done('C', 25));
  expect(record.received({ op: 'result', job: 25 })).toEqual({ status: 'done', by: 'C' });
});

function done(member: string, job: number, since = 0): RecordCommand {
  return { op: 'done', member, since, job };
}

function createRecord(...commands: readonly RecordCommand[]) {
  const machine = ringRecord({ clock, members: OLD, master: 'Master' });
  let state = machine.initial;
  const applyCommand = (command: RecordCommand): Json => {
    const [next, response] = machine.apply(state, command);
    state = next;
    return response;
  };
  commands.forEach(applyCommand);
  const read = (record: RingRecord) => ({ ...record, again: findUnfinishedJobs(record) });
  return { received: applyCommand, state: () => read(state as RingRecord) };
}
