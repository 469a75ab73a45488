import { deflateRawSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Intervention } from '../kernel/schedule/interventions.ts';
import { crash, heal, partition, restart } from '../network/faults.ts';
import { anyIntervention } from '../testing/any-intervention.ts';
import { anyText } from '../testing/any-text.ts';
import { writeLink, type Link } from './link.ts';
import { MAX_LINK_LENGTH, RESERVED } from './link-fields.ts';
import { packInterventions, unpackInterventions } from './pack-interventions.ts';
import { parseInterventions, parseLink } from './schema.ts';

const word = fc.stringMatching(/^[A-Za-z0-9]{1,8}(-[a-z0-9]{1,8}){0,3}$/);
const scenario = fc.stringMatching(/^[a-z0-9]{1,8}(\/[a-z0-9]{1,8}(-[a-z0-9]{1,8}){0,3})?$/);
const number = (max: number) => fc.integer({ min: 0, max });
const parameterName = fc
  .stringMatching(/^[a-z][a-z0-9-]{0,9}$/)
  .filter((name) => !(RESERVED as readonly string[]).includes(name));
const view = fc.record(
  {
    at: number(1_000_000),
    time: number(3_600_000_000),
    selected: number(1_000_000),
    from: number(3_600_000_000),
    until: number(3_600_000_000),
    tab: word,
    cone: fc.boolean(),
    all: fc.constant(true),
    claim: word,
    speed: fc.constantFrom(0.01, 0.07, 0.25, 0.5, 0.29, 1.1, 2, 4, 99.99),
    embed: fc.constant(true),
    theme: fc.constantFrom('light', 'dark'),
    axis: word,
    lanes: fc
      .uniqueArray(fc.stringMatching(/^\d{1,3}[hpfu]{0,2}$/), { minLength: 1, maxLength: 9 })
      .map((lanes) => lanes.join('-')),
    show: word,
    // Lone surrogates are excluded. They cannot be typed, and UTF-8 cannot encode them.
    find: fc.string({ unit: 'grapheme', minLength: 1, maxLength: 30 }),
    order: fc.integer({ min: 1, max: 99 }),
    screen: fc.constantFrom('live', 'lab'),
    against: fc
      .record(
        {
          variant: word,
          seed: number(0xffffffff),
          interventions: fc.array(anyIntervention, { maxLength: 3 }),
          apart: fc.constant(true),
          from: number(999_999),
          until: number(999_999),
          under: fc.constant(true),
        },
        { requiredKeys: [] },
      )
      .filter((against) => Object.keys(against).length > 0),
  },
  { requiredKeys: [] },
);

const link: fc.Arbitrary<Link> = fc.record(
  {
    spec: fc.record(
      {
        scenario,
        variant: word,
        parameters: fc.dictionary(parameterName, fc.oneof(fc.maxSafeInteger(), anyText), {
          maxKeys: 8,
          noNullPrototype: true,
        }),
        seed: number(0xffffffff),
        interventions: fc.array(anyIntervention, { maxLength: 12 }),
        ends: number(3_600_000_000),
        open: fc.constant(true),
      },
      { requiredKeys: ['scenario', 'variant', 'parameters', 'seed', 'interventions'] },
    ),
    view,
    fingerprint: fc.stringMatching(/^[0-9a-f]{16}$/),
    format: fc.integer({ min: 1, max: 999 }),
  },
  { requiredKeys: ['spec', 'view'] },
);

const plain: Link = {
  spec: {
    scenario: 'store/put-versus-update',
    variant: 'both-update',
    parameters: { think: 60 },
    seed: 7,
    interventions: [],
  },
  view: { at: 12 },
  fingerprint: '0123456789abcdef',
  format: 1,
};
const plainText =
  '#/store/put-versus-update?variant=both-update&seed=7&think=60&at=12&fp=0123456789abcdef&v=1';

/** Asserts that parsing yields a link that round-trips or a readable error, and never throws. */
function expectLinkOrError(text: string): void {
  const result = parseLink(text);
  if (!result.ok) expect(result.error).toMatch(/^[“A-Z][^\n]{10,300}[.?]$/);
  else expect(parseLink(writeLink(result.value))).toEqual(result);
}

