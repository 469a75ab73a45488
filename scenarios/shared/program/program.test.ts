import { describe, expect, it } from 'vitest';
import type { PartCall } from '../../../sim-core/kernel/parts/effects.ts';
import {
  isAwaitedInput,
  isBlocking,
  readState,
  standardStepper,
  type MachineState,
} from '../../../sim-core/kernel/parts/stepper.ts';
import { asks, programPart, waits, type Program } from './index.ts';

interface Result {
  readonly type: 'result';
  readonly found: number;
}

type Memory = { readonly most: number };

const ask = ({ most }: Memory): PartCall => ({ part: 'oracle', type: 'ask', payload: { most } });
const isMore = ({ most }: Memory, { found }: Result) => found > most;

const greedy: Program<Memory, Result | { readonly type: 'stop' }> = {
  memory: { most: 0 },
  begins: 'thinking',
  timers: { think: { low: 0, high: 5 } },
  states: {
    thinking: waits('think', 'asking'),
    asking: asks(
      ask,
      {
        if: isMore,
        states: ({ most }, { found }) => ({ fact: 'noticed', about: `${most}`, value: found }),
        learns: (_memory, { found }) => ({ most: found }),
        go: 'asking',
      },
      'content',
    ),
    content: {},
  },
  always: { stop: 'content' },
};

const stepper = standardStepper();
const { machine } = programPart(greedy);
const partInput = {
  self: { node: 'A', part: 'program' },
  peers: ['A'],
  restored: null,
  key: '',
  opened: {},
};

describe('a program', () => {
  it('waits and then makes its call', () => {
    const started = stepper.start(machine, partInput);
    expect(read(started.state)).toEqual(['thinking', { most: 0 }]);
    const timer = started.effects.find(({ type }) => type === 'setTimer');
    expect(timer).toMatchObject({ params: { name: 'think' } });
    const asked = stepper.step(machine, started.state, fired(timer));
    expect(asked.effects.at(-1)).toMatchObject({ type: 'call', params: ask({ most: 0 }) });
  });

  it('takes the first enabled transition and calls again with the updated context', () => {
    const { state, effects } = stepper.step(machine, askingState(), { type: 'result', found: 7 });
    expect(read(state)).toEqual(['asking', { most: 7 }]);
    expect(effects).toMatchObject([
      { type: 'fact', params: [{ fact: 'noticed', about: '0', value: 7 }] },
      { type: 'call', params: ask({ most: 7 }) },
    ]);
    const last = stepper.step(machine, state, { type: 'result', found: 7 });
    expect(read(last.state)).toEqual(['content', { most: 7 }]);
  });

  it('takes its `always` transitions in any state', () => {
    const { state } = stepper.step(machine, askingState(), { type: 'stop' });
    expect(read(state)[0]).toBe('content');
  });

  it('has timers that run in every state', () => {
    const timers = { ...greedy.timers, stop: { low: 0, high: 9 } };
    const hurried = programPart({ ...greedy, timers, runs: ['stop'] });
    const { effects, state } = stepper.start(hurried.machine, partInput);
    const set = effects.flatMap((effect) => (effect.type === 'setTimer' ? [effect.params] : []));
    expect(set.map(({ name }) => name).toSorted()).toEqual(['stop', 'think']);
    const stop = set.find(({ name }) => name === 'stop');
    const stopped = stepper.step(hurried.machine, state, { type: stop?.fires ?? '' });
    expect(read(stopped.state)[0]).toBe('content');
  });

  it('accepts only the awaited inputs in a blocking state', () => {
    const awaiting = { on: { result: 'content' }, blocks: true } as const;
    const blocking = programPart({
      ...greedy,
      begins: 'awaiting',
      states: { awaiting, content: {} },
    });
    const { state } = stepper.start(blocking.machine, partInput);
    expect(isBlocking(state)).toBe(true);
    expect(['result', 'stop'].map((type) => isAwaitedInput(state, { type }))).toEqual([
      true,
      false,
    ]);
    const { state: after } = stepper.step(blocking.machine, state, { type: 'result', found: 7 });
    expect(isBlocking(after)).toBe(false);
  });

  it('throws if a transition has an unknown target', () => {
    const lost = { ...greedy, states: { ...greedy.states, thinking: waits('think', 'home') } };
    expect(() => programPart(lost)).toThrow(/home/);
  });
});

function askingState(): MachineState {
  const { state, effects } = stepper.start(machine, partInput);
  return stepper.step(machine, state, fired(effects[0])).state;
}

function fired(timer: unknown) {
  return { type: (timer as { readonly params: { readonly fires: string } }).params.fires };
}

function read(state: MachineState) {
  const { value, context } = readState(state);
  return [value, context];
}
