/** Parser for the fields of a course step with sketches. It does not read the sketches' texts. */
import * as z from 'zod/mini';
import { isObject, type Fields } from '../base/text/fields.ts';
import { count } from '../base/text/format.ts';
import { MAX_SEED } from '../base/random/rng.ts';
import { err, ok, type Result } from '../base/result.ts';
import { LEVELS } from '../sketches/notation/dice.ts';
import { READING, type ReadingStamp } from '../sketches/notation/link.ts';
import { MAX_SKETCH_LENGTH } from '../sketches/notation/rows.ts';
import { SKETCH_KINDS } from '../sketches/notation/sketch.ts';
import { integer, listOf, oneOf } from '../spec/field-schemas.ts';
import { MAX_SET_SIZE, type SketchSet } from './pack.ts';
import { freeText, parseFields, type Notices } from './parse-helpers.ts';

export const SKETCH_FIELDS = ['rows', 'reading', 'generate'];

type SketchFields = ({ readonly rows: string } & ReadingStamp) | { readonly generate: SketchSet };

export function parseSketchFields(fields: Fields, notices: Notices): Result<SketchFields> {
  const { rows, reading, generate } = fields;
  if ((rows === undefined) === (generate === undefined)) {
    return err('a sketch needs either its “rows”, or a set to “generate”.');
  }
  if (rows !== undefined) {
    // In JSON, only a list shows the columns of a history below each other.
    const isList = Array.isArray(rows) && rows.every((row) => typeof row === 'string');
    const stamp = reading === undefined ? {} : { reading };
    return parseFields(TYPED, { rows: isList ? rows.join('\n') : rows, ...stamp }, notices);
  }
  if (!isObject(generate)) {
    return err('“generate” should be an object with a “kind”, a “level”, a “count” and a “seed”.');
  }
  const set = parseFields(SET, generate, notices);
  if (!set.ok) return set;
  const { texts, count: size } = set.value;
  if (!texts || texts.length === size) return ok({ generate: set.value });
  const mismatch = `the “count” is ${size}, but “texts” has ${count(texts.length, 'item')}.`;
  return err(`${mismatch} Remove “texts” to generate the set again.`);
}

export const READING_FIELD = z.exactOptional(
  z.literal(READING, { error: `The “reading” of a sketch should be ${READING}.` }),
);

const TYPED = z.object({
  rows: freeText('The “rows” of a sketch', MAX_SKETCH_LENGTH),
  reading: READING_FIELD,
});

const SET = z.object({
  kind: oneOf('The “kind” of a set', SKETCH_KINDS),
  level: z.literal(LEVELS, { error: 'The “level” of a set should be 1, 2 or 3.' }),
  count: integer('The “count” of a set', 1, MAX_SET_SIZE),
  seed: integer('The “seed” of a set', 0, MAX_SEED),
  texts: z.exactOptional(
    listOf('The “texts”', freeText('The text of a sketch', MAX_SKETCH_LENGTH), MAX_SET_SIZE),
  ),
});
