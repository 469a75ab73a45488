import { expect, it } from 'vitest';
import { ROOT } from '../../tools/command.ts';
import { measureCommand } from './measure-command.ts';

it('a command’s peak memory excludes that of the benchmark', () => {
  const ballast = Buffer.alloc(600 * 2 ** 20, 1);
  const { stdout, peakMegabytes } = measureCommand(ROOT, ['help']);
  expect(stdout).toContain('lightcone');
  expect(peakMegabytes).toBeGreaterThan(10);
  expect(peakMegabytes).toBeLessThan((0.75 * ballast.length) / 2 ** 20);
});
