/**
 * Test node for persistence, with three durable fields. It persists and then replies (`write`),
 * replies and then persists (`boast`), or does not persist (`jot`).
 */
import type { Json } from '../../base/json.ts';
import { broadcast, defineMachine, fact, persist, reply, update } from '../parts/machine.ts';
import { defineNode, definePart, type NodeSpec, type PartInput } from '../parts/part.ts';

type Book = { readonly words: string; readonly count: number; readonly last: string };

interface ClerkInput {
  readonly type: 'write' | 'boast' | 'jot' | 'spread' | 'heard';
  readonly word: string;
  readonly request: string;
}

const machineSetup = defineMachine<Book, ClerkInput>()();

const machine = machineSetup.createMachine({
  context: ({ input }) => restoreBook(input),
  on: {
    write: { actions: [update(appendWord), persist(), fact(executed), reply(done)] },
    boast: { actions: [update(appendWord), reply(done), fact(executed), persist()] },
    jot: { actions: update(appendWord) },
    spread: {
      actions: [update(appendWord), broadcast(toAll), persist(), reply(done)],
    },
    heard: { actions: update(appendWord) },
  },
});

export function clerk(name: string): NodeSpec {
  const durable = ['words', 'count', 'last'];
  return defineNode(name, 'clerks', [definePart({ name: 'clerk', machine, timers: {}, durable })]);
}

function restoreBook({ restored }: PartInput): Book {
  const { words = '', count = 0, last = '' } = (restored ?? {}) as { [field: string]: Json };
  return { words: words as string, count: count as number, last: last as string };
}

function appendWord({ words, count }: Book, { word }: ClerkInput) {
  return { words: words + word, count: count + 1, last: word };
}

function executed(_: Book, { request }: ClerkInput) {
  return { fact: 'executed', request } as const;
}

function done({ count }: Book) {
  return { type: 'done', payload: { count } };
}

function toAll(_: Book, { word }: ClerkInput) {
  return { to: ['A/clerk', 'B/clerk', 'C/clerk'], type: 'heard', payload: { word } };
}
