import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ERRNO } from '../flux/index.ts';
import { lookup } from './lookup.ts';
import {
  applyOps,
  listKeys,
  countMergeable,
  unroll,
  type CommitFlag,
  type Op,
} from './transaction.ts';
import { computeBlobref, EMPTY_DIR, val } from './treeobj.ts';
import type { Blobref, Cache, Dir, TreeObj } from './treeobj.ts';

interface Store {
  readonly cache: Cache;
  readonly rootref: Blobref;
}

const NEW: Store = {
  cache: { [computeBlobref(EMPTY_DIR)]: EMPTY_DIR },
  rootref: computeBlobref(EMPTY_DIR),
};

describe('a transaction', () => {
  it('creates the directories on its path and a new root', () => {
    const { cache, rootref } = commit(NEW, put('lwj.7.state', 'running'), put('lwj.next-id', '8'));
    expect(read({ cache, rootref }, 'lwj.7.state')).toBe('running');
    expect(read({ cache, rootref }, 'lwj.next-id')).toBe('8');
    expect(rootref).not.toBe(NEW.rootref);
  });

  it('shares unchanged objects with the previous version', () => {
    const first = commit(NEW, put('a.x', '1'), put('b.x', '1'));
    const second = commit(first, put('b.x', '2'));
    const fresh = Object.keys(second.cache).filter((ref) => !Object.hasOwn(first.cache, ref));
    expect(fresh).toHaveLength(2); // b and the root
    expect(read(first, 'b.x')).toBe('1');
  });

  it('that restores earlier contents yields the earlier root', () => {
    const first = commit(NEW, put('a', '1'));
    expect(commit(commit(first, put('a', '2')), put('a', '1')).rootref).toBe(first.rootref);
  });

  it('is atomic', () => {
    const root = { type: 'dir', data: { d: { type: 'dir', data: {} } } } as const;
    expect(applyOps({}, root, [put('a', '1'), append('d', 'x')])).toEqual({ errnum: ERRNO.EISDIR });
  });

  it.each<[string, Op[], number]>([
    ['the root', [put('.', '1')], ERRNO.EINVAL],
    ['a directory by appending', [put('d.x', '1'), append('d', '2')], ERRNO.EISDIR],
    [
      'a missing key by appending a directory',
      [{ key: 'a', flags: ['APPEND'], dirent: EMPTY_DIR }],
      ERRNO.EPROTO,
    ],
    [
      'a value by appending a directory',
      [put('a', '1'), { key: 'a', flags: ['APPEND'], dirent: EMPTY_DIR }],
      ERRNO.EPROTO,
    ],
  ])('does not change %s', (_, ops, errnum) => {
    expect(applyOps({}, EMPTY_DIR, ops)).toEqual({ errnum });
  });

  it('reports each key’s entry after each operation', () => {
    const first = commit(NEW, put('a.b', 'old'));
    const ops = [append('a.b', 'er'), unlink('a'), append('a.b', 'new')];
    const pieces = ['old', 'er'].map((text) => computeBlobref(val(text)));
    expect(applyOps(first.cache, getRoot(first), ops)).toMatchObject({
      entries: [{ type: 'valref', data: pieces }, null, val('new')],
    });
  });

  it('lists each normalised key once', () => {
    expect(listKeys([put('a..b', '1'), put('.a.b.', '2'), unlink('c')])).toEqual(['a.b', 'c']);
  });
});

describe('an append', () => {
  it('adds its own chunk and leaves the others unchanged', () => {
    const first = commit(NEW, append('log', 'a'));
    const second = commit(commit(first, append('log', 'b')), append('log', 'c'));
    expect(read(first, 'log')).toBe('a');
    expect(read(second, 'log')).toBe('abc');
    const refs = ['a', 'b', 'c'].map((text) => computeBlobref(val(text)));
    expect(find(second, 'log', 'TREEOBJ')).toEqual({ type: 'valref', data: refs });
  });
});

