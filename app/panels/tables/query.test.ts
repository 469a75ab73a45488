/** Tests of the query parser and its error messages. */
import * as fc from 'fast-check';
import { describe, expect, it, test } from 'vitest';
import { unreachable } from '../../../sim-core/base/assert.ts';
import { EVENT_KINDS } from '../../../sim-core/trace/event.ts';
import {
  NUMBER_FIELDS,
  NAME_FIELDS,
  parseQuery,
  SIDES,
  tokenize,
  quoteValue,
  type Term,
} from './query.ts';

const plain = fc.string({ unit: 'grapheme', maxLength: 12 }).filter((text) => !/["\s]/.test(text));
const value = fc
  .tuple(plain, fc.constantFrom('', ' ', '  '), plain)
  .map((pieces) => pieces.join('x'));
const isNot = fc.boolean();

const term: fc.Arbitrary<Term> = fc.oneof(
  fc.record({ by: fc.constant('text'), words: value.map((one) => one.toLowerCase()), not: isNot }),
  fc.record({
    by: fc.constant('name'),
    field: fc.constantFrom(...NAME_FIELDS).filter((field) => field !== 'kind'),
    value,
    not: isNot,
  }),
  fc.record({
    by: fc.constant('name'),
    field: fc.constant('kind'),
    value: fc.constantFrom(...EVENT_KINDS),
    not: isNot,
  }),
  fc.record({
    by: fc.constant('number'),
    field: fc.constantFrom(...NUMBER_FIELDS),
    is: fc.constantFrom('=', '!=', '<', '<=', '>', '>='),
    value: fc.nat(999_999_999),
  }),
  fc.record({
    by: fc.constant('cone'),
    side: fc.constantFrom(...SIDES),
    of: fc.option(fc.nat(999_999_999)),
    not: isNot,
  }),
);

describe('the search field', () => {
  it('parses every term that it formats', async () => {
    await fc.assert(
      fc.property(fc.array(term, { maxLength: 5 }), (terms) => {
        expect(parseQuery(terms.map(writeTerm).join(' '))).toEqual({ terms, errors: [] });
      }),
    );
  });

  it('returns terms and error messages for any input, and never throws', async () => {
    const piece = fc.constantFrom(
      'node',
      'at',
      'past',
      'kind',
      'S1',
      '12',
      'ms',
      '=',
      '!',
      '<',
      '>',
      ':',
      '"',
      '-',
      ' ',
      '\ud800',
      '\u0000',
      '\n',
      '\u202e',
      '中',
      '🂡',
      '<b>',
      '%',
      '\\',
    );
    const typed = fc.array(piece, { maxLength: 12 }).map((pieces) => pieces.join(''));
    await fc.assert(
      fc.property(typed, (text) => {
        const { terms, errors } = parseQuery(text);
        expect(terms.length + errors.length).toBe(tokenize(text).length);
        for (const error of errors) expect(error).toMatch(/^[“A-Z].*[.?]$/u);
      }),
    );
  });

  it('records the position of each token', () => {
    expect(tokenize(' node="a b"  c')).toEqual([
      { text: 'node="a b"', from: 1, until: 11 },
      { text: 'c', from: 13, until: 14 },
    ]);
  });
});

test.each<readonly [string, Term]>([
  ['node=S1', { by: 'name', field: 'node', value: 'S1', not: false }],
  ['Node:S1', { by: 'name', field: 'node', value: 'S1', not: false }],
  ['kind!=send', { by: 'name', field: 'kind', value: 'send', not: true }],
  ['-kind=send', { by: 'name', field: 'kind', value: 'send', not: true }],
  ['-kind!=send', { by: 'name', field: 'kind', value: 'send', not: false }],
  ['type="watch event"', { by: 'name', field: 'type', value: 'watch event', not: false }],
  ['at>12ms', { by: 'number', field: 'at', is: '>', value: 12_000 }],
  ['at<=12.5', { by: 'number', field: 'at', is: '<=', value: 12_500 }],
  ['at<1.5s', { by: 'number', field: 'at', is: '<', value: 1_500_000 }],
  ['at=40us', { by: 'number', field: 'at', is: '=', value: 40 }],
  ['-event>100', { by: 'number', field: 'event', is: '<=', value: 100 }],
  ['-at<1ms', { by: 'number', field: 'at', is: '>=', value: 1000 }],
  ['lost', { by: 'text', words: 'lost', not: false }],
  ['-Lost', { by: 'text', words: 'lost', not: true }],
  ['"past"', { by: 'text', words: 'past', not: false }],
  ['-', { by: 'text', words: '-', not: false }],
  ['past', { by: 'cone', side: 'past', of: null, not: false }],
  ['-future=42', { by: 'cone', side: 'future', of: 42, not: true }],
])('parses %s', (text, found) => {
  expect(parseQuery(text)).toEqual({ terms: [found], errors: [] });
});

test.each([
  ['nod=S1', 'Unknown field “nod”. Did you mean node?'],
  ['colour=red', /^Unknown field “colour”\. The fields are node, kind, type, .*copy\.$/],
  ['=S1', /starts with a field/],
  ['node=', '“node” needs a value after =.'],
  ['node>S1', '“node” is a name. Compare it with = or !=.'],
  ['kind=loose', 'Unknown kind “loose”. Did you mean lose?'],
  ['at>soon', '“at” must be a time such as 12ms or 1.5s, not “soon”.'],
  ['event=1.5', '“event” must be an integer, not “1.5”.'],
  ['past>3', 'Use past alone or with an event number, as in past=42.'],
  ['""', 'These quotes are empty.'],
])('rejects %s and keeps the other terms', (text, message) => {
  const { terms, errors } = parseQuery(`${text} node=S1`);
  expect(terms).toHaveLength(1);
  expect(errors).toEqual([typeof message === 'string' ? message : expect.stringMatching(message)]);
});

/** Formats a term so that `parseQuery` returns it unchanged. */
function writeTerm(term: Term): string {
  switch (term.by) {
    case 'text':
      return `${term.not ? '-' : ''}"${term.words}"`;
    case 'name':
      return `${term.field}${term.not ? '!=' : '='}${quoteValue(term.value)}`;
    case 'number':
      return `${term.field}${term.is}${term.field === 'at' ? `${term.value}us` : term.value}`;
    case 'cone':
      return `${term.not ? '-' : ''}${term.side}${term.of === null ? '' : `=${term.of}`}`;
    default:
      return unreachable(term);
  }
}
