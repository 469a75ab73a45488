/**
 * Test nodes for blocking states: a client library that blocks while it waits, the program that
 * calls it, and a server that parks requests until it is asked to release them.
 *
 *            get / ask                   answer, patience
 *     idle --------------> waiting  --------------------------> idle
 *                          (blocking: awaits its reply or its timeout)
 */
import { call, defineMachine, reply, send, update } from '../parts/machine.ts';
import type { Payload } from '../parts/effects.ts';
import { defineNode, definePart, type NodeSpec } from '../parts/part.ts';
import type { Input } from '../parts/stepper.ts';

type Library = { readonly asked: number };

interface LibraryInput {
  readonly type: 'get' | 'answer';
}

const library = defineMachine<Library, LibraryInput>()('patience').createMachine({
  id: 'library',
  context: { asked: 0 },
  initial: 'idle',
  states: {
    idle: { on: { get: { target: 'waiting', actions: update(countRequest) } } },
    waiting: {
      tags: 'blocking',
      meta: { awaits },
      entry: send(askShelf),
      on: { answer: { target: 'idle', actions: call(reportResult('answer')) } },
      after: { patience: { target: 'idle', actions: call(reportResult('nothing')) } },
    },
  },
});

type Program = { readonly diary: string };

interface ProgramInput {
  readonly type: 'go' | 'both' | 'got' | 'nudge';
  readonly what: string;
  readonly library: string;
}

const program = defineMachine<Program, ProgramInput>()('tick').createMachine({
  id: 'program',
  context: { diary: '' },
  initial: 'on',
  states: {
    on: { after: { tick: { actions: update(({ diary }) => ({ diary: `${diary} tick` })) } } },
  },
  on: {
    go: { actions: call((_, { library: part }: ProgramInput) => ({ part, type: 'get' })) },
    both: { actions: [call(callGet('left')), call(callGet('right'))] },
    got: { actions: update(({ diary }, { what }) => ({ diary: `${diary} ${what}` })) },
    nudge: { actions: update(({ diary }) => ({ diary: `${diary} nudge` })) },
  },
});

/** The client: a program and two libraries on one thread. */
export function reader(name: string): NodeSpec {
  const timeout = { low: 20_000, high: 20_000 };
  const tick = { low: 3000, high: 3000 };
  return defineNode(name, 'readers', [
    definePart({ name: 'program', machine: program, timers: { tick }, durable: [] }),
    ...['left', 'right'].map((part) =>
      definePart({ name: part, machine: library, timers: { patience: timeout }, durable: [] }),
    ),
  ]);
}

type ParkedRequest = { readonly replyTo: string; readonly request: string };

interface ShelfInput extends ParkedRequest {
  readonly type: 'ask' | 'release' | 'swap';
}

const shelf = defineMachine<
  { readonly parked: readonly ParkedRequest[] },
  ShelfInput
>()().createMachine({
  context: { parked: [] },
  on: {
    ask: {
      actions: update(({ parked }, { replyTo, request }) => ({
        parked: [...parked, { replyTo, request }],
      })),
    },
    swap: { actions: update(({ parked }) => ({ parked: parked.toReversed() })) },
    release: {
      actions: [
        reply(({ parked: [first] }) => ({
          type: 'answer',
          to: first?.replyTo ?? '',
          request: first?.request ?? '',
        })),
        update(({ parked }) => ({ parked: parked.slice(1) })),
      ],
    },
  },
});

/** The server. On `release` it replies to the first parked request. */
export function bookshelf(name: string): NodeSpec {
  return defineNode(name, 'shelves', [
    definePart({ name: 'shelf', machine: shelf, timers: {}, durable: [] }),
  ]);
}

/** Accepts only the matching reply or the timeout. */
function awaits({ asked }: Payload, { type, request }: Input): boolean {
  return type === 'patience' || (type === 'answer' && request === String(asked));
}

function countRequest({ asked }: Library) {
  return { asked: asked + 1 };
}

function askShelf({ asked }: Library) {
  return { to: 'S/shelf', type: 'ask', request: String(asked) };
}

function callGet(part: string) {
  return () => ({ part, type: 'get' });
}

function reportResult(what: string) {
  return () => ({ part: 'program', type: 'got', payload: { what } });
}
