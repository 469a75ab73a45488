/** Links and run files that carry a protocol's source, choices and crash points. */
import { describe, expect, it } from 'vitest';
import { writeLink } from './link.ts';
import { parseLink } from './schema.ts';
import { packCode, unpackCode } from './protocol-code.ts';
import { PROTOCOL_ID } from './protocol-link.ts';
import { readRunFile, writeRunFile } from './run-file.ts';
import { MAX_BUNDLE_BYTES } from './protocol-source.ts';

const SOURCE = 'export default "Żółw 🐢";\n';
const toLink = (step: object) => ({
  spec: {
    scenario: PROTOCOL_ID,
    code: packCode(SOURCE),
    variant: 'main',
    seed: 3,
    parameters: { nodes: 2 },
    interventions: [{ do: 'steps', steps: [{ take: 'start a', ...step }] }],
  },
  view: {},
});

describe('a run with code', () => {
  const link = toLink({ choices: ['yes', '{"a":1}'], crashAt: 2 });

  it('survives a link and a run file', () => {
    expect(parseLink(writeLink(link))).toEqual({ ok: true, value: link });
    expect(readRunFile(writeRunFile(link, 'Title'))).toMatchObject({ ok: true, value: link });
    expect(unpackCode(link.spec.code)).toEqual({ ok: true, value: SOURCE });
  });

  it.each([{ choices: 'yes' }, { choices: [1] }, { crashAt: 0 }, { crashAt: 'first' }])(
    'is refused with the step %j',
    (step) => {
      const refusal = { ok: false, error: expect.stringMatching(/choices|crashAt/) };
      expect(parseLink(writeLink(toLink(step)))).toEqual(refusal);
      expect(readRunFile(writeRunFile(toLink(step), 'Title'))).toEqual(refusal);
    },
  );
});

it.each([
  ['cut off', packCode(SOURCE).slice(0, -6), /damaged or cut off/],
  ['not packed', SOURCE, /damaged or cut off/],
  ['in a later format', packCode(SOURCE, 3), /has format 3/],
  ['too large', packCode(' '.repeat(MAX_BUNDLE_BYTES + 1)), /larger than the limit/],
])('code is refused if it is %s', (_, code, error) => {
  expect(unpackCode(code)).toEqual({ ok: false, error: expect.stringMatching(error) });
});
