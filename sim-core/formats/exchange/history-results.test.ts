/**
 * Validation of results in a history. Every result that a model can return is accepted, and
 * meaningless results are rejected.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Json } from '../../base/json.ts';
import type { HistoryOperation } from '../../checkers/histories/history.ts';
import { MODELS } from '../../checkers/models/all.ts';
import { anyHistory, SMALL } from '../../testing/histories/any-history.ts';
import { parseHistory } from './history-file.ts';

type Event = { readonly [field: string]: Json };

const GET = { operation: 'get' };
const SWAP = { operation: 'compare_and_swap', args: { content: 'b', comparand: 'a' } };
const WRITE = { operation: 'write', args: { value: 1 } };
const DEQUEUE = { operation: 'dequeue' };
const MISSING = 'alias_not_found';
const UNMATCHED = 'unmatched_content';

describe('a failure has a value only if its error returns one:', () => {
  it.each<readonly [string, Event, Event, string | null]>([
    ['entry-store', GET, { error: MISSING }, null],
    ['entry-store', GET, { error: MISSING, value: null }, null],
    [
      'entry-store',
      GET,
      { error: MISSING, value: 'a' },
      '“alias_not_found” returns nothing, not “a”.',
    ],
    ['entry-store', SWAP, { error: UNMATCHED, value: 'c' }, null],
    ['entry-store', SWAP, { error: UNMATCHED }, ' must have a “value” with its result.'],
    ['entry-store', SWAP, { error: UNMATCHED, value: null }, ' must return a string, not nothing.'],
    ['entry-store', SWAP, { error: UNMATCHED, value: 1 }, ' must return a string, not 1.'],
    ['entry-store', SWAP, { error: MISSING, value: 'a' }, ' returns nothing, not “a”.'],
    ['entry-store', SWAP, { error: 'unreachable' }, null],
    ['queue', DEQUEUE, {}, null],
    ['queue', DEQUEUE, { value: 1 }, 'dequeue that fails returns nothing, not 1.'],
    // A completion may echo an argument.
    ['register', WRITE, { value: 1 }, null],
    ['register', WRITE, { value: 2 }, 'write returns nothing, not 2.'],
  ])('%s: %j, %j', (model, invocation, failure, problem) => {
    const result = parse(model, [
      { process: 'A', type: 'invoke', ...invocation },
      { process: 'A', type: 'fail', ...failure },
    ]);
    expect(result).toMatchObject(
      problem === null ? { ok: true } : { error: expect.stringContaining(problem) },
    );
  });
});

describe('every result of a model is accepted and preserved:', () => {
  it.each(MODELS.map((model) => [model.name, model] as const))('%s', async (name, model) => {
    const honest = { ...SMALL, operations: { min: 1, max: 20 }, wrongResults: 0 };
    await fc.assert(
      fc.property(anyHistory(model, honest), ({ history }) => {
        const result = parse(name, toEvents(history));
        expect(result.ok && result.value.operations.map(pickResult)).toEqual(
          history.map(pickResult),
        );
      }),
      { numRuns: 60 },
    );
  });
});

function parse(model: string, events: readonly Json[]) {
  return parseHistory(JSON.stringify({ format: 'lightcone-history', version: 1, model, events }));
}

/** Converts operations to events. Each incarnation of a client becomes a separate process. */
function toEvents(history: readonly HistoryOperation[]): Event[] {
  const events = history.flatMap((one) => {
    const { name: operation, key, args, outcome: type, value, begun, ended } = one;
    const process = `${one.node}${one.process}`;
    const begins = { process, type: 'invoke', operation, key, args };
    const ends = { process, type, value, error: one.error === '' ? null : one.error };
    return [
      { at: begun, event: begins },
      { at: ended, event: ends },
    ];
  });
  const happened = events.filter(({ at }) => at < Infinity);
  return happened.sort((a, b) => a.at - b.at).map(({ event }) => event);
}

function pickResult({ name, key, args, outcome, value, error }: HistoryOperation): Event {
  return { name, key, args, outcome, value, error };
}
