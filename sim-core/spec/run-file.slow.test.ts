/** A run file round-trips, and any other input is rejected with an error message. */
import * as fc from 'fast-check';
import { expect, it, test } from 'vitest';
import { anyIntervention } from '../testing/any-intervention.ts';
import { anyText } from '../testing/any-text.ts';
import { writeLink, type Link } from './link.ts';
import { MAX_LINK_LENGTH, RESERVED } from './link-fields.ts';
import { MAX_RUN_FILE_SIZE, readRunFile, writeRunFile } from './run-file.ts';

const word = fc.stringMatching(/^[a-z0-9]{1,8}(-[a-z0-9]{1,8}){0,2}$/);
const parameter = fc
  .stringMatching(/^[a-z][a-z0-9-]{0,9}$/)
  .filter((name) => !(RESERVED as readonly string[]).includes(name));

const link: fc.Arbitrary<Link> = fc.record(
  {
    spec: fc.record({
      scenario: word,
      variant: word,
      parameters: fc.dictionary(parameter, fc.oneof(fc.integer(), anyText), {
        maxKeys: 4,
        noNullPrototype: true,
      }),
      seed: fc.nat(0xffffffff),
      interventions: fc.array(anyIntervention, { maxLength: 8 }),
    }),
    view: fc.record(
      {
        at: fc.nat(1_000_000),
        claim: word,
        find: fc.string({ unit: 'grapheme', maxLength: 40 }),
        theme: fc.constantFrom('light', 'dark'),
      },
      { requiredKeys: [] },
    ),
    fingerprint: fc.stringMatching(/^[0-9a-f]{16}$/),
    format: fc.integer({ min: 1, max: 999 }),
  },
  { requiredKeys: ['spec', 'view'] },
);

it('round-trips', async () => {
  await fc.assert(
    fc.property(link, fc.string(), (written, title) => {
      fc.pre(writeLink(written).length <= MAX_LINK_LENGTH);
      expect(readRunFile(writeRunFile(written, title))).toEqual({ ok: true, value: written });
    }),
    { numRuns: 60 },
  );
});

it('returns a run or an error message for any text or JSON', async () => {
  const data = fc.oneof(
    fc.jsonValue(),
    fc.jsonValue().map((spec) => ({ ...VALID_FILE, spec })),
  );
  await fc.assert(
    fc.property(
      fc.oneof(
        fc.string(),
        data.map((one) => JSON.stringify(one)),
      ),
      expectRunOrError,
    ),
    { numRuns: 150 },
  );
});

it('handles a file that is truncated or has one character changed', async () => {
  const text = JSON.stringify(VALID_FILE);
  await fc.assert(
    fc.property(fc.nat(text.length), fc.string({ maxLength: 1 }), (at, put) => {
      expectRunOrError(text.slice(0, at));
      expectRunOrError(text.slice(0, at) + put + text.slice(at + 1));
    }),
    { numRuns: 100 },
  );
});

const VALID_FILE = {
  format: 'lightcone-run',
  version: 1,
  title: 'A counter: compare and swap',
  spec: { scenario: 'store/counter', variant: 'compare-and-swap', seed: 7 },
  view: { at: 12 },
  fingerprint: '0123456789abcdef',
  engine: 1,
};

const VALID_RESULT = readRunFile(JSON.stringify(VALID_FILE));

test.each<readonly [string, string]>([
  ['a trailing comma and a comment', JSON.stringify(VALID_FILE).replace(/}$/, ',} // mine')],
  ['a byte order mark', `\ufeff${JSON.stringify(VALID_FILE)}`],
  [
    'numbers in quotes',
    JSON.stringify({
      ...VALID_FILE,
      version: '1',
      engine: ' 1 ',
      spec: { ...VALID_FILE.spec, seed: '7' },
      view: { at: '12' },
    }),
  ],
  [
    'upper case and spaces',
    JSON.stringify({ ...VALID_FILE, format: ' Lightcone-Run', fingerprint: ' 0123456789ABCDEF ' }),
  ],
])('accepts %s', (_, text) => {
  expect(VALID_RESULT.ok).toBe(true);
  expect(readRunFile(text)).toEqual(VALID_RESULT);
});

it('accepts quoted numbers and booleans, and leaves strings unchanged', async () => {
  await fc.assert(
    fc.property(link, (written) => {
      fc.pre(writeLink(written).length <= MAX_LINK_LENGTH);
      const text = JSON.stringify(quoteAll(JSON.parse(writeRunFile(written, ''))));
      expect(readRunFile(text)).toEqual({ ok: true, value: written });
    }),
    { numRuns: 40 },
  );
});

test('a numeric node name stays a string, while view fields are converted', () => {
  const file = { ...withEdit({ from: '1', n: '2' }), view: { speed: '0.5', cone: 'False' } };
  expect(readRunFile(JSON.stringify(file)).value).toMatchObject({
    spec: { interventions: [{ from: '1', n: 2 }] },
    view: { speed: 0.5, cone: false },
  });
});

