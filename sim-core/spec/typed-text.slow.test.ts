/**
 * Text parameters: which values are valid, and how they survive email, chat programs and shells.
 */
import * as fc from 'fast-check';
import { expect, it, test } from 'vitest';
import { anyText } from '../testing/any-text.ts';
import { writeLink, type ParsedLink } from './link.ts';
import { MAX_LINK_LENGTH } from './link-fields.ts';
import { parseLink } from './schema.ts';
import { MAX_TEXT_LENGTH, readText, validateText, writeText } from './typed-text.ts';

test.each([
  ['', 't'],
  ['7', 't.7'],
  ['worker:update:60%', 't.worker.update.60_25'],
  ['(worker:update:2 AND master:stop:1)', 't._28worker.update.2-AND-master.stop.1_29'],
  [' a::b  c. ', 't._20a_3A.b_20-c_2E_20'],
  ['*-_日', 't._2A_2D_5F_E6_97_A5'],
])('“%s” is encoded as %s', (text, written) => {
  expect(writeText(text)).toBe(written);
  expect(readText(written)).toBe(text);
});

it('round-trips, and is encoded with safe characters only', async () => {
  await fc.assert(
    fc.property(anyText, (text) => {
      expect(writeText(text)).toMatch(/^t(?:\.[A-Za-z0-9._-]*[A-Za-z0-9])?$/);
      // Some programs turn repeated hyphens or dots into a dash or an ellipsis.
      expect(writeText(text)).not.toMatch(/\.\.|--/);
      expect(readText(writeText(text))).toBe(text);
    }),
    { numRuns: 1000 },
  );
});

it('round-trips through a link that other programs have rewritten', async () => {
  const rewrites: Readonly<Record<string, (link: string) => string>> = {
    'percent signs for all that is no letter': (link) => `#${encodeURIComponent(link.slice(1))}`,
    'percent signs for some': (link) =>
      link.replace('?', '%3f').replaceAll('&', '%26').replaceAll('=', '%3d'),
    'percent signs for more': (link) => link.replaceAll('-', '%2D').replaceAll('_', '%5F'),
    'no percent signs': decodeURIComponent,
    'the source of a page': (link) => link.replaceAll('&', '&amp;'),
    'the end of a sentence': (link) => `${link}”).`,
    'a newsletter': (link) => `${link}&utm_source=course&mc_cid=0a1b`,
  };
  await fc.assert(
    fc.property(anyText, fc.boolean(), (text, isLast) => {
      const parameters = isLast ? { a: 7, condition: text } : { condition: text, think: 7 };
      const link: ParsedLink = {
        spec: { scenario: 'a/b', parameters, interventions: [] },
        view: {},
      };
      for (const [name, rewrite] of Object.entries(rewrites)) {
        expect(parseLink(rewrite(writeLink(link))), name).toEqual({ ok: true, value: link });
      }
    }),
    { numRuns: 300 },
  );
});

it('may be typed into the URL unencoded, after “t.”', () => {
  expect(parseLink('#/a?condition=t.worker:update:60%')).toMatchObject({
    value: { spec: { parameters: { condition: 'worker:update:60%' } } },
  });
});

it('has up to 200 characters, and the longest text fits in a link', () => {
  const longest = '🙂'.repeat(MAX_TEXT_LENGTH);
  expect(validateText(longest)).toBeNull();
  expect(validateText(`${longest}!`)).toBe('should have at most 200 characters, not 201');
  const spec = { scenario: 'a', parameters: { condition: longest }, interventions: [] };
  expect(writeLink({ spec, view: {} }).length).toBeLessThan(MAX_LINK_LENGTH / 3);
});

test.each([
  ['a\nb', /line breaks/],
  ['a\u0000', /control characters/],
  ['a\u0085', /control characters/],
  ['\ud83d', /half of a character/],
])('%j is rejected, both directly and in a link', (text, why) => {
  expect(validateText(text)).toMatch(why);
  // An unencoded line break only wraps the link.
  expect(parseLink(`#/a?condition=t.${text.replace('\n', '_0A')}b`)).toMatchObject({
    error: expect.stringMatching(why),
  });
});

test.each(['t._ZZ', 't.a_E6_97', 't.a_2'])('%s is rejected as damaged', (written) => {
  expect(parseLink(`#/a?condition=${written}`)).toEqual({
    ok: false,
    error: 'The text parameter “condition” in this link is damaged or cut off.',
  });
});
