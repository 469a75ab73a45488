/** Command titles and typed commands. */
import { expect, it } from 'vitest';
import { sampleRun } from '../../../testing/sample-run.ts';
import { listCommands, typedCommand } from './commands.ts';

const run = sampleRun();

it('does not repeat a command’s name in its title', () => {
  const titles = listCommands(run).flatMap(({ commands }) => commands.map(({ title }) => title));
  expect(titles.length).toBeGreaterThan(50);
  expect(titles.filter((title) => /^(\w{4,})\b[^:]*: .*\b\1/i.test(title))).toEqual([]);
});

it('reads a number as a seed, unless it is the current seed', () => {
  expect(typedCommand(run, ' seed 12')?.title).toBe('Open seed 12');
  expect(typedCommand(run, `${run.spec.seed}`)).toBeNull();
  expect(typedCommand(run, 'crash')).toBeNull();
});