describe('a long value', () => {
  it('is stored as its own object', () => {
    const text = 'x'.repeat(55);
    const store = commit(NEW, put('a', text));
    expect(find(store, 'a', 'TREEOBJ')).toEqual({
      type: 'valref',
      data: [computeBlobref(val(text))],
    });
    expect(read(store, 'a')).toBe(text);
  });
});

describe('merging takes', () => {
  it.each<[string, readonly CommitFlag[][], number]>([
    ['nothing from an empty queue', [], 0],
    ['all adjacent transactions that allow it', [[], [], []], 3],
    ['only the transactions before a NO_MERGE', [[], [], ['NO_MERGE'], []], 2],
    ['a NO_MERGE transaction alone', [['NO_MERGE'], [], []], 1],
    ['a SYNC transaction alone', [['SYNC'], []], 1],
  ])('%s', (_, queue, merged) => {
    const ready = queue.map((flags) => ({ flags }));
    expect(countMergeable(ready)).toBe(merged);
  });
});

/** Model of the tree without hashes: values by full key, and no empty directories. */
function applyToModel(values: ReadonlyMap<string, string>, { key, flags, dirent }: Op) {
  const rest = [...values].filter(([other]) => {
    const isBelow = other.startsWith(`${key}.`);
    const isAbove = key.startsWith(`${other}.`);
    return other !== key && !isBelow && (dirent === null || !isAbove);
  });
  const before = flags.includes('APPEND') ? (values.get(key) ?? '') : '';
  const after = dirent?.type === 'val' ? [[key, before + dirent.data] as const] : [];
  return new Map([...rest, ...after]);
}

describe('the tree', () => {
  const key = fc.constantFrom('a', 'b', 'a.a', 'a.b', 'b.a', 'a.b.a', 'a.b.b');
  const text = fc.constantFrom('1', '2', '3', 'long'.repeat(20));
  const op = fc.oneof(
    fc.tuple(key, text).map(([k, t]) => put(k, t)),
    key.map(unlink),
  );

  it('holds what a plain map of keys and values would hold', async () => {
    await fc.assert(
      fc.property(fc.array(fc.array(op, { minLength: 1, maxLength: 4 })), (transactions) => {
        const store = transactions.reduce((before, ops) => commit(before, ...ops), NEW);
        const model = transactions.flat().reduce(applyToModel, new Map<string, string>());
        for (const each of ['a', 'b', 'a.a', 'a.b', 'b.a', 'a.b.a', 'a.b.b']) {
          expect(read(store, each)).toBe(model.get(each) ?? null);
        }
      }),
    );
  });

  it('never changes a stored object', async () => {
    await fc.assert(
      fc.property(fc.array(op, { minLength: 1 }), (ops) => {
        const { cache } = ops.reduce((before, each) => commit(before, each), NEW);
        for (const [ref, object] of Object.entries(cache)) expect(computeBlobref(object)).toBe(ref);
      }),
    );
  });
});

function put(key: string, text: string): Op {
  return { key, flags: [], dirent: val(text) };
}

function append(key: string, text: string): Op {
  return { key, flags: ['APPEND'], dirent: val(text) };
}

function unlink(key: string): Op {
  return { key, flags: [], dirent: null };
}

function getRoot({ cache, rootref }: Store): Dir {
  const root = cache[rootref];
  if (root?.type !== 'dir') throw new Error('a root is a directory');
  return root;
}

function commit(store: Store, ...ops: readonly Op[]): Store {
  const { cache } = store;
  const applied = applyOps(cache, getRoot(store), ops);
  if ('errnum' in applied) throw new Error(`errno ${applied.errnum}`);
  const { newroot, stored } = unroll(applied.rootcpy, applied.blobs);
  return { cache: { ...cache, ...stored }, rootref: newroot };
}

function find({ cache, rootref }: Store, key: string, ...flags: string[]): TreeObj | null {
  const found = lookup(cache, { key, flags, rootref });
  return found.is === 'found' ? found.val : null;
}

function read(store: Store, key: string): string | null {
  const found = find(store, key);
  return found?.type === 'val' ? found.data : null;
}
