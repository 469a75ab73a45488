import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Json } from '../../../sim-core/base/json.ts';
import { read } from './shape.ts';

const readExample = (data: unknown) =>
  read(
    { term: 'number', index: 'number?', voters: ['string'], next: { '*': { at: 'number' } } },
    data as Json,
  );

test('data of the right shape is unchanged, including its other fields', () => {
  const data = { term: 2, index: 0, voters: ['S1'], next: { S2: { at: 3, by: 'A' } }, led: true };
  expect(readExample(data)).toEqual(data);
});

test('a mistyped value becomes empty, and its neighbours are kept', () => {
  const data = { term: 'two', index: [], voters: [1, {}, 'S3'], next: { S2: null, S3: { at: 4 } } };
  expect(readExample(data)).toEqual({
    term: 0,
    index: null,
    voters: ['1', '', 'S3'],
    next: { S2: { at: 0 }, S3: { at: 4 } },
  });
});

test('any data is read as the shape’s type', async () => {
  const json = fc.jsonValue({ maxDepth: 2 });
  await fc.assert(
    fc.property(fc.oneof(json, fc.record({ term: json, voters: json, next: json })), (data) => {
      const { term, voters, next } = readExample(data);
      expect(term).toBeTypeOf('number');
      for (const voter of voters) expect(voter).toBeTypeOf('string');
      for (const { at } of Object.values(next)) expect(at).toBeTypeOf('number');
    }),
  );
});
