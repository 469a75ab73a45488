/**
 * Storage server: a versioned file that several processes write. It can check the *fencing token*
 * of each request and reject a token that is lower than one it has seen.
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
  /** The highest token seen in the operations that are checked. */
  readonly highest: number;
  readonly checks: Checks;
};

interface Asked {
  /** The sender's fencing token, if it has one. */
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

/** If only writes are checked, a newer reader does not fence off an older writer. */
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
