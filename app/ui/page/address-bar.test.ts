import { expect, it } from 'vitest';
import { canWrite } from './address-bar.ts';

it('stays below Safari’s limit however long a key is held', () => {
  const times: number[] = [];
  for (let now = 0; now < 60_000; now += 33) {
    const recent = times.filter((at) => now - at < 10_000);
    if (canWrite(recent, now)) times.push(now);
    expect(times.filter((at) => now - at < 10_000).length).toBeLessThan(100);
  }
  // Writes still get through.
  expect(times.length).toBeGreaterThan(200);
});
