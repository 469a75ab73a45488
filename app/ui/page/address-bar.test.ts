import { afterEach, expect, it, vi } from 'vitest';
import { canWrite, writeHash } from './address-bar.ts';

afterEach(() => vi.unstubAllGlobals());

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

it.each(['throws', 'is silent'])('reports a refusal by a browser that %s', (manner) => {
  vi.stubGlobal('location', { hash: '#/' });
  vi.stubGlobal('history', {
    replaceState() {
      if (manner === 'throws') throw new DOMException('Too often.', 'SecurityError');
    },
  });
  expect(writeHash('replace', '#/teach')).toBe('refused');
});
