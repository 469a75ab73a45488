/**
 * Checks `docs/reference/recording-format.md` and `docs/recording.schema.json` against the reader.
 * The schema is a file snapshot: `vitest -u` regenerates it from the reader's shapes and the field
 * descriptions in the manual.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import * as fc from 'fast-check';
import { format } from 'oxfmt';
import { describe, expect, it, test } from 'vitest';
import { fromJSONSchema } from 'zod';
import type { Json } from '../../../base/json.ts';
import { formatTime } from '../../../base/time.ts';
import { buildRecordingFile, openRecording } from '../../../testing/histories/recording-file.ts';
import { openTrace } from '../../../trace/trace.ts';
import type { EventKind } from '../../../trace/event.ts';
import { MAX_DEPTH } from '../../../base/text/json-text.ts';
import type { Kind } from './kinds.ts';
import { readRecording } from './read.ts';
import {
  MAX_RECORDING_BYTES,
  MAX_DURATION,
  MAX_EVENTS,
  MAX_NODES,
  MAX_PARTS,
  MAX_VARIABLES,
} from './recording.ts';
import {
  CYCLE_EDGE,
  EVENTS,
  FACTS,
  HEADER,
  LANE,
  MEASURED,
  PART_STATE,
  VERDICT,
  type Shape,
} from './shapes.ts';
import { writeRecording } from './write.ts';

type Schema = { readonly [keyword: string]: Json };

const docs = (name: string) => new URL(`../../../../docs/${name}`, import.meta.url);
const page = readFileSync(docs('reference/recording-format.md'), 'utf8');
const [inFile = [], inNode = [], ...tables] = findTables('Field');
const [ofEvent = [], ofState = [], ofAnnotation = [], inVerdict = []] = tables;
const inEvent = [...ofEvent, ...ofAnnotation];

describe('the manual', () => {
  it('starts with a valid recording', () => {
    const example = /```json recording\.json\n([\s\S]*?)```/.exec(page)?.[1] ?? '';
    const { trace, notices } = openRecording(example);
    expect(notices).toEqual([]);
    expect(openTrace(trace).event(1)).toMatchObject({ kind: 'deliver', peer: 'client', at: 850 });
  });

  it.each([
    ['a recording', inFile, HEADER.fields],
    ['a node', inNode, LANE.fields],
    ['an event', [...inEvent, ...ofState], eventFields()],
    ['a verdict', inVerdict, VERDICT.fields],
  ])('lists every field of %s', (_, rows, fields) => {
    expect(rows.map(([field]) => field).sort()).toEqual(Object.keys(fields).map(code).sort());
  });

  it('lists the required fields of each event kind', () => {
    const rows = findTables('Kind').flat().flatMap(splitRow);
    expect(rows.map(([kind]) => kind).sort()).toEqual([...EVENTS.keys()].map(code).sort());
    for (const [kind, { required }] of EVENTS) {
      const needed = rows.find(([name]) => name === code(kind))?.at(-1) ?? '';
      const kindFields = required.filter((field) => !['at', 'kind', 'node'].includes(field));
      expect([kind, needed.includes('no `node`')]).toEqual([kind, !required.includes('node')]);
      for (const field of kindFields) expect(needed).toContain(code(field));
    }
  });

  it('lists the known facts', () => {
    const rows = findTables('Type').flat().flatMap(splitRow);
    const known = Object.entries(FACTS).map(([name, fields]) => {
      const described = Object.entries<Kind>(fields).map(([field, { schema }]) =>
        Array.isArray(schema['enum'])
          ? `${code(field)} (${schema['enum'].map(code).join(', ')})`
          : code(field),
      );
      return [code(name), described.join(', ')];
    });
    expect(rows.map((row) => row.slice(0, 2)).sort()).toEqual(known.sort());
  });

  it('gives the type of each field of a fact', () => {
    const lists = [...page.matchAll(/^- (\w+): (`.*)/gm)];
    const fields = Object.values(FACTS).flatMap((fact) => Object.entries<Kind>(fact));
    for (const [field, kind] of fields) {
      const name = code(field.replace('?', ''));
      const type = lists.find(([list]) => list.includes(name))?.[1] ?? 'string';
      expect([field, type]).toEqual([field, describeKind(kind)]);
    }
  });

  it('states the current limits', () => {
    const limits = new Map(
      findTables('Quantity')
        .flat()
        .map(([of = '', limit = '']) => [of, limit]),
    );
    const grouped = (number: number) => String(number).replace(/\B(?=(\d{3})+$)/g, ',');
    expect(limits.get('File size')).toBe(`${grouped(MAX_RECORDING_BYTES)} bytes`);
    expect(limits.get('Events')).toBe(grouped(MAX_EVENTS));
    expect(limits.get('Nodes')).toBe(String(MAX_NODES));
    expect(limits.get('Parts per node')).toBe(
      `${grouped(MAX_PARTS)} at a time, each with ${MAX_VARIABLES} ${code('variables')}`,
    );
    expect(formatTime(MAX_DURATION)).toBe('1 h 11 min 34.967295 s');
    expect(limits.get('Duration')).toBe(`71 minutes, or 100 years with ${code('unit')}`);
    expect(limits.get('Nesting depth')).toBe(String(MAX_DEPTH));
  });
});

test('the schema matches the reader', async () => {
  const written = JSON.stringify(buildSchema());
  const { code } = await format('schema.json', written, { printWidth: 100 });
  await expect(code).toMatchFileSnapshot(fileURLToPath(docs('recording.schema.json')));
});

describe('the schema accepts', () => {
  const schema = fromJSONSchema(buildSchema());
  const accepts = (text: string) => schema.safeParse(JSON.parse(text)).success;
  const example = readFileSync(docs('recording-etcd.json'), 'utf8');

  it('the example, before and after a round trip', () => {
    const text = writeRecording(openRecording(example));
    expect([accepts(example), text.ok && accepts(text.value)]).toEqual([true, true]);
  });

  it('everything that the reader accepts when a value is changed or omitted', async () => {
    const whole = JSON.parse(example) as { readonly events: readonly object[] };
    const values = fc.constantFrom<Json | undefined>(
      undefined,
      null,
      -1,
      0.5,
      '',
      'x',
      'a/b',
      {},
      [],
    );
    let rejected = 0;
    await fc.assert(
      fc.property(fc.nat(), fc.nat(), values, (event, field, value) => {
        const { events } = whole;
        const chosen = events[event % events.length] ?? {};
        const name = Object.keys(chosen)[field % Object.keys(chosen).length] ?? '';
        const changed = { ...chosen, [name]: value };
        const others = events.map((one) => (one === chosen ? changed : one));
        const text = JSON.stringify({ ...whole, events: others });
        const isAccepted = accepts(text);
        if (readRecording(text).ok) expect([changed, isAccepted]).toEqual([changed, true]);
        if (!isAccepted) rejected++;
      }),
      { numRuns: 300 },
    );
    expect(rejected).toBeGreaterThan(50);
  });

  it('no event without a time or with an unknown kind', () => {
    const bad = [{ kind: 'heal' }, { at: 1, kind: 'heel' }, { at: 1, kind: 'note' }, 7];
    expect(bad.map((event) => accepts(buildRecordingFile([event])))).toEqual(bad.map(() => false));
  });
});

// Generates the schema from the shapes and the manual's tables.

function buildSchema(): Schema {
  const { nodes, verdicts, measured, events, ...head } = propertySchemas(HEADER, inFile);
  const lane = {
    anyOf: [LANE.fields['name']!.schema, { type: 'integer' }, objectSchema(LANE, inNode)],
  };
  const { cycle, ...others } = propertySchemas(VERDICT, inVerdict);
  const properties = { ...others, cycle: { ...cycle, items: objectSchema(CYCLE_EDGE, []) } };
  return {
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    title: 'Lightcone recording, version 1',
    type: 'object',
    required: HEADER.required,
    properties: {
      ...head,
      nodes: { ...nodes, items: lane },
      verdicts: { ...verdicts, items: { ...objectSchema(VERDICT, inVerdict), properties } },
      measured: { ...measured, items: objectSchema(MEASURED, []) },
      events: { ...events, items: { $ref: '#/$defs/event' } },
    },
    $defs: { event: eventSchema(), part: objectSchema(PART_STATE, ofState), wall: PARTITION },
  };
}

function eventSchema(): Schema {
  const properties = propertySchemas({ fields: eventFields(), required: ['at', 'kind'] }, [
    ...inEvent,
    ...ofState,
  ]);
  const part = { anyOf: [{ $ref: '#/$defs/part' }, { type: 'null' }] };
  return {
    type: 'object',
    required: ['at', 'kind'],
    properties: { ...properties, states: { ...properties['states'], additionalProperties: part } },
    anyOf: [...groupKinds()].map(([need, kinds]) => {
      const required = need.split(' ').slice(2);
      const data = PARTITION_DATA[kinds[0] ?? 'note'];
      // Some validators enforce `required` only for fields that are also listed in `properties`.
      const needed = Object.fromEntries(required.map((field) => [field, true]));
      return {
        type: 'object',
        ...(required.length === 0 ? {} : { required }),
        properties: { kind: { enum: kinds }, ...needed, ...(data ? { data } : {}) },
      };
    }),
  };
}

/** Groups the event kinds that have the same required fields. */
function groupKinds(): ReadonlyMap<string, readonly EventKind[]> {
  const groups = new Map<string, readonly EventKind[]>();
  for (const [kind, { required }] of EVENTS) {
    // A kind with its own data schema forms its own group.
    const need = `${kind in PARTITION_DATA ? kind : 'any'} ${required.slice(1).join(' ')}`;
    groups.set(need, [...(groups.get(need) ?? []), kind]);
  }
  return groups;
}

