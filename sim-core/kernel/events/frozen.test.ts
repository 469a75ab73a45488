import { describe, expect, it } from 'vitest';
import { runTiny } from '../../testing/tiny.ts';
import { defineMachine, reply, send, update } from '../parts/machine.ts';
import type { TraceEvent } from './event.ts';
import { freezeStepper, freezeRecorder } from './frozen.ts';
import { defineNode, definePart, type PartInput } from '../parts/part.ts';
import { standardStepper, type MachineState, type Stepper } from '../parts/stepper.ts';

type Entry = { words: string[] };
type Book = { log: Entry[]; kept: { deep: number } };
type Write = { readonly type: 'write'; readonly entry: Entry };

const book = defineMachine<Book, Write>()();
const self = { node: 'A', part: 'book' };
const input: PartInput = { self, peers: ['A'], restored: null, key: '', opened: {} };
const write = (word: string) => ({ type: 'write', entry: { words: [word] } });

/** Creates a machine that applies this rule on `write`. */
function createBook(rule: (context: Book, input: Write) => Partial<Book>) {
  return book.createMachine({
    context: () => ({ log: [], kept: { deep: 1 } }),
    on: {
      write: { actions: [update(rule), reply(({ log }) => ({ type: 'ok', payload: { log } }))] },
    },
  });
}

const appends = createBook(({ log }, { entry }) => ({ log: [...log, entry] }));

function isFrozenDeep(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return true;
  return Object.isFrozen(value) && Object.values(value).every(isFrozenDeep);
}

describe('the frozen stepper', () => {
  it('deep-freezes contexts, effects and inputs', () => {
    const stepper = freezeStepper(standardStepper());
    const started = stepper.start(appends, input);
    const written = write('word');
    const next = stepper.step(appends, started.state, written);
    expect(isFrozenDeep(started.state.context)).toBe(true);
    expect(isFrozenDeep(next.state.context)).toBe(true);
    expect(isFrozenDeep(written)).toBe(true);
    expect(next.effects.length).toBe(1);
    expect(isFrozenDeep((next.effects[0] as { params: unknown }).params)).toBe(true);
  });

  it.each<[string, (context: Book, input: Write) => Partial<Book>]>([
    ['its context', ({ log }, { entry }) => ({ log: (log.push(entry), log) })],
    ['a nested context field', ({ kept }) => ((kept.deep = 2), {})],
    ['its input', (_, { entry }) => (entry.words.push('more'), {})],
  ])('throws if a rule mutates %s', (_, rule) => {
    const stepper = freezeStepper(standardStepper());
    const machine = createBook(rule);
    const { state } = stepper.start(machine, input);
    expect(() => stepper.step(machine, state, write('word'))).toThrow(TypeError);
  });

  it('does not traverse data that a step left unchanged', () => {
    const stepper = freezeStepper(standardStepper());
    let { state } = stepper.start(appends, input);
    for (let n = 0; n < 1000; n++) state = stepper.step(appends, state, write(`${n}`)).state;
    const reads = countReads(state, () => stepper.step(appends, state, write('last')));
    expect(reads).toBe(0);
  });

  it('otherwise behaves like the wrapped stepper', () => {
    const stepper: Stepper = standardStepper();
    const plain = stepper.step(appends, stepper.start(appends, input).state, write('a'));
    const freezing = freezeStepper(standardStepper());
    const next = freezing.step(appends, freezing.start(appends, input).state, write('a'));
    expect(next.state.context).toEqual(plain.state.context);
    expect(next.effects.map(({ type }) => type)).toEqual(plain.effects.map(({ type }) => type));
    const ignored = freezing.step(appends, next.state, { type: 'nonsense' });
    expect(ignored.state).toBe(next.state);
  });
});

/** Counts the property reads on the first log entry during `act`. */
function countReads(state: MachineState, act: () => void): number {
  const { log } = state.context as Book;
  let reads = 0;
  const watched = new Proxy(log[0]!, {
    get(target, key, self) {
      reads++;
      return Reflect.get(target, key, self) as unknown;
    },
  });
  const context = Object.freeze({
    ...(state.context as Book),
    log: Object.freeze([watched, ...log]),
  });
  Object.assign(state, { context });
  reads = 0;
  act();
  return reads;
}

it('a recorder cannot mutate an event', () => {
  const machine = book.createMachine({
    context: () => ({ log: [], kept: { deep: 1 } }),
    entry: send(() => ({ to: 'A/book', type: 'write', payload: { entry: { words: [] } } })),
  });
  const nodes = [
    defineNode('A', 'all', [definePart({ name: 'book', machine, timers: {}, durable: [] })]),
  ];
  const { events } = runTiny({ nodes });
  expect(events.length).toBeGreaterThan(2);
  expect(events.every(isFrozenDeep)).toBe(true);
  const mutatingRecorder = freezeRecorder({
    event: (event) => void Object.assign(event, { at: 0 }),
  });
  expect(() => mutatingRecorder.event({ ...events[0] } as TraceEvent)).toThrow(TypeError);
});
