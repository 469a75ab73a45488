import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { repairLink, trimPunctuation } from '../../spec/repair-link.ts';
import { readSketchLink, writeSketchLink } from './link.ts';

const follow = (link) => readSketchLink(repairLink(trimPunctuation(link)).replace(/^.*?\?/, ''));

test('a link keeps any text, also after the repairs that every link gets', async () => {
  const pieces = fc.constantFrom(...'\n\r\t +%&#?=>|:.)-é😀', '%0A', '&amp;', '\\u0026', 'text=');
  await fc.assert(
    fc.property(fc.array(pieces), (parts) => {
      const link = {
        text: parts.join(''),
        kind: 'logs',
        level: 2,
        seed: 0,
        ask: true,
        cell: 'a b',
      };
      expect(follow(writeSketchLink(link))).toMatchObject(link);
    }),
  );
});

test('a link can be typed, and ignores what it does not know', () => {
  expect(follow('#/sketch?level=9&seed=-1&kind=x&ask&text=A:+Rx?a%0AB:+%ff&utm_source=x')).toEqual({
    text: 'A: Rx?a\nB: %ff',
    ask: true,
    embed: false,
    present: false,
  });
});
