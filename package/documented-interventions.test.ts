/**
 * Checks the interventions and faults in docs/reference/run-format.md against the schemas, and runs
 * an example of each.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fault } from '../sim-core/spec/fault-schema.ts';
import { interventions } from '../sim-core/spec/intervention-schema.ts';
import { run } from './index.ts';

const manual = readFileSync(new URL('../docs/reference/run-format.md', import.meta.url), 'utf8');
const examples = readFileSync(new URL('testdata/interventions.json', import.meta.url), 'utf8');

/** Returns the fields of each member of a union, by its kind. */
function listShapes({ def }) {
  return Object.fromEntries(
    def.options.map(({ def: { shape } }) => {
      const { [def.discriminator]: tag, ...fields } = shape;
      return [tag.def.values[0], fields];
    }),
  );
}

/** Returns the first two columns of the tables between two headings. */
function readRows(from: string, until: string) {
  const section = manual.slice(manual.indexOf(`# ${from}\n`), manual.indexOf(`# ${until}\n`));
  const rows = [...section.matchAll(/^\| `(?!do`|type`)(\w+)` +\|([^|]*)\|/gm)];
  const expand = (cell: string) =>
    `${cell} ${/`from\?` and `to\?` limit any rule/.test(section) ? 'from? to?' : ''}`
      .replace(/^ message\b/, 'from to type n copy')
      .replace(/^ timer\b/, 'node part timer key n');
  return rows.map(([, kind, cell]) => [kind, (expand(cell).match(/\w+\??/g) ?? []).sort()]);
}

const faults = listShapes(fault);

test.each([
  ['Interventions', 'Faults', 'do', listShapes(interventions.def.element)],
  ['Faults', 'Partitions', 'type', faults],
  ['Partitions', 'Network rules', 'type', listShapes(faults.partition.wall)],
  ['Network rules', 'Step-by-step runs', 'type', listShapes(faults.weather.rules.def.element)],
])('“%s” has every kind, with its fields and an example', (from, until, tag, shapes) => {
  const expected = Object.entries(shapes).map(([kind, fields]) => {
    const names = Object.keys(fields).map((name) =>
      fields[name].def.type === 'optional' ? `${name}?` : name,
    );
    return [kind, names.sort()];
  });
  expect(Object.fromEntries(readRows(from, until))).toEqual(Object.fromEntries(expected));
  for (const kind of Object.keys(shapes)) expect(examples).toContain(`"${tag}": "${kind}"`);
});

test('every intervention in the examples takes effect', async () => {
  const files = [...manual.matchAll(/^```json \S+\n(.*?)^```/gms)];
  expect(files).toHaveLength(2);
  const specs = [...files.map(([, file]) => JSON.parse(file).spec), ...JSON.parse(examples)];
  for (const spec of specs) expect((await run(spec)).notApplied).toEqual([]);
});