describe('a link round-trips', () => {
  test('for any content', async () => {
    await fc.assert(
      fc.property(link, (link) => {
        const text = writeLink(link);
        fc.pre(text.length <= MAX_LINK_LENGTH);
        expect(parseLink(text)).toEqual({ ok: true, value: link });
      }),
    );
  });

  test('and never ends in punctuation', async () => {
    const withSeed = link.filter(({ spec }) => spec.seed !== undefined);
    await fc.assert(
      fc.property(withSeed, (one) => {
        expect(writeLink(one)).toMatch(/[A-Za-z0-9]$/);
      }),
    );
    const view = { find: 'kind_' };
    expect(writeLink({ spec: { scenario: 'a', parameters: {}, interventions: [] }, view })).toBe(
      '#/a?find=kind%5F',
    );
  });

  test('using only characters safe in email and in double-quoted shell words', async () => {
    // Special characters: $ ` ! \ " in bash, $ ` " in PowerShell, and ^ " and %name% in cmd.
    await fc.assert(
      fc.property(link, (link) => {
        expect(writeLink(link)).toMatch(/^#\/(?:[A-Za-z0-9/?&=._-]|%[0-9A-F]{2})+$/);
      }),
    );
  });

  test('and is readable for a simple run', () => {
    expect(writeLink(plain)).toBe(plainText);
    expect(parseLink(plainText)).toEqual({ ok: true, value: plain });
  });

  test('from a full URL, with or without the #, and with percent-encoding', () => {
    for (const text of [
      `https://example.org/a?b=c${plainText}`,
      plainText.slice(1),
      ` ${plainText}\n`,
      plainText.replaceAll('-', '%2D').replace('store/', 'store%2F'),
    ]) {
      expect(parseLink(text)).toEqual({ ok: true, value: plain });
    }
  });

  test('with tracking fields, and with HTML-escaped ampersands', () => {
    const tracking =
      '&utm_source=course&utm_medium=mail&utm_source=again&fbclid=IwAR0_x-9&gclid=Cj0';
    for (const text of [plainText + tracking, plainText.replaceAll('&', '&amp;')]) {
      expect(parseLink(text)).toEqual({ ok: true, value: plain });
    }
    expect(parseLink(`${plainText}&autm_source=x`)).toMatchObject({ ok: false });
  });

  test('after an email program encoded it or included trailing punctuation', () => {
    for (const text of [
      `#${encodeURIComponent(plainText.slice(1))}`,
      plainText.replace('?', '%3f').replaceAll('&', '%26').replaceAll('=', '%3d'),
      `${plainText}&mc_cid=0a1b&mc_eid=UNIQID&_hsenc=p2A&_hsmi=9&mkt_tok=x&msclkid=y`,
      `${plainText}.`,
      `${plainText}”).`,
    ]) {
      expect(parseLink(text)).toEqual({ ok: true, value: plain });
    }
  });

  test('after a chat program percent-encoded its delimiters', () => {
    const host = 'https://example.org/lightcone/';
    const escaped = encodeURIComponent(plainText);
    const delimiters = plainText.replace('#', '%23').replace('?', '%3F');
    for (const text of [
      `${host}${delimiters}`,
      `${host}${delimiters.replaceAll('&', '%26').replaceAll('=', '%3D')}`,
      `${host}${plainText.replace('#', '%23')}`,
      `${host}${escaped}`,
      `${host}${encodeURIComponent(escaped)}`,
      encodeURIComponent(`${host}${plainText}`),
      delimiters,
      delimiters.slice('%23'.length),
      `${host}#${escaped.slice('%23'.length)}`,
      plainText.replaceAll('&', '%26'),
      plainText.replaceAll('=', '%3D'),
      plainText.replaceAll('&', '%2526').replaceAll('=', '%253D'),
    ]) {
      expect([text, parseLink(text)]).toEqual([text, { ok: true, value: plain }]);
    }
  });

  test('with delimiters in the search text', () => {
    const found = { ...plain, view: { find: 'a#/b?c&d=e' } };
    const text = writeLink(found);
    expect(parseLink(text)).toEqual({ ok: true, value: found });
    expect(parseLink(text.slice(1))).toEqual({ ok: true, value: found });
    expect(parseLink(encodeURIComponent(text))).toEqual({ ok: true, value: found });
  });

  test('without the fields that default to the lesson’s', () => {
    const spec = { scenario: 'store/counter', parameters: {}, interventions: [] };
    expect(parseLink('#/store/counter')).toEqual({ ok: true, value: { spec, view: {} } });
    expect(writeLink({ spec, view: {} })).toBe('#/store/counter');
  });

  test('with one spelling for any order of parameters', () => {
    const spec = { ...plain.spec, parameters: { think: 60, clients: 3 } };
    const reversed = { ...plain.spec, parameters: { clients: 3, think: 60 } };
    expect(writeLink({ spec, view: {} })).toBe(writeLink({ spec: reversed, view: {} }));
  });

  test('with a lone surrogate in the search text replaced', () => {
    const text = writeLink({ ...plain, view: { find: 'a\ud800b' } });
    expect(parseLink(text)).toMatchObject({ ok: true, value: { view: { find: 'a\ufffdb' } } });
  });

  test('without default view settings', () => {
    const view = { all: false, embed: false, speed: 1 };
    expect(writeLink({ ...plain, view })).toBe(writeLink({ ...plain, view: {} }));
  });

  test('with a different engine format, which the caller checks', () => {
    const result = parseLink(plainText.replace('v=1', 'v=7'));
    expect(result).toEqual({ ok: true, value: { ...plain, format: 7 } });
  });
});

describe('any input yields a link or an error message', () => {
  test('random text', async () => {
    await fc.assert(fc.property(fc.string({ unit: 'binary', maxLength: 300 }), expectLinkOrError));
  });

  test('random queries', async () => {
    const key = fc.oneof(fc.constantFrom(...RESERVED), parameterName, fc.string());
    const value = fc.oneof(
      fc.string({ unit: 'binary' }),
      fc.integer().map(String),
      fc.base64String(),
    );
    const query = fc.array(fc.tuple(key, value), { maxLength: 6 });
    await fc.assert(
      fc.property(scenario, query, (scenario, query) => {
        expectLinkOrError(`#/${scenario}?${query.map((pair) => pair.join('=')).join('&')}`);
      }),
      { numRuns: 500 },
    );
  });

  test('valid links, truncated or with one character changed', async () => {
    await fc.assert(
      fc.property(link, fc.nat(), fc.string({ unit: 'binary', maxLength: 1 }), (link, at, put) => {
        const text = writeLink(link);
        const index = at % text.length;
        expectLinkOrError(text.slice(0, index));
        expectLinkOrError(text.slice(0, index) + put + text.slice(index + 1));
      }),
      { numRuns: 500 },
    );
  });

  test('arbitrary JSON in place of the interventions', async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), (value) =>
        expectLinkOrError(`#/a?x=${pack(JSON.stringify(value))}`),
      ),
      { numRuns: 300 },
    );
  });
});

