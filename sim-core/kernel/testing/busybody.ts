/**
 * Test node that uses nearly every kernel feature: requests and replies, clocks and random numbers,
 * service times, blocking states, a second thread (`diary`) and instances (`visitor`).
 *
 *              tick / ask, begin           echo / end (ok)
 *   talking --------------------> asking -----------------> talking
 *                     (blocking)    |  patience / end (info)    ^
 *                                   +---------------------------+
 */
import {
  begin,
  broadcast,
  call,
  defineMachine,
  clearTimer,
  close,
  end,
  fact,
  open,
  persist,
  reply,
  send,
  setTimer,
  update,
  when,
} from '../parts/machine.ts';
import type { Payload } from '../parts/effects.ts';
import { RANDOM, defineNode, definePart, type NodeSpec, type PartInput } from '../parts/part.ts';
import type { Input } from '../parts/stepper.ts';

type Mouth = {
  readonly self: string;
  readonly others: readonly string[];
  readonly asked: number;
  readonly heard: number;
  readonly last: string;
  readonly told: number;
};

interface MouthInput {
  readonly type: 'ask' | 'echo' | 'rumour' | 'noted' | 'remember';
  readonly from: string;
  readonly request: string;
  readonly hops: number;
  readonly clock: number;
  readonly steady: number;
  readonly [RANDOM]: number;
  readonly key: string;
}

const mouthSetup = defineMachine<Mouth, MouthInput>()('tick', 'patience');

const mouth = mouthSetup.createMachine({
  id: 'mouth',
  context: ({ input }) => initialMouth(input),
  initial: 'talking',
  states: {
    talking: {
      after: { tick: { guard: when(({ asked }: Mouth) => asked < 4), target: 'asking' } },
    },
    asking: {
      tags: 'blocking',
      meta: { awaits },
      entry: [update(countRequest), persist(), begin(question), send(ask)],
      after: { patience: { target: 'talking', actions: end(unknownOutcome) } },
      on: {
        echo: { guard: when(isAwaited), target: 'talking', actions: [end(okOutcome), write()] },
      },
    },
  },
  on: {
    ask: {
      actions: [update(heard), fact(executed), reply(echo), persist(), setTimer(reminder), visit()],
    },
    rumour: { actions: [update(heard), send(forwardRumour), clearTimer(reminder)] },
    noted: { actions: [persist(), broadcast(rumour)] },
    remember: { actions: [update(({ told }) => ({ told: told + 1 })), write()] },
  },
});

const diary = defineMachine<
  { readonly lines: number },
  { readonly type: 'write' }
>()().createMachine({
  context: ({ input: { restored } }) => ({ lines: Number(restored?.['lines'] ?? 0) }),
  on: {
    write: {
      actions: [
        update(({ lines }) => ({ lines: lines + 1 })),
        persist(),
        call(() => ({ part: 'mouth', type: 'noted' })),
      ],
    },
  },
});

type InstanceContext = { readonly key: string };

const instanceMachine = defineMachine<InstanceContext, { readonly type: 'nap' }>()(
  'nap',
).createMachine({
  id: 'visitor',
  context: ({ input: { key } }) => ({ key }),
  initial: 'asleep',
  states: {
    asleep: { entry: persist(), after: { nap: 'gone' } },
    gone: { entry: [write(), close(({ key }: InstanceContext) => ({ part: 'visitor', key }))] },
  },
});

export function busybody(name: string): NodeSpec {
  return defineNode(name, 'busybodies', [
    definePart({
      name: 'mouth',
      machine: mouth,
      timers: {
        tick: { low: 0, high: 20_000 },
        patience: ({ asked }) => ({ low: 5_000, high: 10_000 + 1_000 * Number(asked) }),
        remember: { low: 0, high: 9_000 },
      },
      durable: ['asked', 'heard', 'last'],
      reads: { ask: ['clock', 'steady', RANDOM], start: [RANDOM, 'steady'] },
      service: { ask: { low: 0, high: 2_000 }, remember: { low: 100, high: 100 } },
    }),
    definePart({
      name: 'diary',
      machine: diary,
      timers: {},
      durable: ['lines'],
      thread: 'paper',
      service: { write: { low: 0, high: 3_000 } },
    }),
    definePart({
      name: 'visitor',
      machine: instanceMachine,
      timers: { nap: { low: 0, high: 8_000 } },
      durable: ['key'],
      instances: true,
    }),
  ]);
}

function initialMouth({
  self,
  peers,
  restored,
  [RANDOM]: random = 0,
  steady = 0,
}: PartInput): Mouth {
  const { asked = 0, heard: before = 0, last = '' } = (restored ?? {}) as Partial<Mouth>;
  const others = peers.filter((peer) => peer !== self.node);
  return { self: self.node, others, asked, heard: before, last, told: (random + steady) & 7 };
}

function awaits({ self, asked }: Payload, { type, request }: Input): boolean {
  return type === 'patience' || request === `${String(self)}#${String(asked)}`;
}

function isAwaited({ self, asked }: Mouth, { request }: MouthInput): boolean {
  return request === `${self}#${asked}`;
}

function countRequest({ asked }: Mouth) {
  return { asked: asked + 1 };
}

function question({ self, asked }: Mouth) {
  return { operation: 'ask', key: 'news', args: { number: asked }, request: `${self}#${asked}` };
}

function ask({ self, others, asked }: Mouth) {
  const to = others[asked % others.length] ?? self;
  return { to: `${to}/mouth`, type: 'ask', request: `${self}#${asked}` };
}

function okOutcome(_: Mouth, { from }: MouthInput) {
  return { outcome: 'ok', value: from } as const;
}

function unknownOutcome() {
  return { outcome: 'info', error: 'patience' } as const;
}

function heard(
  { heard: before, told }: Mouth,
  { from, clock = 0, steady = 0, [RANDOM]: random = 0 }: MouthInput,
) {
  return { heard: before + 1, last: from, told: told + ((clock + 2 * steady + random) % 5) };
}

function executed(_: Mouth, { request }: MouthInput) {
  return { fact: 'executed', request } as const;
}

function echo({ told }: Mouth) {
  return { type: 'echo', payload: { told } };
}

function reminder({ heard: before }: Mouth) {
  return { name: 'remember', key: String(before % 2) };
}

function visit() {
  return open(({ self, heard: before, asked, told }: Mouth) => {
    return { part: 'visitor', key: `${self}${before}.${asked}.${told}` };
  });
}

function write() {
  return call(() => ({ part: 'diary', type: 'write' }));
}

function rumour({ others }: Mouth) {
  return { to: others.map((other) => `${other}/mouth`), type: 'rumour', payload: { hops: 2 } };
}

function forwardRumour({ others, heard: before }: Mouth, { hops }: MouthInput) {
  const to = others[before % others.length];
  if (hops === 0 || to === undefined) return [];
  return { to: `${to}/mouth`, type: 'rumour', payload: { hops: hops - 1 } };
}
