/**
 * A resource that several processes write: a file, with its version. It may look at the number that
 * each request bears, and refuse one that is lower than another it has seen: a *fencing token*.
 */
import type { Json } from '../../base/json.ts';
import type { Address } from '../../base/names.ts';
import { chartOf, fact, reply, update, when } from '../../kernel/chart.ts';
import type { ReplyEffect } from '../../kernel/effects.ts';
import type { Fact } from '../../kernel/facts.ts';

export type Checks = 'nothing' | 'writes' | 'reads and writes';

export type Storage = {
  readonly value: Json;
  readonly version: number;
  /** The highest number that it has seen, in what it looks at. */
  readonly highest: number;
  readonly checks: Checks;
};

interface Asked {
  /** The number of the sender's lock. Left out: it has none. */
  readonly lock?: number;
  readonly replyTo: Address;
}

export type ReadRequest = Asked & { readonly type: 'read' };
export type WriteRequest = Asked & { readonly type: 'write'; readonly value: Json };

const FILE = 'file';

const { createMachine } = chartOf<Storage, ReadRequest | WriteRequest>()();

export const storageChart = createMachine({
  id: 'storage',
  context: ({ input: { opened } }) => {
    const { checks } = opened as Pick<Storage, 'checks'>;
    return { value: 0, version: 1, highest: 0, checks };
  },
  on: {
    read: [
      { guard: when(isOldRead), actions: reply(refuse) },
      { actions: [update(noteRead), fact(hasRead), reply(tell)] },
    ],
    write: [
      { guard: when(isOldWrite), actions: reply(refuse) },
      { actions: [update(write), fact(committed), reply(tell)] },
    ],
  },
});

function isOldRead({ checks, highest }: Storage, { lock = 0 }: ReadRequest): boolean {
  return checks === 'reads and writes' && lock < highest;
}

function isOldWrite({ checks, highest }: Storage, { lock = 0 }: WriteRequest): boolean {
  return checks !== 'nothing' && lock < highest;
}

/** Where only writes are looked at, a newer reader does not keep an older writer out. */
function noteRead({ checks, highest }: Storage, { lock = 0 }: ReadRequest): Partial<Storage> {
  return checks === 'reads and writes' ? { highest: Math.max(highest, lock) } : {};
}

function write({ version, highest }: Storage, { lock = 0, value }: WriteRequest): Partial<Storage> {
  return { value, version: version + 1, highest: Math.max(highest, lock) };
}

function hasRead({ version }: Storage): Fact {
  return { fact: 'read', key: FILE, version };
}

function committed({ value, version }: Storage): Fact {
  return { fact: 'committed', store: 'storage', key: FILE, version, value };
}

function tell({ value, version }: Storage): ReplyEffect {
  return { type: 'reply', payload: { value, version } };
}

function refuse(): ReplyEffect {
  return { type: 'reply', payload: { error: 'number too low' } };
}