describe('interventions in a link', () => {
  test('round-trip for every kind, with one spelling', async () => {
    await fc.assert(
      fc.property(anyIntervention, (one) => {
        const text = packInterventions([one]);
        const back = unpackInterventions(text, parseInterventions);
        expect(back).toEqual({ ok: true, value: [one] });
        expect(back.ok && packInterventions(back.value)).toBe(text);
        // The order of the fields does not matter.
        expect(packInterventions([reversed(one) as Intervention])).toBe(text);
      }),
      { numRuns: 500 },
    );
  });

  test('are compact', () => {
    const five: readonly Intervention[] = [
      { do: 'drop', from: 'S1', to: 'S2', type: 'AppendEntries', n: 17, copy: 0 },
      { do: 'fault', at: 400_000, fault: partition(['S1', 'S2'], ['S3', 'S4', 'S5']) },
      { do: 'fault', at: 900_000, fault: heal() },
      { do: 'when', when: { kind: 'fact', type: 'leads', nth: 2 }, fault: crash('$node') },
      { do: 'fault', at: 950_000, fault: restart('S1') },
    ];
    expect(packInterventions(five.slice(0, 1)).length).toBeLessThan(60);
    expect(packInterventions(five).length).toBeLessThan(400);
  });

  test('in format 1, which had only rows, are still parsed', () => {
    const rows = [
      ['drop', 'A', 'server', 'put', 0, 0],
      ['delay', 'A', 'server', 'put', 1, 0, 5000],
    ];
    const message = { from: 'A', to: 'server', type: 'put', copy: 0 };
    expect(unpackInterventions(pack(JSON.stringify(rows), 1), parseInterventions)).toEqual({
      ok: true,
      value: [
        { do: 'drop', ...message, n: 0 },
        { do: 'delay', ...message, n: 1, by: 5000 },
      ],
    });
  });
});

/** Returns the same data with its fields in reverse order. */
function reversed(data: unknown): unknown {
  if (Array.isArray(data)) return data.map(reversed);
  if (typeof data !== 'object' || data === null) return data;
  const fields = Object.entries(data).map(([name, value]) => [name, reversed(value)]);
  return Object.fromEntries(fields.reverse());
}

/** Packs arbitrary content in the same way as interventions. */
function pack(text: string | Buffer, format = 2): string {
  return `${format}.${deflateRawSync(text, { level: 9 }).toString('base64url')}`;
}

const row = (...fields: unknown[]) => `#/a?x=${pack(JSON.stringify([fields]))}`;

