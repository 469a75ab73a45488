/** The names that courses and textbooks give to the operations of a history. */
import type { Operation } from '../notation/history.ts';

const NAMES: { readonly [Name in Operation]: readonly string[] } = {
  read: ['r', 'rd', 'read', 'get', 'load'],
  write: ['w', 'wr', 'write', 'put', 'set', 'store'],
  cas: ['cas', 'compareandswap', 'compareandset'],
  append: ['append', 'app'],
  increment: ['inc', 'incr', 'increment'],
  enqueue: ['enq', 'enqueue'],
  dequeue: ['deq', 'dequeue'],
  add: ['add', 'insert'],
  remove: ['remove'],
  contains: ['contains'],
  acquire: ['lock', 'acquire'],
  release: ['unlock', 'release'],
};

export const EXAMPLES: { readonly [Name in Operation]: string } = {
  read: 'R(x)1',
  write: 'W(x)1',
  cas: 'cas(x,1,2)=true',
  append: 'append(x,a)',
  increment: 'inc(x)',
  enqueue: 'enq(a)',
  dequeue: 'deq()=a',
  add: 'add(a)',
  remove: 'remove(a)',
  contains: 'contains(a)=true',
  acquire: 'lock()',
  release: 'unlock()',
};

// The cast is safe because the keys of `NAMES` are the operations.
const OPERATIONS = new Map(
  Object.entries(NAMES).flatMap(([operation, names]) => {
    return names.map((name) => [name, operation as Operation] as const);
  }),
);

/** Ignores the letter case and underscores. */
export function findOperation(name: string): Operation | undefined {
  return OPERATIONS.get(name.toLowerCase().replaceAll('_', ''));
}

/** No checker has a model of a stack. */
export function isStackOperation(name: string): boolean {
  return /^(?:push|pop)$/i.test(name);
}

/** True for a word such as `Wx1`, `Rx?` or `Wxa`, which is hardly the name of anything else. */
export function isCompactCall(word: string): boolean {
  return /^(?:[WwRr]\p{L}\p{M}*(?:\d+|\?\w*)|[WR][x-z]\w+|[wr][x-z][a-d])$/u.test(word);
}
