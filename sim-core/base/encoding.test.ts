import { expect, test } from 'vitest';
import { detectBomEncoding } from './encoding.ts';

test.each([
  [[], 'utf-8'],
  [[0x7b, 0x22], 'utf-8'],
  [[0xef, 0xbb, 0xbf, 0x7b], 'utf-8'],
  [[0xff, 0xfe, 0x7b, 0], 'utf-16le'],
  [[0xfe, 0xff, 0, 0x7b], 'utf-16be'],
  [[0x7b, 0, 0x22, 0], 'utf-16le'],
  [[0, 0x7b, 0, 0x22], 'utf-16be'],
] as const)('%j is %s', (bytes, encoding) => {
  expect(detectBomEncoding(Uint8Array.from(bytes))).toBe(encoding);
});
