import { expect, test } from 'vitest';
import type { NodeCommand } from '../commands.ts';
import { formatCommand } from '../../trace/faults/phrases.ts';
import { resolveAction } from './actions.ts';
import { completeLine, fillExample } from './completion.ts';
import { parseLine } from './console.ts';
import type { LiveStatus } from './view.ts';

const key = { name: 'key', example: 'car' };
const declare = (node: string, name: string, ...args: NodeCommand['args']): NodeCommand => {
  return { node, name, about: `Does a ${name}`, args };
};
const message = { from: 'S1', to: 'A', type: 'get response', copy: 0, event: 0, due: null };

/** The node `pause` and the command `release` have the names of built-in actions. */
const status: LiveStatus = {
  nodes: ['A', 'S1', 'S2', 'pause', 'Bank, Ltd'].map((name) => {
    return { name, group: 'nodes', is: name === 'S2' ? 'down' : 'up', timers: [] };
  }),
  commands: [
    declare('A', 'put', key, { name: 'value', example: 'v#' }),
    declare('A', 'get', key),
    declare('A', 'release', { name: 'lock', choices: ['S1', 'door'] }),
    declare('pause', 'get', key),
  ],
  messages: [
    { ...message, n: 0, isHeld: false },
    { ...message, n: 1, isHeld: true },
  ],
  aliases: { leader: 'S1' },
  offers: [],
  spares: [],
  isPartitioned: false,
  network: { loss: 0, latency: null },
};
const earlier = [{ node: 'A', name: 'put', args: ['red bike', 'v2'] }];

test.each([
  ['A: PUT k "a; b | c"', { node: 'A', name: 'put', args: ['k', 'a; b | c'] }],
  ['put k “red car”', { name: 'put', args: ['k', 'red car'] }],
  ['pause get k', { node: 'pause', name: 'get' }],
  ['pause pause', { type: 'pause', node: 'pause' }],
  ['release S1', { type: 'command', name: 'release', args: ['S1'] }],
  ['release S1 A', { type: 'release', from: 'S1', to: 'A' }],
  ['S1 Crash', { type: 'crash', node: 'S1' }],
  ['drop S1 A get response 2', { message: 'get response', number: 2 }],
  ['partition "Bank, Ltd"|S1,S2', { groups: [['Bank, Ltd'], ['S1', 'S2']] }],
  ['latency default', { type: 'network', latency: null }],
])('the console reads “%s”', (line, action) => {
  expect(parseLine(line, status)).toMatchObject({ ok: true, value: [action] });
});

test.each(['|', ';', 'a "b"', '“b”', 'a\\ b', 'a\\'])('the value %s survives quoting', (value) => {
  const line = formatCommand({ name: 'get', args: [value] });
  expect(parseLine(line, status)).toMatchObject({ value: [{ args: [value] }] });
});

test.each([
  ['latency 50 10', 'Write the least latency first.'],
  ['Z crash', 'There is no node “Z”.'],
  ['get "a\\', 'A closing quote is missing.'],
  [' ; ', 'Type a command.'],
  ['x'.repeat(100_000), `There is no command “${'x'.repeat(39)}…”.`],
])('wrong line %# gets a hint', (line, hint) => {
  const parsed = parseLine(line, status);
  const result = parsed.ok ? resolveAction(parsed.value[0]!, status, 1) : parsed;
  expect(result).toMatchObject({ error: expect.stringContaining(hint) });
});

test.each([
  ['P', ['put ', 'pause ', 'partition ']],
  ['A g', ['A get ']],
  ['get ', ['get "red bike" ', 'get car ']],
  ['get "red b', ['get "red bike" ']],
  ['get car ', []],
  ['A release d', ['A release door ']],
  ['heal;restart ', ['heal;restart S2 ']],
  ['crash l', ['crash leader ']],
  ['crash b', ['crash "Bank, Ltd" ']],
  [
    'partition A leader pause S2 ',
    ['partition A leader pause S2 "Bank, Ltd" ', 'partition A leader pause S2 | '],
  ],
  ['drop leader a ', ['drop leader a "get response" ']],
  ['hold S1 A "get response" ', ['hold S1 A "get response" 1 ']],
  ['nonsense ', []],
])('“%s” is completed', (line, lines) => {
  expect(completeLine(line, status, earlier).items.map((item) => item.line)).toEqual(lines);
});

test('completion explains the statement that is being written', () => {
  expect(completeLine('heal; A put ', status, []).usage).toBe('put ‹key› ‹value›: Does a put');
});

test('an example never repeats a value', () => {
  expect(fillExample('v#', 'put', earlier)).toBe('v3');
  expect(fillExample('v#', 'update', earlier)).toBe('v1');
});
