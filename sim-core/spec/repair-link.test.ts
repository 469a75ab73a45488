import { expect, test } from 'vitest';
import { writeLink } from './link.ts';
import { repairLink } from './repair-link.ts';
import { parseLink } from './schema.ts';

const crash = { do: 'fault', at: 5000, fault: { type: 'crash', node: 'S1' } };
const spec = { scenario: 'raft/election', variant: 'a', seed: 17, interventions: [crash] };
const hash = writeLink({ spec: { ...spec, parameters: { rule: 'a & b?' } }, view: { at: 12 } });
const LINK = `https://example.org/sim/?a=b${hash}`;
const PARSED = parseLink(LINK);

test.each([
  '&amp;amp;',
  '&AMP;amp;amp;',
  '&#038;',
  '&#38;',
  '&#x26;',
  '&amp;#038;',
  '&#38;amp;',
  '&amp%3B',
  '&%23038;',
  '%26amp%3Bamp%3B',
  '\\u0026amp;',
])('%s stands for an ampersand', (escape) => {
  const link = '#/a/b?variant=c&seed=7&at=3';
  expect(parseLink(link.replaceAll('&', escape))).toEqual(parseLink(link));
});

test('any punctuation may be a numeric escape, also twice', () => {
  expect(PARSED).toMatchObject({ ok: true, value: { spec } });
  for (const write of [(code) => `&#${code};`, (code) => `&amp;#x${code.toString(16)};`]) {
    const escaped = LINK.replace(/\W/g, (mark) => write(mark.charCodeAt(0)));
    expect(parseLink(escaped)).toEqual(PARSED);
  }
});

test.each(['\n', '\r\n', ' \r\n', '\n    ', '\n> > ', '%0D%0A', '%0A%20'])(
  'a line may break anywhere with %j',
  (lineBreak) => {
    for (const link of [LINK, LINK.replaceAll('&', '&amp;')]) {
      for (let at = 1; at <= link.length - 1; at++) {
        const broken = link.slice(0, at) + lineBreak + link.slice(at);
        expect(parseLink(broken), broken).toEqual(PARSED);
      }
    }
  },
);

test.each(['\n  ', '\n> '])('a break with %j is repaired after a browser has read it', (gap) => {
  const link = '#/a/b?variant=cd&seed=17';
  for (let at = 2; at < link.length; at++) {
    const { hash: read } = new URL(
      `https://example.org/${link.slice(0, at)}${gap}${link.slice(at)}`,
    );
    expect(parseLink(read), read).toEqual(parseLink(link));
  }
});

test('a second query joins the first', () => {
  expect(parseLink(`${LINK}?utm_source=x&utm_medium=y?fbclid=z`)).toEqual(PARSED);
  expect(parseLink('#/a/b%3Fseed%3D7?utm_source=x')).toEqual(parseLink('#/a/b?seed=7'));
  expect(parseLink('#/a/b?seed=7?seed=7')).toEqual(parseLink('#/a/b?seed=7'));
  expect(parseLink('a/b?seed=7?present').value.view).toEqual({ present: true });
  expect(repairLink('#/teach?course=1.ab\ncd?gclid=1')).toBe('#/teach?course=1.abcd&gclid=1');
});

test.each([
  ['why?not', 'why?not'],
  ['why?utm_source=x', 'why'],
  ['a%0Ab', 'a\nb'],
  ['%26amp%3B%26%2338%3B', '&amp;&#38;'],
])('the search text %s keeps its meaning', (written, find) => {
  expect(parseLink(`#/a/b?find=${written}`).value.view).toEqual({ find });
});

test.each([
  '#/a/b?seed=7?seed=8',
  '#/a/b?seed=7\n\n8',
  '#/a/b?seed=7 8',
  '#/a/b?seed=7\nThanks',
  '#/a/b?seed=7\n#/a/b?seed=8',
  '#/a/b?seed=7&#8211;8',
])('%j is ambiguous, and is refused', (link) => {
  expect(parseLink(link).ok).toBe(false);
});