test('a null field is an omitted field, except in the data of a pattern', () => {
  const when = { kind: 'send', data: { leader: null } };
  const fault = { type: 'crash', node: 'A' };
  const edit = { do: 'when', when: { ...when, node: null }, fault: { ...fault, unsynced: null } };
  const spec = { scenario: 'a/b', variant: null, seed: null, parameters: { think: null } };
  const file = {
    ...VALID_FILE,
    title: null,
    fingerprint: null,
    engine: null,
    view: { at: null, against: null },
    spec: { ...spec, interventions: [{ ...edit, times: null, by: null }] },
  };
  expect(readRunFile(JSON.stringify(file)).value).toEqual({
    spec: { scenario: 'a/b', parameters: {}, interventions: [{ do: 'when', when, fault }] },
    view: {},
  });
  const bare = { ...file, view: null, spec: { ...spec, parameters: null, interventions: null } };
  expect(readRunFile(JSON.stringify(bare)).value).toEqual({
    spec: { scenario: 'a/b', parameters: {}, interventions: [] },
    view: {},
  });
});

test('an unknown field is ignored with a notice', () => {
  const read = readRunFile(JSON.stringify({ ...VALID_FILE, note: 'for monday', homework: 3 }));
  expect(read).toEqual({
    ok: true,
    value: {
      ...(VALID_RESULT.ok ? VALID_RESULT.value : {}),
      notices: [
        'A run has no field “note”. It is ignored.',
        'A run has no field “homework”. It is ignored.',
      ],
    },
  });
});

test.each<readonly [object | string, RegExp]>([
  ['', /cannot be read as a run. Line 1, column 1: a value was expected/],
  ['[]', /does not contain a JSON object/],
  ['{"format":\n"lightcone-run"', /Line 2, column 16: “,” or “}” was expected, but the input ends/],
  [
    { ...VALID_FILE, format: 'lightcone-history' },
    /should be lightcone-run, not “lightcone-history”/,
  ],
  [{ ...VALID_FILE, version: 2 }, /newer version of Lightcone \(file version 2\)/],
  [{ ...VALID_FILE, version: 'one' }, /version of this file should be 1/],
  [{ ...VALID_FILE, vesion: 1 }, /no field “vesion”\. Did you mean version, \w+ or \w+\?/],
  [{ ...VALID_FILE, title: 7 }, /title should be a string/],
  [{ ...VALID_FILE, fingerprint: 'abc' }, /fingerprint should be 16 hexadecimal digits/],
  [{ ...VALID_FILE, engine: 1.5 }, /engine should be a whole number/],
  [{ ...VALID_FILE, spec: { ...VALID_FILE.spec, seed: -1 } }, /seed must not be negative/],
  [
    { ...VALID_FILE, spec: { ...VALID_FILE.spec, code: 'alert(1)' } },
    /The code in this link is damaged/,
  ],
  [
    { ...VALID_FILE, spec: { ...VALID_FILE.spec, script: 'alert(1)' } },
    /with only the fields scenario/,
  ],
  [{ ...VALID_FILE, spec: { ...VALID_FILE.spec, parameters: { seed: 1 } } }, /“seed” is reserved/],
  [
    { ...VALID_FILE, spec: { ...VALID_FILE.spec, scenario: 'javascript:alert(1)' } },
    /lesson should be/,
  ],
  [withCondition(true), /parameter should be a whole number or a string, not this boolean/],
  [withEdit({ n: 'first' }), /message number in an intervention should be .* not “first”/],
  [withEdit({ n: '1.5' }), /message number in an intervention should be a whole number/],
  [withEdit({ n: null }), /message number in an intervention is missing/],
  [withEdit({ by: 5 }), /A drop has no field “by”/],
  [{ ...VALID_FILE, spec: { ...VALID_FILE.spec, interventions: [null] } }, /needs a “do” field/],
  [withCondition('a\tb'), /“condition” should have no line breaks, tabs or other control/],
  [withCondition('\ud83d'), /“condition” should not contain half of a character/],
  [withCondition('x'.repeat(201)), /“condition” should have at most 200 characters, not 201/],
  [{ ...VALID_FILE, view: { theme: 'red' } }, /theme should be light or dark/],
  [' '.repeat(MAX_RUN_FILE_SIZE + 1), /400001 bytes\. The maximum for a run file is 400000/],
])('%j is rejected', (file, sentence) => {
  const text = typeof file === 'string' ? file : JSON.stringify(file);
  expect(readRunFile(text)).toMatchObject({ ok: false, error: expect.stringMatching(sentence) });
});

/**
 * Turns every scalar into a string, except in pattern data and parameters. Those may really be
 * strings, so quoting would change their meaning.
 */
function quoteAll(value: unknown, key = ''): unknown {
  if (key === 'data' || key === 'parameters') return value;
  if (typeof value !== 'object' || value === null) return String(value);
  if (Array.isArray(value)) return value.map((one) => quoteAll(one));
  return Object.fromEntries(
    Object.entries(value).map(([name, one]) => [name, quoteAll(one, name)]),
  );
}

function withEdit(fields: object): object {
  const drop = { do: 'drop', from: 'A', to: 'B', type: 'put', n: 0, copy: 0, ...fields };
  return { ...VALID_FILE, spec: { ...VALID_FILE.spec, interventions: [drop] } };
}

function withCondition(condition: unknown): object {
  return { ...VALID_FILE, spec: { ...VALID_FILE.spec, parameters: { condition } } };
}

function expectRunOrError(text: string): void {
  const result = readRunFile(text);
  if (result.ok) expect(writeLink(result.value)).toMatch(/^#\//);
  else expect(result.error).toMatch(/^[“A-Z][^\n]{10,300}[.?]$/);
}