const NAME = { type: ['string', 'integer'] };
const NAMES = { type: 'array', items: NAME };
const GROUPS = { type: 'array', items: NAMES, minItems: 2 };

const PARTITION: Schema = {
  anyOf: Object.entries<Schema>({
    groups: { groups: GROUPS },
    isolate: { node: NAME },
    oneWay: { from: NAMES, to: NAMES },
    bridge: { node: NAME, sides: { ...GROUPS, maxItems: 2 } },
    majorityRing: { ring: NAMES },
  }).map(([type, fields]) => ({
    type: 'object',
    required: ['type', ...Object.keys(fields)],
    properties: { type: { const: type }, ...fields },
  })),
};

const PARTITION_DATA: { readonly [Kind in EventKind]?: Schema } = {
  partition: { $ref: '#/$defs/wall' },
  heal: { anyOf: [{ $ref: '#/$defs/wall' }, { type: 'null' }] },
};

function objectSchema({ fields, required: needs }: Shape, rows: readonly Row[]): Schema {
  const required = needs.length === 0 ? {} : { required: needs };
  return {
    type: 'object',
    ...required,
    properties: propertySchemas({ fields, required: needs }, rows),
  };
}

/**
 * Returns the schema of a kind, plus its alternative spelling, plus null if the field is optional.
 */
