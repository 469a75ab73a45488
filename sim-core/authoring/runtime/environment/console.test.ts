import { expect, it } from 'vitest';
import { loadBody } from '../../../testing/authoring/user-protocol.ts';

const listNotes = (code: string) =>
  loadBody(`sim.role('a', { count: 2 }).onStart(() => { ${code} });`).listNotes();

it.each([
  [`console.assert(true, 'no'); console.assert(0, 'n is %d', 5n)`, ['Assertion failed: n is 5n']],
  [`console.log('%s%c is 5%%', 'a', 'color: red', [undefined])`, ['a is 5% [undefined]']],
  [`console.group('g'); console.table([{ a: 1 }]); console.groupEnd()`, ['g', '[{a: 1}]']],
  [`console.count(); console.count(); console.countReset()`, ['default: 1', 'default: 2']],
  [`console.count('n')`, ['n: 1']],
  [`console.time('t'); console.trace(); console.timeEnd('t')`, ['t: starts', 'Trace', 't: ends']],
])('%s gives each node the same notes', (code, notes) => {
  expect(listNotes(code)).toEqual([...notes, ...notes]);
});
