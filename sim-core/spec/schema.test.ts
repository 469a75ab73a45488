/** Valid faults are accepted. The error for an invalid fault names the offending field. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { anyIntervention } from '../testing/any-intervention.ts';
import { parseInterventions } from './schema.ts';

test('every well-typed intervention is accepted unchanged', async () => {
  await fc.assert(
    fc.property(anyIntervention, (one) => {
      expect(parseInterventions([one])).toEqual({ ok: true, value: [one] });
    }),
    { numRuns: 500 },
  );
});

test('an extra or mistyped field is rejected with an error message', async () => {
  const badValues = fc.oneof(fc.constant(-1), fc.constant(0.5), fc.constant([]), fc.constant('\n'));
  await fc.assert(
    fc.property(anyIntervention, fc.nat(), badValues, (one, which, value) => {
      const fields = Object.keys(one);
      const field = fields[which % fields.length] ?? 'do';
      const result = parseInterventions([{ ...one, [field]: value }]);
      expectReadableError(result);
      expect(parseInterventions([{ ...one, stray: 1 }])).toMatchObject({
        error: expect.stringMatching(/has no field “stray”/),
      });
    }),
    { numRuns: 300 },
  );
});

test('any input yields a list or an error message', async () => {
  await fc.assert(
    fc.property(fc.array(fc.jsonValue()), (noise) => expectReadableError(parse(noise))),
  );
});

describe('a fault is rejected', () => {
  test.each<readonly [unknown, RegExp]>([
    [{ type: 'explode' }, /^Unknown fault “explode”\. Did you mean \w+, \w+ or \w+\?$/],
    [{ type: 'crahs', node: 'S1' }, /^Unknown fault “crahs”\. Did you mean crash, clog or heal\?$/],
    [{}, /^A fault needs a “type” field, one of: partition,/],
    [{ type: 'crash' }, /^The node of a crash is missing\.$/],
    [
      { type: 'crash', nod: 'S1', node: 'S1' },
      /^A crash has no field “nod”\. Did you mean node, type or unsynced\?$/,
    ],
    [{ type: 'crash', node: 'S1/raft' }, /^The node of a crash .* not “S1\/raft”\.$/],
    [
      { type: 'crash', node: 'S1', unsynced: 'kept' },
      /“unsynced” of a crash should be lost or torn/,
    ],
    [
      { type: 'restart', node: 'S1', disk: 'full' },
      /^The disk of a restart should be empty, not “full”\.$/,
    ],
    [{ type: 'clockStep', node: 'S1', by: 0.5 }, /“by” of a clock step.*whole number.*not 0\.5/],
    [{ type: 'clockDrift', node: 'S1', ppm: 600_000 }, /“ppm” of a clock drift.* 500000, not 600/],
    [{ type: 'clockDrift', node: 'S1', ppm: -999_001 }, /from -999000 to 500000, not -999001/],
    [
      { type: 'slowSync', node: 'S1', range: { low: 5, high: 1 } },
      /^The range of a slow sync should have a “low” no greater than its “high”\.$/,
    ],
    [
      { type: 'swizzle', nodes: [], over: 5 },
      /nodes of a swizzle should be a list of at least one/,
    ],
    [
      { type: 'swizzle', nodes: Array.from({ length: 65 }, (_, i) => `S${i}`), over: 5 },
      /nodes of a swizzle should be a list of .* at most 64/,
    ],
    [
      { type: 'liveness', core: ['S1', 'S1'] },
      /core of a liveness fault should name each node once/,
    ],
    [{ type: 'reset', between: ['S1', 'S1'] }, /^A reset needs two different nodes\.$/],
    [{ type: 'reset', between: ['S1'] }, /^A reset needs two different nodes\.$/],
    [partition({ type: 'groups', groups: [['S1']] }), /at least two groups/],
    [partition({ type: 'groups', groups: [['S1'], ['S1']] }), /cannot be in two groups/],
    [partition({ type: 'moat' }), /^Unknown partition “moat”\./],
    [partition({ type: 'drawn', shape: 'reaches', of: ['S1', 'S2'] }), /needs a “node”/],
    [
      partition({ type: 'bridge', node: 'S1', sides: [['S1'], ['S2']] }),
      /should be on neither side/,
    ],
    [rule({ type: 'loss', chance: { num: 3, of: 2 } }), /probability of a loss .* from 0 to 1/],
    [
      rule({ type: 'loss', chance: { num: 0, of: 0 } }),
      /“of” of the probability of a loss .* not 0\./,
    ],
    [rule({ type: 'loss', chance: { num: 1, of: 2_000_000 } }), /to 1000000, not 2000000/],
    [
      rule({ type: 'loss', chance: 0.5 }),
      /probability of a loss should be an object with the fields num, of/,
    ],
    [rule({ type: 'latency', latency: { shape: 'normal' } }), /Unknown latency shape “normal”/],
    [
      rule({ type: 'latency', latency: { shape: 'uniform', low: 2, high: 1 } }),
      /^A uniform latency should have a “low” no greater/,
    ],
    [
      rule({ type: 'latency', latency: { shape: 'uniform', low: 0, high: 5_000_000_000 } }),
      /^A uniform latency should span at most 4294967295 microseconds from “low” to “high”\.$/,
    ],
    [
      rule({ type: 'latency', latency: { shape: 'exponential', least: 0, mean: 5_000_000_000 } }),
      /^The mean of an exponential latency, .* not 5000000000\.$/,
    ],
    [
      { type: 'slowSync', node: 'S1', range: { low: 1, high: 36_000_000_000 } },
      /range of a slow sync should span at most 4294967295 microseconds/,
    ],
    [
      rule({ type: 'capacity', messages: 3, whenFull: 'wait' }),
      /“whenFull” of a capacity rule should be drop newest/,
    ],
  ])('%j', (fault, sentence) => {
    expect(parse([{ do: 'fault', at: 1, fault }])).toEqual({
      ok: false,
      error: expect.stringMatching(sentence),
    });
  });
});

const heal = { type: 'heal' };
const deep = [1, 2, 3, 4].reduce<object>((after) => ({ kind: 'heal', after }), { kind: 'heal' });
const timer = { node: 'S1', part: 'raft', timer: 'electionTimeout', key: '', n: 0 };

test.each<readonly [object, RegExp]>([
  [{ do: 'fault', at: -1, fault: heal }, /^The time of a fault \(“at”\).* negative, but is -1\.$/],
  [{ do: 'fault', at: 1.5, fault: heal }, /time of a fault.* not 1\.5\.$/],
  [{ do: 'when', when: { kind: 'boom' }, fault: heal }, /Unknown event kind “boom” in a pattern/],
  [{ do: 'when', when: deep, fault: heal }, /^At most 4 patterns can be chained with “after”\.$/],
  [{ do: 'when', when: { kind: 'heal', nth: 0 }, fault: heal }, /“nth” of a pattern .* not 0/],
  [{ do: 'when', when: { kind: 'heal', data: { a: [] } }, fault: heal }, /data of a pattern/],
  [{ do: 'when', when: { kind: 'heal' }, fault: heal, times: 0 }, /“times” of a fault .* not 0/],
  [{ do: 'hurry', at: 1, ...timer, n: -2 }, /number of a timer .*negative, but is -2/],
  [{ do: 'collide', timers: [timer] }, /^A timer collision needs two timers\.$/],
  [{ do: 'loseReplies', from: 5, until: 5 }, /should end \(“until”\) after it starts/],
  [{ do: 'swarm', kinds: [], on: { num: 1, of: 2 }, until: 9 }, /at least one kind of fault/],
  [{ do: 'swarm', kinds: ['fire'], on: { num: 1, of: 2 }, until: 9 }, /kind of a swarm .* “fire”/],
  [
    { do: 'crashAfter', crashAfter: { node: 'S1', part: 'raft', effect: 'sned', n: 0 } },
    /effect after which a node crashes should be send or .* not “sned”/,
  ],
])('%j is rejected', (one, sentence) => {
  expect(parse([one])).toEqual({ ok: false, error: expect.stringMatching(sentence) });
});

test('interventions that are too large for a link are rejected', () => {
  const data = Object.fromEntries(Array.from({ length: 16 }, (_, i) => [`f${i}`, 'x'.repeat(200)]));
  const one = { do: 'when', when: { kind: 'fact', data }, fault: heal };
  expect(parse(Array.from({ length: 30 }, () => one))).toMatchObject({
    error: expect.stringMatching(/total at most 65536 characters/),
  });
});

function parse(input: unknown): ReturnType<typeof parseInterventions> {
  return parseInterventions(input);
}

function expectReadableError(result: ReturnType<typeof parse>): void {
  if (!result.ok) expect(result.error).toMatch(/^[“A-Z][^\n]{10,400}[.?]$/);
}

function partition(wall: object): object {
  return { type: 'partition', wall };
}

function rule(rule: object): object {
  return { type: 'weather', rules: [rule] };
}
