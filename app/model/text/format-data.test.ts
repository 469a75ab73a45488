import { expect, test } from 'vitest';
import { formatData } from './format-data.ts';

test('a client’s request without a command is shown as its fields', () => {
  const request = { clientId: 'A', sequenceNum: 2 };
  expect(formatData({ ...request, command: { op: 'write', value: 3 } })).toBe('write 3 (A#2)');
  expect(formatData({ ...request, command: null })).toBe('(clientId A, sequenceNum 2)');
});
