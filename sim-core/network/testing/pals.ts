/**
 * Test nodes ("pen pals") that send scripted messages and log what they receive, including
 * connection events. A pal replies to `ask`. On `open` or `close` it opens or closes an instance,
 * addressed as `pal#key`.
 */
import { defineMachine, close, open, reply, send, update } from '../../kernel/parts/machine.ts';
import type { Outgoing } from '../../kernel/parts/effects.ts';
import { defineNode, definePart, type NodeSpec } from '../../kernel/parts/part.ts';

/**
 * Time in milliseconds, receivers and type: `10 B ping`, `10 B ping*3`, `10 B,C ping`, `0 B#7
 * ping`.
 */
export type Letter = string;

type Album = { readonly got: string };

interface PalInput {
  readonly type: string;
  readonly from: string;
  readonly peer: string;
  readonly key: string;
}

const machineSetup = defineMachine<Album, PalInput>()();

const album = machineSetup.createMachine({
  context: { got: '' },
  on: {
    ask: { actions: [update(logInput), reply(() => ({ type: 'answer' }))] },
    'link.down': { actions: update(({ got }, { peer }) => ({ got: `${got} ${peer}-down` })) },
    'link.up': { actions: update(({ got }, { peer }) => ({ got: `${got} ${peer}-up` })) },
    open: { actions: open((_, { key }) => ({ part: 'slot', key })) },
    close: { actions: close((_, { key }) => ({ part: 'slot', key })) },
    '*': { actions: update(logInput) },
  },
});

const slot = machineSetup.createMachine({
  context: { got: '' },
  on: { '*': { actions: update(logInput) } },
});

export function pal(name: string, letters: readonly Letter[] = []): NodeSpec {
  const common = { timers: {}, durable: [] };
  return defineNode(name, 'pals', [
    definePart({ name: 'album', machine: album, ...common }),
    definePart({ name: 'slot', machine: slot, instances: true, ...common }),
    ...(letters.length === 0 ? [] : [writer(letters)]),
  ]);
}

function writer(letters: readonly Letter[]) {
  const moments = letters.map((letter, i) => ({ timer: `at${i}`, ...parseLetter(letter) }));
  const machine = defineMachine<Record<never, never>, PalInput>()(
    ...moments.map(({ timer }) => timer),
  ).createMachine({
    id: 'pen',
    context: {},
    type: 'parallel',
    states: Object.fromEntries(
      moments.map(({ timer, mail }) => [
        timer,
        {
          initial: 'waits',
          states: { waits: { after: { [timer]: 'done' } }, done: { entry: send(() => mail) } },
        },
      ]),
    ),
  });
  const timers = Object.fromEntries(moments.map(({ timer, at }) => [timer, { low: at, high: at }]));
  return definePart({ name: 'pen', machine, timers, durable: [] });
}

function parseLetter(letter: Letter): { readonly at: number; readonly mail: readonly Outgoing[] } {
  const [at = '', to = '', what = '', key] = letter.split(' ');
  const [type = '', times = '1'] = what.split('*');
  const payload = key === undefined ? {} : { key };
  const mail = to.split(',').flatMap((name) => {
    const [node, box] = name.split('#');
    const address = box === undefined ? `${node}/album` : `${node}/slot#${box}`;
    return Array.from({ length: Number(times) }, () => ({ to: address, type, payload }));
  });
  return { at: Number(at) * 1000, mail };
}

function logInput({ got }: Album, { type, from }: PalInput) {
  return { got: `${got} ${from}:${type}` };
}
