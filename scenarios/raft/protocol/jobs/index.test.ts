/** Job assignment and fencing in the job state machine. */
import { describe, expect, it } from 'vitest';
import type { Json } from '../../../../sim-core/base/json.ts';
import { jobs, type JobCommand, type JobOptions } from './index.ts';

const add = { op: 'add', job: 'J1' } as const;
const claims = (worker: string) => ({ op: 'claim', worker }) as const;
const suspect = (worker: string) => ({ op: 'suspect', worker }) as const;
const progress = (assignment: number, step: number) =>
  ({ op: 'progress', job: 'J1', assignment, step }) as const;
const finish = (assignment: number, result: string) =>
  ({ op: 'finish', job: 'J1', assignment, result }) as const;

/** W1 has done four steps when it is suspected, and W2 gets the job. */
const reassigned = [add, claims('W1'), progress(1, 4), suspect('W1'), claims('W2')];

describe('a job', () => {
  it('is assigned to one worker, and reassigned when that worker is suspected', () => {
    expect(getResponses([add, claims('W1'), claims('W2')]).at(-1)).toEqual({ job: null });
    expect(getResponses(reassigned).slice(-2)).toEqual([
      { reopened: ['J1'] },
      { job: 'J1', assignment: 2, step: 4 },
    ]);
  });

  it('is returned to a worker that restarts and claims again', () => {
    const again = getResponses([add, claims('W1'), progress(1, 4), claims('W1')]).at(-1);
    expect(again).toEqual({ job: 'J1', assignment: 2, step: 4 });
  });

  it('is submitted once and stays finished', () => {
    const after = [add, claims('W1'), finish(1, 'a'), add, suspect('W1'), claims('W2')];
    expect(getResponses(after).slice(-3)).toEqual([
      { accepted: false },
      { reopened: [] },
      { job: null },
    ]);
  });
});

describe('a worker that has lost its job', () => {
  it('has its progress and its result rejected', () => {
    const late = [...reassigned, progress(1, 5), finish(1, 'a'), finish(2, 'b'), finish(2, 'c')];
    expect(getResponses(late).slice(-4)).toEqual([
      { accepted: false },
      { accepted: false },
      { accepted: true },
      { accepted: false },
    ]);
    expect(stateAfter(late)).toMatchObject({ J1: { step: 4, result: 'b' } });
  });

  it('is accepted if fencing is off', () => {
    const late = [...reassigned, finish(2, 'b'), finish(1, 'a')];
    expect(getResponses(late, { fences: false }).slice(-2)).toEqual([
      { accepted: true },
      { accepted: true },
    ]);
    expect(stateAfter(late, { fences: false })).toMatchObject({ J1: { result: 'a' } });
  });
});

function execute(commands: readonly JobCommand[], options: JobOptions) {
  const machine = jobs(options);
  let state = machine.initial;
  const given = commands.map((command): Json => {
    const [next, response] = machine.apply(state, command);
    state = next;
    return response;
  });
  return { state, given };
}

function getResponses(commands: readonly JobCommand[], options: JobOptions = {}) {
  return execute(commands, options).given;
}

function stateAfter(commands: readonly JobCommand[], options: JobOptions = {}) {
  return execute(commands, options).state;
}
