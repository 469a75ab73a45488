/**
 * Test node for instances. The `desk` part opens and closes keyed instances of the `guest` part. A
 * guest sets a timer, replies to `hello` and can close itself.
 */
import { defineMachine, close, note, open, reply, update } from '../parts/machine.ts';
import { defineNode, definePart, type NodeSpec } from '../parts/part.ts';

type EmptyContext = Record<never, never>;

interface DeskInput {
  readonly type: 'checkIn' | 'checkOut';
  readonly key: string;
}

const desk = defineMachine<EmptyContext, DeskInput>()().createMachine({
  context: {},
  on: { checkIn: { actions: open(guestInstance) }, checkOut: { actions: close(guestInstance) } },
});

type Guest = { readonly key: string; readonly greeted: number };

interface GuestInput {
  readonly type: 'hello' | 'leave';
}

const guest = defineMachine<Guest, GuestInput>()('nap').createMachine({
  id: 'guest',
  context: ({ input: { key } }) => ({ key, greeted: 0 }),
  initial: 'asleep',
  states: { asleep: { after: { nap: 'awake' } }, awake: {} },
  on: {
    hello: { actions: [update(greeted), reply(greeting)] },
    leave: {
      actions: [note(() => 'goodbye'), close(({ key }: Guest) => ({ part: 'guest', key }))],
    },
  },
});

export function hotel(name: string): NodeSpec {
  const nap = { low: 5000, high: 5000 };
  return defineNode(name, 'hotels', [
    definePart({ name: 'desk', machine: desk, timers: {}, durable: [] }),
    definePart({ name: 'guest', machine: guest, timers: { nap }, durable: [], instances: true }),
  ]);
}

function guestInstance(_: EmptyContext, { key }: DeskInput) {
  return { part: 'guest', key };
}

function greeted({ greeted: times }: Guest) {
  return { greeted: times + 1 };
}

function greeting({ greeted: times }: Guest) {
  return { type: 'greeting', payload: { times } };
}
