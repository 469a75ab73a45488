import { beforeEach, expect, test, vi } from 'vitest';
import { CARDS } from '../../../scenarios/cards.ts';
import { writeLink } from '../../../sim-core/spec/link.ts';
import { RESERVED } from '../../../sim-core/spec/link-fields.ts';
import { parseLink } from '../../../sim-core/spec/schema.ts';

let parser: typeof import('./link-parser.ts');

beforeEach(async () => {
  vi.resetModules();
  parser = await import('./link-parser.ts');
});

test('the link of every variant is parsed without the schemas', () => {
  for (const { id: scenario, seed, variants } of CARDS) {
    for (const { id: variant } of variants) {
      const hash = writeLink({
        spec: { scenario, variant, seed, parameters: { think: 60 }, interventions: [] },
        view: { at: 12, from: 0, until: 60_000_000, axis: 'story', cone: false },
        fingerprint: '0123456789abcdef',
        format: 1,
      });
      expect(parser.tryParseLink(hash), hash).toEqual(parseLink(hash));
    }
  }
});

test('a link that is parsed without the schemas has the same result with them', () => {
  const numbers = Array.from({ length: 18 }, (_, digits) => '9'.repeat(digits));
  const words = [
    '0',
    '07',
    '-1',
    '1.5',
    'a',
    'a-',
    'A.b',
    'a--b',
    'off',
    'dark',
    't.',
    'a'.repeat(65),
  ];
  const values = ['', ...[...numbers, ...words].map((value) => `=${value}`)];
  const names = [...RESERVED, 'think', 'code', 'constructor', '9', 'n'.repeat(33), 'check.crashes'];
  const queries = [
    ...names.flatMap((name) => values.map((value) => name + value)),
    ...[32, 33].map((length) => Array.from({ length }, (_, n) => `p${n}=1`).join('&')),
    'seed=1&seed=2',
    'seed=1?at=x',
  ];
  const links = ['a/b', 'playground/protocol', 'a/b-', 'A/b', `a/${'b'.repeat(63)}`]
    .flatMap((path) => queries.map((query) => `#/${path}?${query}`))
    .filter((hash) => parser.tryParseLink(hash) !== null);
  expect(links.length).toBeGreaterThan(500);
  for (const hash of links) expect(parser.tryParseLink(hash), hash).toEqual(parseLink(hash));
});

test('any other link is parsed once the schemas have loaded', async () => {
  const hash = '#/store/counter?seed=many';
  expect(parser.tryParseLink(hash)).toBeNull();
  await parser.loadLinkParser();
  expect(parser.tryParseLink(hash)).toEqual(parseLink(hash));
});
