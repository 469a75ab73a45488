/**
 * Storage server: a versioned file that several processes write. It can check the *fencing token*
 * of each request and reject a token that is lower than one it has seen.
 */
import type { Json } from '../../../../../sim-core/base/json.ts';
import type { Address } from '../../../../../sim-core/base/names.ts';
import {
  defineMachine,
  fact,
  reply,
  update,
  when,
} from '../../../../../sim-core/kernel/parts/machine.ts';
import type { ReplyEffect } from '../../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../../sim-core/kernel/parts/facts.ts';

export type TokenChecks = 'nothing' | 'writes' | 'reads and writes';

type StoredFile = {
  readonly value: Json;
  readonly version: number;
  /** The highest token seen in the operations that are checked. */
  readonly highest: number;
};

export type Storage = StoredFile & {
  readonly checks: TokenChecks;
  /** The copy that survives a crash. Writing it takes no time. */
  readonly disk: StoredFile;
};

interface FencedRequest {
  /** The sender's fencing token, if it has one. */
  readonly lock?: number;
  readonly replyTo: Address;
}

export type ReadRequest = FencedRequest & { readonly type: 'read' };
export type WriteRequest = FencedRequest & { readonly type: 'write'; readonly value: Json };

const FILE = 'file';
const NEW_FILE: StoredFile = { value: 0, version: 1, highest: 0 };

const { createMachine } = defineMachine<Storage, ReadRequest | WriteRequest>()();

export const storageMachine = createMachine({
  id: 'storage',
  context: ({ input: { opened, restored } }) => {
    const { checks } = opened as Pick<Storage, 'checks'>;
    const { disk = NEW_FILE } = (restored ?? {}) as Partial<Storage>;
    return { ...disk, checks, disk };
  },
  on: {
    read: [
      { guard: when(isStaleRead), actions: reply(rejectStaleToken) },
      { actions: [update(recordReadToken), update(save), fact(readFact), reply(replyWithValue)] },
    ],
    write: [
      { guard: when(isStaleWrite), actions: reply(rejectStaleToken) },
      { actions: [update(write), update(save), fact(commitFact), reply(replyWithValue)] },
    ],
  },
});

function isStaleRead({ checks, highest }: Storage, { lock = 0 }: ReadRequest): boolean {
  return checks === 'reads and writes' && lock < highest;
}

function isStaleWrite({ checks, highest }: Storage, { lock = 0 }: WriteRequest): boolean {
  return checks !== 'nothing' && lock < highest;
}

/**
 * Records a reader's token if reads are checked. If only writes are checked, a newer reader does
 * not fence off an older writer.
 */
function recordReadToken(
  { checks, highest }: Storage,
  { lock = 0 }: ReadRequest,
): Partial<Storage> {
  return checks === 'reads and writes' ? { highest: Math.max(highest, lock) } : {};
}

function write({ version, highest }: Storage, { lock = 0, value }: WriteRequest): Partial<Storage> {
  return { value, version: version + 1, highest: Math.max(highest, lock) };
}

function save({ value, version, highest }: Storage): Partial<Storage> {
  return { disk: { value, version, highest } };
}

function readFact({ version }: Storage): Fact {
  return { fact: 'read', key: FILE, version };
}

function commitFact({ value, version }: Storage): Fact {
  return { fact: 'committed', store: 'storage', key: FILE, version, value };
}

function replyWithValue({ value, version }: Storage): ReplyEffect {
  return { type: 'reply', payload: { value, version } };
}

function rejectStaleToken(): ReplyEffect {
  return { type: 'reply', payload: { error: 'number too low' } };
}
