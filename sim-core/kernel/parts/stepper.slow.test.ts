import { describe, expect, it } from 'vitest';
import type { AnyStateMachine } from 'xstate';
import { canonical, type LooseJson } from '../../base/json.ts';
import { clientMachine } from '../../../scenarios/store/protocol/nodes/client.machine.ts';
import { OPERATIONS } from '../../../scenarios/store/protocol/nodes/messages.ts';
import { increment } from '../../../scenarios/store/protocol/programs/increment.ts';
import {
  writeThenRead,
  type Write,
} from '../../../scenarios/store/protocol/programs/write-then-read.ts';
import { serverMachine } from '../../../scenarios/store/protocol/nodes/server.machine.ts';
import { walk, type Walker } from '../../testing/walk.ts';
import { defineMachine, update, when } from './machine.ts';
import type { PartInput } from './part.ts';
import {
  readState,
  referenceStepper,
  standardStepper,
  type MachineState,
  type Input,
} from './stepper.ts';

const STEPS = 10_000;

const aliases = ['car', 'bike'];
const contents = ['roadster', 'sedan', '10', '11'];
const writes: readonly Write[] = [
  { type: 'put' },
  { type: 'update' },
  { type: 'compare_and_swap', comparand: 'roadster' },
  { type: 'get, then compare_and_swap' },
];
const methods = ['update', 'get_update', 'compare_and_swap'] as const;

describe(`over ${STEPS} random steps the standard stepper matches XState for`, () => {
  it.each<[string, AnyStateMachine, Walker['input']]>([
    ['the server', serverMachine({ car: 'roadster' }), randomRequest],
    ['the client library', clientMachine('server'), libraryInput],
    ...writes.map((write): [string, AnyStateMachine, Walker['input']] => [
      `the program that writes by ${write.type}`,
      writeThenRead({ alias: 'car', content: 'sedan', write, think: 0, pause: 0 }).machine,
      programInput,
    ]),
    ...methods.map((method): [string, AnyStateMachine, Walker['input']] => [
      `the program that counts by ${method}`,
      increment('car', method, 0).machine,
      programInput,
    ]),
  ])('%s', (_, machine, nextInput) => {
    const walker = { name: machine.id, machine, start: () => input, input: nextInput };
    const { changes, divergence } = walk(walker, STEPS, 2012);
    expect(divergence).toBeNull();
    expect(changes).toBeGreaterThan(STEPS / 20);
  });
});

describe('a step', () => {
  it('does not mutate the state it is given', () => {
    const stepper = standardStepper();
    const machine = serverMachine({});
    const { state } = stepper.start(machine, input);
    const before = stateText(state);
    stepper.step(machine, state, { type: 'put', alias: 'car', content: 'roadster', from: 'A' });
    expect(stateText(state)).toBe(before);
  });

  it('produces a snapshot with the same fields as XState’s', () => {
    const stepper = standardStepper();
    const machine = serverMachine({});
    const { state } = stepper.start(machine, input);
    const put = { type: 'put', alias: 'car', content: 'roadster', from: 'A' };
    const { state: next } = stepper.step(machine, state, put);
    expect(next).not.toBe(state);
    expect(Object.keys(next)).toEqual(Object.keys(state));
  });

  it('returns the same state object if the input changes nothing', () => {
    const stepper = standardStepper();
    const machine = clientMachine('server');
    const { state } = stepper.start(machine, input);
    expect(stepper.step(machine, state, { type: 'reply', request: 'A#9' }).state).toBe(state);
  });

  it('throws if the state machine was never started', () => {
    const stepper = standardStepper();
    const { state } = referenceStepper().start(serverMachine({}), input);
    expect(() => stepper.step(serverMachine({}), state, { type: 'get' })).toThrow(
      'must start before',
    );
  });

  it('prefers named transitions to a state’s wildcard', () => {
    const machineSetup = defineMachine<{ said: string }, { type: string }>()();
    const append = (word: string) =>
      update(({ said }: { said: string }) => ({ said: said + word }));
    const isFirst = when(({ said }: { said: string }) => said === '');
    const machine = machineSetup.createMachine({
      context: { said: '' },
      initial: 'here',
      states: {
        here: {
          on: { a: { guard: isFirst, actions: append('a') }, '*': { actions: append('*') } },
        },
      },
      on: { b: { actions: append('b') } },
    });
    for (const stepper of [standardStepper(), referenceStepper()]) {
      let { state } = stepper.start(machine, input);
      for (const type of ['a', 'a', 'b', 'c']) ({ state } = stepper.step(machine, state, { type }));
      expect(state.context).toEqual({ said: 'a***' });
    }
  });

  it('propagates an error thrown by a rule', () => {
    const rule = update((): { left: number } => {
      throw new Error('a rule that throws');
    });
    const machineSetup = defineMachine<{ left: number }, { type: 'go' }>()();
    const machine = machineSetup.createMachine({
      context: { left: 1 },
      on: { go: { actions: rule } },
    });
    const stepper = standardStepper();
    const { state } = stepper.start(machine, input);
    expect(() => stepper.step(machine, state, { type: 'go' })).toThrow('a rule that throws');
  });
});

function stateText(state: MachineState): string {
  return canonical(readState(state) as unknown as LooseJson);
}

const self = { node: 'A', part: 'store' };
const peers = ['A', 'B', 'server'];
const input: PartInput = { self, peers, restored: null, key: '', opened: {} };

function randomRequest(draw: (count: number) => number): Input {
  const one = <T>(list: readonly T[]): T => list[draw(list.length)]!;
  const fields = { alias: one(aliases), content: one(contents), comparand: one(contents) };
  return { type: one(OPERATIONS), ...fields, from: 'A', request: `A#${draw(5)}` };
}

function libraryInput(draw: (count: number) => number): Input {
  const request = { type: OPERATIONS[draw(8)]!, alias: 'car', content: 'sedan', comparand: 'x' };
  const reply = { error: draw(2) === 0 ? null : 'alias_not_found', content: null };
  const inputs: readonly Input[] = [
    { type: 'invoke', from: 'program', request: request as unknown as string },
    { type: 'reply', from: 'server', request: `A#${draw(4)}`, ...reply },
    { type: 'xstate.after.timeout.store.waiting' },
    { type: 'nonsense' },
  ];
  return inputs[draw(inputs.length)]!;
}

function programInput(draw: (count: number) => number): Input {
  const outcome = ['ok', 'fail', 'info'][draw(3)]!;
  const error = outcome === 'ok' ? null : ['unmatched_content', 'alias_not_found'][draw(2)]!;
  const result = { operation: OPERATIONS[draw(8)]!, outcome, error, content: contents[draw(4)]! };
  const inputs: readonly Input[] = [
    { type: 'xstate.after.think.program.thinking' },
    { type: 'xstate.after.pause.program.pausing' },
    { type: 'result', from: 'store', ...result },
    { type: 'result', from: 'store', ...result },
  ];
  return inputs[draw(inputs.length)]!;
}
