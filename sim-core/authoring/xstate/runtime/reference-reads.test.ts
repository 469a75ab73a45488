/** Code that could tell a reference to an actor from XState's object, or from a text. */
import { expect, test } from 'vitest';
import { writeMachine } from '../../../testing/authoring/user-machine.ts';
import { loadSource } from '../../../testing/authoring/user-protocol.ts';

const HELPERS = `const idOf = (one) => one?.id ?? 'none';`;

function log(value: string, user: string, options = ''): string[] {
  const config = `{ invoke: { id: 'k', src: x.createMachine({}), systemId: 'k' },
    on: { go: { actions: x.log(({ event, self, system }) => ${value}) } } }`;
  const rest = `sim.role('c').onStart((me) => me.send(m, 'go', { user: ${user} }));`;
  return loadSource(HELPERS + writeMachine(config, options, rest)).listNotes();
}

test.each([
  `event.user.id ?? 'none'`,
  `event.user?.id || 'none'`,
  `event.user.id === undefined ? 'none' : 'c'`,
  `{ const { id = 'none' } = event.user; return id; }`,
  `idOf(event.user)`,
])('%s is refused for a text that is a name', (value) => {
  expect(() => log(value, `'c'`)).toThrow(`ignore: ['user.id']`);
  expect(log(value, `'c'`, `ignore: ['user.id']`)).toEqual(['c']);
  for (const text of [`'bob'`, `'c/users'`, `'m/users'`])
    expect(log(value, text)).toEqual(['none']);
});

test.each([
  ['event.user.id', `'m/k'`, 'k'],
  [`self.id + (event.user.id ?? '')`, `'bob'`, 'm'],
  [`self.id + idOf(event.user)`, `{ id: 1 }`, 'm1'],
  [`event.from.id ?? 'none'`, '1', 'c'],
  [`system.get('k')?.id ?? 'none'`, '1', 'k'],
  [`Object.values(system.getAll()).map((one) => one.id ?? '').join()`, '1', 'k'],
  [`(event.from?.id ?? 'none') === 'c' && 'yes'`, '1', 'yes'],
  [`{ const peer = system.get('c'); return peer?.id ?? 'none'; }`, '1', 'c'],
  [`idOf(self)`, `'m'`, 'm'],
  [`typeof event.user`, `'c'`, 'string'],
  [`typeof self.id + (typeof system.get('k') !== 'undefined')`, '1', 'stringtrue'],
])('%s works for the user %s', (value, user, note) => {
  expect(log(value, user)).toEqual([note]);
});

function logInChild(value: string, options = ''): string[] {
  const child = `x.createMachine({ context: ({ input }) => ({ boss: input.owner, all: [] }),
    entry: [x.assign({ all: ({ context }) => [context.boss] }),
      x.log(({ context }) => ${value})] })`;
  const config = `{ invoke: { src: ${child}, input: ({ self }) => ({ owner: self }) } }`;
  return loadSource(HELPERS + writeMachine(config, options)).listNotes();
}

test.each([
  'context.boss?.id',
  `context.all.filter((one) => one === context.boss).length && 'm'`,
  `context.all.length && context.all.map((one) => one.id).join()`,
])('%s works for a stored reference', (value) => {
  expect(logInChild(value)).toEqual(['m']);
});

test.each([
  [`context.boss?.id ?? 'none'`, `['boss.id']`],
  ['idOf(context.boss)', `['boss.id']`],
  ['idOf(context.boss).length && context.boss', `['boss.id']`],
  [`context.all.map((one) => one.id ?? 'none').join()`, `['all.id']`],
])('%s works for a stored reference with %s', (value, ignore) => {
  expect(() => logInChild(value)).toThrow(`ignore: ${ignore}`);
  expect(logInChild(value, `ignore: ${ignore}`)).toEqual(['m']);
});

test.each([
  `typeof context.boss === 'object'`,
  `{ const it = context.boss; return typeof it; }`,
  `'id' in context.boss`,
  'context.boss instanceof Object',
  'JSON.stringify(context.boss)',
  '({ ...context.boss })',
  'context.boss.length',
  '(context.boss).length',
])('%s is refused', (value) => {
  expect(() => logInChild(value)).toThrow(/a reference to an actor is a string/);
});

test.each([
  ['a message', `x.log(({ event }) => event.user.id ?? 1)`],
  ['a stored message', `[x.assign({ user: ({ event }) => event.user }), SHOW]`],
  ['a constant', `[x.assign(() => GUEST), SHOW]`],
  ['an id', `[x.assign({ user: ({ self }) => self.id }), SHOW]`],
  ['a constant beside the sender', `x.log(() => GUEST.user.id ?? 1)`],
  ['a constant beside self', `x.log(({ self }) => self.id + (HOST.user.id ?? 1))`],
])('the text of %s is refused in a field that may also hold a reference', (_, actions) => {
  const top = `const GUEST = { user: 'c' }, HOST = { user: 'm' };
    const SHOW = x.log(({ context }) => context.user.id ?? 1);`;
  const config = `{ context: { user: null }, on: { go: { actions: ${actions} },
    own: { actions: x.assign({ user: ({ self }) => self }) } } }`;
  const rest = `sim.role('c').onStart((me) => me.send(m, 'go', { user: 'c' }));`;
  const source = writeMachine(config, '', rest).replace('export default', `${top}$&`);
  expect(() => loadSource(source).listNotes()).toThrow(`['user.id']`);
});

test('a message’s own field “from” may be a text', () => {
  expect(() => log(`event.from.id ?? 'none'`, `1, from: 'm'`)).toThrow(`['from.id']`);
});

test('another node has no more members than this one', () => {
  expect(() => log('event.user.sessionId', `'c'`)).toThrow(/has an id, but no “sessionId”/);
});

test('an initial context cannot use a node that is declared later', () => {
  const config = `{ context: ({ input }) => ({ id: input.peer.id }),
    entry: x.log(({ context }) => context.id) }`;
  const load = (peer: string) =>
    loadSource(writeMachine(config, `input: { peer: '${peer}' }`, `sim.role('c');`));
  expect(() => load('c')).toThrow('Declare its role before the machine');
  expect(load('m').listNotes()).toEqual(['m']);
});
