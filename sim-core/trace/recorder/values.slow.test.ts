/** Interned values round-trip, and equal values have the same reference. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { canonical, type Json } from '../../base/json.ts';
import { anyEdits, applyEdits } from '../../testing/edits.ts';
import { Texts } from './growable.ts';
import { openTexts } from '../texts.ts';
import { Values } from './values.ts';
import { openValues } from '../open-values.ts';

describe('values', () => {
  it('round-trip through any sequence of edits', async () => {
    await fc.assert(
      fc.property(anyEdits(60), (edits) => {
        const stages = applyEdits(edits);
        const { refs, read } = stored(stages);
        expect(refs.map((ref) => canonical(read(ref)))).toEqual(stages.map(canonical));
      }),
      { numRuns: 150 },
    );
  });

  it('have the same reference exactly if they are equal, however they were built', async () => {
    await fc.assert(
      fc.property(anyEdits(40), (edits) => {
        const stages = applyEdits(edits);
        const copies = stages.map(rebuilt);
        const { refs } = stored([...stages, ...copies]);
        const texts = [...stages, ...copies].map(canonical);
        const firsts = texts.map((text) => refs[texts.indexOf(text)]);
        expect(refs).toEqual(firsts);
        expect(new Set(refs).size).toBe(new Set(texts).size);
      }),
      { numRuns: 80 },
    );
  });

  it('round-trip for list lengths around the row width', () => {
    const lists = [0, 1, 15, 16, 17, 31, 32, 33, 255, 256, 257, 258, 4096, 4097, 5000].map(upTo);
    const { refs, read } = stored([...lists, ...lists.toReversed(), { deep: [lists] }]);
    expect(refs.map(read)).toEqual([...lists, ...lists.toReversed(), { deep: [lists] }]);
  });

  it('share a growing list: each new entry adds one row per level', () => {
    const logs: Json[][] = [[]];
    for (let i = 0; i < 600; i++) logs.push([...(logs.at(-1) ?? []), { term: 3, command: i }]);
    const { table, refs } = stored(logs);
    const others = stored([...logs, ...logs.map(rebuilt)]);
    // An entry, its fields, one leaf row and at most two tree rows. Keys are stored once.
    expect(table.refs.length / logs.length).toBeLessThan(2 + 2 + 9 + 2 * 9);
    expect(others.table.refs.length).toBe(table.refs.length);
    expect(new Set(refs).size).toBe(logs.length);
  });

  it('share the unchanged fields of a large object', () => {
    const first = Object.fromEntries(upTo(1000).map((i) => [`key${i}`, `value${i}`]));
    const stages = upTo(50).map((i) => ({ ...first, [`key${i * 17}`]: 'new' }));
    const { table } = stored([first, ...stages]);
    expect(table.refs.length).toBeLessThan(2 * 1100 + 50 * (2 + 3 * 16));
  });

  it('are immutable for readers', () => {
    const { refs, read } = stored([{ log: upTo(40).map((i) => ({ i, tags: ['a'] })) }]);
    const { log } = read(refs[0]!) as { log: { i: number; tags: string[] }[] };
    expect(() => log.push(log[0]!)).toThrow(TypeError);
    expect(() => (log[0]!.i = 7)).toThrow(TypeError);
    expect(() => log[39]!.tags.pop()).toThrow(TypeError);
  });

  it('omit undefined fields, as canonical JSON does', () => {
    const { refs } = stored([{ a: 1 }, { a: 1, b: undefined } as unknown as Json]);
    expect(refs[1]).toBe(refs[0]);
  });

  it('keep keys that are special in JavaScript', () => {
    const odd = JSON.parse('{"__proto__":{"constructor":1},"2":"b","10":"a","":[]}') as Json;
    const { refs, read } = stored([odd]);
    expect(canonical(read(refs[0]!))).toBe(canonical(odd));
  });
});

/** Stores each stage with the previous one as its hint, as a run does. */
function stored(stages: readonly Json[]) {
  const texts = new Texts();
  const values = new Values(texts);
  const refs = stages.map((value, i) => values.ref(value, stages[i - 1]));
  const table = values.finish();
  return { table, refs, read: openValues({ values: table }, openTexts(texts.finish())) };
}

/** Returns a deep copy with the fields in reverse order. */
function rebuilt(value: Json): Json {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(rebuilt);
  const fields = Object.entries(value).toReversed();
  return Object.fromEntries(fields.map(([key, field]) => [key, rebuilt(field as Json)]));
}

function upTo(length: number): number[] {
  return Array.from({ length }, (_, i) => i);
}