function widen({ schema, alternative, is }: Kind, isNeeded: boolean): Schema {
  const others = [
    ...(alternative ? [alternative.schema] : []),
    ...(isNeeded || is(null) ? [] : [{ type: 'null' }]),
  ];
  if (others.length === 0) return schema;
  const types = [schema, ...others].flatMap(({ type }) => type ?? []);
  const isSimple = 'type' in schema && others.every((one) => Object.keys(one).join() === 'type');
  return isSimple ? { ...schema, type: types } : { anyOf: [schema, ...others] };
}

function propertySchemas(
  { fields, required }: Omit<Shape, 'what'>,
  rows: readonly Row[],
): Record<string, Schema> {
  const entries = Object.entries(fields).map(([field, kind]) => {
    const schema = widen(kind, required.includes(field));
    const words = rows.find(([name]) => name === code(field))?.at(-1);
    return [field, words === undefined ? schema : { description: stripMarkdown(words), ...schema }];
  });
  return Object.fromEntries(entries) as Record<string, Schema>;
}

/** Returns the fields of all event kinds. */
function eventFields(): Shape['fields'] {
  return Object.assign({}, ...[...EVENTS.values()].map(({ fields }) => fields)) as Shape['fields'];
}

// A row of a table in the manual.

type Row = readonly string[];

/** Returns the rows of each table whose first column has this heading. */
function findTables(heading: string): readonly (readonly Row[])[] {
  const tables = page.split('\n\n').filter((paragraph) => paragraph.startsWith('|'));
  const cells = (row: string) =>
    row
      .split('|')
      .slice(1, -1)
      .map((cell) => cell.trim());
  const rows = tables.map((table) => table.split('\n').map(cells));
  return rows.filter(([head]) => head?.[0] === heading).map((table) => table.slice(2));
}

function code(text: string): string {
  return `\`${text}\``;
}

function stripMarkdown(text: string): string {
  return text.replaceAll('`', '').replace(/\[([^\]]*)\]\([^)]*\)/g, '$1');
}

/** Splits a row that names several kinds into one row for each. */
function splitRow([names = '', ...cells]: Row): readonly Row[] {
  return names.split(', ').map((name) => [name, ...cells]);
}

function describeKind({ schema }: Kind): string {
  if (Array.isArray(schema['enum'])) return 'string';
  return typeof schema['type'] === 'string' ? schema['type'] : 'anything';
}