test.each([
  ['', /names no lesson/],
  ['#/', /names no lesson/],
  ['https://example.org/', /names no lesson/],
  ['#/Counter!', /lesson should be an id like store\/put-versus-update/],
  ['#/a?variant=b c', /variant should be a word/],
  ['#/a?variant=', /variant should be a word/],
  [`#/a?variant=${'b'.repeat(65)}`, /of at most 64 characters/],
  ['#/a?variant=%E4%B8%AD%E6%96%87', /not “中文”/],
  ['#/a?variant=%E4%B8', /not “%E4%B8”/],
  ['#/a?seed=-1', /seed must not be negative, but is -1/],
  ['#/a?seed=4294967296', /not 4294967296/],
  ['#/a?seed=1.5', /not 1\.5/],
  ['#/a?seed=7e3', /not “7e3”/],
  ['#/a?seed', /not “”/],
  ['#/a?seed=1&seed=2', /sets “seed” twice/],
  [
    '#/a?think=long',
    /“think” should be a whole number, not “long” \(text values begin with “t\.”\)/,
  ],
  ['#/a?think=9007199254740993', /“think” should be a whole number/],
  ['#/a?Think=1', /invalid field name “Think”/],
  ['#/a?__proto__=1', /invalid field name “__proto__”/],
  ['#/a?at=-3', /event “at”/],
  ['#/a?until=9000000000000000', /time “until”/],
  ['#/a?time=1.5', /time “time”/],
  ['#/a?all=off', /“all” is a flag/],
  ['#/a?speed=0', /speed should be a number from 0\.01 to 100/],
  ['#/a?cone=maybe', /“cone” is a flag/],
  ['#/a?embed&theme=sepia', /theme should be light or dark, not “sepia”/],
  ['#/a?theme=javascript:alert(1)', /theme should be light or dark/],
  ['#/a?lanes=0x', /lanes should be numbers with flags/],
  [`#/a?find=${'b'.repeat(201)}`, /search should be a string of up to 200 characters/],
  ['#/a?find=\ud800', /search should be a string/],
  ['#/a?order=-1', /The order/],
  ['#/a?with-seed=x', /seed of the compared run/],
  ['#/a?with-x=1.!', /damaged or cut off/],
  ['#/a?apart=no', /“apart” is a flag/],
  ['#/a?fp=123', /fingerprint “fp” should be 16 hexadecimal digits, not “123”/],
  ['#/a?v=one', /format “v”/],
  ['#/a?x=3.AAAA', /newer version of Lightcone\. Its interventions are in format 3/],
  ['#/a?x=0.AAAA', /unknown format “0”/],
  ['#/a?x=', /damaged or cut off/],
  ['#/a?x=1.', /damaged or cut off/],
  ['#/a?x=1.AAAA', /damaged or cut off/],
  ['#/a?x=1.!', /damaged or cut off/],
  [`#/a?x=${pack('{}')}`, /damaged or cut off/],
  [`#/a?x=${pack('[')}`, /damaged or cut off/],
  [`#/a?x=${pack('['.repeat(60_000))}`, /damaged or cut off/],
  [`#/a?x=${pack(Buffer.alloc(5_000_000))}`, /exceed the size limit/],
  [
    `#/a?x=${pack(JSON.stringify(Array(501).fill(['drop', 'A', 'B', 'put', 0, 0])))}`,
    /The interventions should be a list of at most 500/,
  ],
  [row('drop', 'A/store', 'B', 'put', 0, 0), /sender in an intervention .* not “A\/store”/],
  [row('drop', 'A', 'B\ud800', 'put', 0, 0), /receiver in an intervention/],
  [row('drop', 'A', 'B', 'put\ud800', 0, 0), /message type in an intervention/],
  [row('drop', 'A', 'B', 'pu\nt', 0, 0), /message type in an intervention/],
  [row('drop', 'A', 'B', 'put', -1, 0), /message number in an intervention/],
  [row('drop', 'A', 'B', 'put', 0), /copy in an intervention is missing/],
  [row('drop', 'A', 'B', 'put', 0, 0, 5), /A drop has no field “more”/],
  [row('delay', 'A', 'B', 'put', 0, 0), /delay in an intervention/],
  [row('delay', 'A', 'B', 'put', 0, 0, 5, 6), /A delay has no field “more”/],
  [row('dorp', 'A', 'B', 'put', 0, 0), /Unknown intervention “dorp”\. Did you mean drop,/],
  [row('explode', 'A', 'B', 'put', 0, 0), /“explode”\. Did you mean \w+, \w+ or \w+\?/],
  [`#/a?${'a=1&'.repeat(3000)}`, /characters long/],
])('$0 is rejected', (text, sentence) => {
  expectLinkOrError(text);
  expect(parseLink(text)).toMatchObject({ ok: false, error: expect.stringMatching(sentence) });
});
