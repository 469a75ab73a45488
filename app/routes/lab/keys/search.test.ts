import { expect, it } from 'vitest';
import { searchCommands } from './search.ts';

const groups = [
  group('Here', 'Master crashes at 40 ms', 'Master is paused at 40 ms'),
  group('Select a tool', 'Tool: crash a node'),
  group('A, at 40 ms', 'A is paused at 40 ms', 'A crashes at 40 ms'),
];

it('finds the commands that contain all words, in any order', () => {
  expect(titles('paused ma')).toEqual(['Master is paused at 40 ms']);
  expect(titles('paused nothing')).toEqual([]);
  expect(titles(' ')).toHaveLength(5);
});

it('ranks commands on the named node first', () => {
  expect(titles('crash a')[0]).toBe('A crashes at 40 ms');
  expect(titles('crash')[0]).toBe('Master crashes at 40 ms');
});

it('treats special characters literally', () => {
  expect(titles('(a')).toEqual([]);
});

function group(name, ...words) {
  return { name, commands: words.map((title) => ({ title, act: () => {} })) };
}

function titles(search) {
  return searchCommands(groups, search).flatMap(({ commands }) =>
    commands.map(({ title }) => title),
  );
}
