/** Tidy checks. Each rule is tested on an example, and applied to the whole repository. */
import { describe, expect, it } from 'vitest';
import { checkImports } from './scripts/tidy/check-imports.ts';
import { IMPORT_TABLE } from './scripts/tidy/import-rules.ts';
import { checkBans, BANS } from './scripts/tidy/bans.ts';
import { checkDocuments } from './scripts/tidy/documents.ts';
import { formatFinding, type TidyRule } from './scripts/tidy/finding.ts';
import { checkNames } from './scripts/tidy/names.ts';
import { checkPacking } from './scripts/tidy/packing.ts';
import { PAGE, checkPageImports } from './scripts/tidy/page-imports.ts';
import { checkPageState } from './scripts/tidy/page-state.ts';
import { readRepository } from './scripts/tidy/repository.ts';
import { checkLineLengths } from './scripts/tidy/sizes.ts';
import { checkFolderSizes, checkCycles, checkLayerOrder } from './scripts/tidy/folders.ts';
import { findFamilies } from './sim-core/testing/repository.ts';

const files = readRepository();

describe('this repository', () => {
  it.each([
    ['follows the import table', checkImports],
    ['contains no banned patterns', checkBans],
    ['has specific file names and header comments', checkNames],
    ['has no overlong lines', checkLineLengths],
    ['has no packed lines', checkPacking],
    ['can reset the state of the page', checkPageState],
  ])('%s', (_, rule) => {
    expect(applyRule(rule)).toEqual([]);
  });

  it('loads no state machine with the page', () => {
    expect(checkPageImports(files).map(formatFinding)).toEqual([]);
  });

  it.each(findFamilies())('loads no state machine with the texts of %s', (family) => {
    expect(checkPageImports(files, `scenarios/${family}/family.ts`).map(formatFinding)).toEqual([]);
  });

  it('has layered folders, with no cycles and not too many files', () => {
    const findings = [
      checkFolderSizes(files),
      checkCycles(files),
      checkLayerOrder(IMPORT_TABLE),
    ].flat();
    expect(findings.map(formatFinding)).toEqual([]);
  });

  it('has documents that name only existing files and commands', () => {
    expect(checkDocuments(files).map(formatFinding)).toEqual([]);
  });

  it('is actually scanned by these rules', () => {
    expect(files.length).toBeGreaterThan(50);
    expect(files.map(({ path }) => path)).toContain('sim-core/kernel/world/world.ts');
  });
});

describe('the import table', () => {
  it.each([
    ['sim-core/base/a.ts', '../kernel/world.ts'],
    ['sim-core/kernel/a.ts', '../../app/main.tsx'],
    ['sim-core/trace/a.ts', 'xstate'],
    ['scenarios/raft/protocol/a.ts', '../../store/protocol/rules.ts'],
    ['sim-core/run/a.ts', '../../scenarios/store/protocol/index.ts'],
    ['sim-core/lesson/a.ts', '../../scenarios/raft/corrections.ts'],
    ['scenarios/raft/protocol/a.ts', '../lessons/cluster.ts'],
    ['scenarios/raft/protocol/shown-data.ts', './nodes/server.ts'],
    ['scenarios/a.ts', '../app/worker/messages.ts'],
    ['app/routes/gallery/a.ts', '../../../scenarios/all.ts'],
    ['app/routes/gallery/a.ts', '../../../scenarios/store/protocol/index.ts'],
    ['app/routes/gallery/a.ts', '../../../sim-core/kernel/world.ts'],
    ['app/routes/gallery/a.ts', '../../worker/worker.ts'],
    ['app/timeline/a.ts', '../session/current.ts'],
    ['app/ui/controls/a.ts', '../../model/run/open-run.ts'],
    ['app/panels/a.ts', '../routes/lab/Lab.tsx'],
    ['app/session/a.ts', '../panels/share/b.ts'],
    ['app/attic/a.ts', './b.ts'],
    ['app/routes/gallery/a.ts', 'lodash'],
    ['app/worker/worker.ts', '../routes/gallery/Gallery.tsx'],
    ['cli/a.ts', '../app/worker/messages.ts'],
    ['package/a.ts', 'node:fs'],
    ['package/a.ts', '../cli/commands/run.ts'],
    ['e2e/a.ts', '../sim-core/run/run.ts'],
    ['attic/a.ts', './b.ts'],
    ['cli/testing/a.ts', '../../scripts/command.ts'],
    ['scenarios/live/testing/a.ts', '../../../scripts/soak/walks.ts'],
  ])('rejects an import from %s of %s', (path, specifier) => {
    expect(checkImports(path, `import { a } from '${specifier}';`)).toHaveLength(1);
  });

  it.each([
    ['sim-core/kernel/a.ts', '../base/time.ts'],
    ['scenarios/raft/protocol/a.ts', '../../store/protocol/index.ts'],
    ['app/routes/gallery/a.ts', '../../../scenarios/cards.ts'],
    ['app/worker/worker.ts', '../../scenarios/all.ts'],
    ['app/worker/worker.ts', './messages.ts'],
    ['sim-core/base/a.test.ts', '../kernel/world.ts'],
  ])('allows an import from %s of %s', (path, specifier) => {
    expect(checkImports(path, `import { a } from '${specifier}';`)).toEqual([]);
  });

  it.each([
    `import type { World } from '../kernel/world.ts';`,
    `import {\n  type World,\n} from '../kernel/world.ts';`,
    `import * as world from '../kernel/world.ts';`,
    `import '../kernel/world.ts';`,
    `export { run } from '../kernel/world.ts';`,
    `export * from '../kernel/world.ts';`,
    `const world = import('../kernel/world.ts');`,
    `type World = import('../kernel/world.ts').World;`,
    `export {} from '../kernel/world.ts';`,
    `import { a, b } from '../kernel/world.ts';\nexport { a, b };`,
    `import world from '../kernel/world.json' with { type: 'json' };`,
    `const a = <p>don't</p>;\nimport { run } from '../kernel/world.ts';`,
  ])('finds an import in any syntax: %s', (source) => {
    expect(checkImports('sim-core/base/a.tsx', source)).toHaveLength(1);
  });

  it('reports a syntax error, because it would hide imports', () => {
    expect(() => checkImports('sim-core/base/a.ts', 'import {')).toThrow('sim-core/base/a.ts: ');
  });

  it('ignores imports in comments and strings', () => {
    const source = `// import '../kernel/world.ts'\nconst a = "import '../kernel/world.ts'";`;
    expect(checkImports('sim-core/base/a.ts', source)).toEqual([]);
  });

  it('lets no part of the engine import a system', () => {
    const rows = Object.entries(IMPORT_TABLE).filter(([row]) => row.startsWith('sim-core'));
    const entries = rows.flatMap(([, allowed]) => allowed);
    expect(entries).toContain('sim-core/kernel');
    expect(entries.filter((entry) => entry.startsWith('scenarios'))).toEqual([]);
  });

  it('applies to type imports too', () => {
    const rows = '../../sim-core/explore/check.ts';
    expect(
      checkImports('app/routes/gallery/a.ts', `import type { CheckRow } from '${rows}';`),
    ).toHaveLength(1);
    expect(
      checkImports('app/routes/gallery/a.ts', `import { check } from '${rows}';`),
    ).toHaveLength(1);
  });
});

describe('a folder is reported', () => {
  it('when it has too many files', () => {
    const many = Array.from({ length: 41 }, (_, n) => ({ path: `app/a/${n}.ts`, source: '' }));
    expect(checkFolderSizes(many).map(formatFinding)).toEqual(['app/a: 41 files; the limit is 40']);
    expect(checkFolderSizes(many.slice(1))).toEqual([]);
  });

  it('when it is in an import cycle, even an indirect or type-only one', () => {
    const files = [
      { path: 'app/a/a.ts', source: `import type { b } from '../b/b.ts';` },
      { path: 'app/b/b.ts', source: `import { c } from '../c/c.ts';` },
      { path: 'app/c/c.ts', source: `import { a } from '../a/a.ts';` },
    ];
    expect(checkCycles(files).map(formatFinding)).toEqual([
      'app/a: import cycle: app/a -> app/b -> app/c -> app/a',
    ]);
    expect(checkCycles(files.slice(1))).toEqual([]);
  });

  it.each([
    ['its own subfolder', 'cli/a/a.ts', './b/b.ts', 'cli/a/b/b.ts', '../c.ts'],
    [
      'a folder beside it, by subfolders',
      'cli/a/x/a.ts',
      '../../b/b.ts',
      'cli/b/y/b.ts',
      '../../a/a.ts',
    ],
  ])('when it is in a cycle with %s', (_, path, imported, otherPath, importedBack) => {
    const files = [
      { path, source: `import '${imported}';` },
      { path: otherPath, source: `import '${importedBack}';` },
    ];
    expect(checkCycles(files)).toHaveLength(1);
  });

  it('when its row allows an import from a higher layer', () => {
    const rows = { 'app/a': ['app/b', 'react'], 'app/b': ['app/a'] };
    expect(checkLayerOrder(rows).map(formatFinding)).toEqual(['app/a: app/b is in a higher layer']);
  });
});

describe('the page import check', () => {
  const main = { path: PAGE, source: `import { a } from './a.ts';` };

  it('reports a state machine that is imported indirectly', () => {
    const importer = `import { b } from '../sim-core/kernel/stepper.ts';`;
    const stepper = `import { createActor } from 'xstate';`;
    const found = checkPageImports([
      main,
      { path: 'app/a.ts', source: importer },
      { path: 'sim-core/kernel/stepper.ts', source: stepper },
    ]);
    expect(found.map(({ sentence }) => sentence)).toEqual([
      'the page loads xstate: app/main.tsx -> app/a.ts -> sim-core/kernel/stepper.ts -> xstate',
    ]);
  });

  it('ignores type imports', () => {
    const types = `import type { b } from '../scenarios/store/protocol/index.ts';`;
    expect(checkPageImports([main, { path: 'app/a.ts', source: types }])).toEqual([]);
  });
});

describe('the page state rule', () => {
  it.each([
    `import { createStore, useStore } from 'zustand';`,
    'let last = 0;',
    'export const seen = new Set<string>();',
  ])('reports %s', (source) => {
    expect(checkPageState('app/session/a.ts', source)).toHaveLength(1);
  });
});

describe('the packing rule', () => {
  it.each([
    'const [a, b] = [x, y];',
    'let [a, b = 0]: [A, B] = [\n  x,\n  y,\n];',
    'export const [A, B] = [1, 2] as const;',
    '[this.a, this.b] = [a, this.b + 1];',
    'const a = { ...{ b, c }, d };',
  ])('reports %s', (source) => {
    expect(checkPacking('app/a.ts', source)).toHaveLength(1);
  });

  it.each([
    '[a, b] = [b, a];',
    '[list[i], list[j]] = [list[j], list[i]];',
    'const [first] = [...items];',
    'const [a, b] = [x, y].map(convert);',
    'const source = `const [a, b] = [x, y];`;',
  ])('allows %s', (source) => {
    expect(checkPacking('app/a.ts', source)).toEqual([]);
  });
});

describe('a ban catches its example', () => {
  it.each(BANS.map((ban) => [ban.example[1], ban] as const))('%s', (_, ban) => {
    const caught = checkBans(...ban.example).filter(({ sentence }) =>
      sentence.endsWith(ban.sentence),
    );
    expect(caught).toHaveLength(1);
  });

  it.each([
    ['sim-core/base/a.ts', 'const a = 2\n  ** b;'],
    ['sim-core/base/a.ts', 'const a = Math["random"]();'],
    ['sim-core/base/a.ts', 'const a = `µs 🕰 ${await b} µs`;'],
    ['sim-core/base/a.ts', 'const a = `${`}` + `${{ b: Math }}`}`;'],
    ['sim-core/base/a.ts', "const a = b / 2; const at = b ** 2 / 3; const c = '/';"],
    ['sim-core/base/a.ts', 'const a = /[/"]/.test(b) ? Math : null;'],
    ['app/a.tsx', "const a = <p>don't</p>; console.log('c');"],
    ['sim-core/base/a.ts', 'declare const performance: Clock;'],
    ['scenarios/a.ts', 'const a = Promise.resolve();'],
    ['sim-core/run/a.test.ts', 'setTimeout(done, 10);'],
  ])('in %s, in any syntax: %s', (path, source) => {
    expect(checkBans(path, source)).toHaveLength(1);
  });

  it.each([
    ['sim-core/base/a.ts', '/** No await, 2 ** 3 or Math: not here. */'],
    ['sim-core/base/a.ts', "const a = 'await'; const b = /Math|console/;"],
    ['sim-core/base/a.ts', 'const a = `async ${b} await`;'],
    ['sim-core/base/a.ts', 'const a = Math.imul(b, Math.floor(c));'],
    ['sim-core/base/a.test.ts', 'const tenth = Math.log10(2) ** 2;'],
    ['app/a.tsx', "const a = <p>the console, don't ask</p>;"],
    ['cli/a.ts', "console.log('printing is what a terminal is for');"],
  ])('and nothing else: in %s, %s', (path, source) => {
    expect(checkBans(path, source)).toEqual([]);
  });

  it('and reports the line', () => {
    expect(checkBans('sim-core/base/a.ts', '\n\nconst a = 2 ** b;')[0]?.line).toBe(3);
  });
});

describe('the name and line length rules', () => {
  it.each([
    ['app/utils.ts', '/** A generic name. */'],
    ['sim-core/kernel/types.ts', '/** A generic name. */'],
    ['app/routes/gallery/index.ts', '/** A barrel. */'],
    ['app/routes/gallery/cards.ts', "import { a } from './a.ts';"],
  ])('%s', (path, source) => {
    expect(checkNames(path, source)).toHaveLength(1);
  });

  it.each(['scenarios/store/protocol/index.ts', 'package/index.ts'])(
    'allow the entry point %s',
    (entryPoint) => {
      expect(checkNames(entryPoint, '/** The entry point. */')).toEqual([]);
    },
  );

  it('report a line of 101 characters, but not one of 100', () => {
    expect(checkLineLengths('app/a.ts', `${'a'.repeat(100)}\n${'b'.repeat(101)}`)).toHaveLength(1);
  });

  it('allow long paragraphs in a lesson, but not long code', () => {
    const paragraph = `  text: ['${'word '.repeat(40)}'],`;
    const code = `  text: [${'word, '.repeat(40)}],`;
    const source = `const lesson = {\n${paragraph}\n${code}\n};`;
    expect(
      checkLineLengths('scenarios/store/lessons/a/lesson.ts', source).map(({ line }) => line),
    ).toEqual([3]);
  });
});

describe('a document is reported if it names', () => {
  const check = (source: string, path = 'README.md') =>
    checkDocuments([
      { path: 'package.json', source: '{ "scripts": { "bench": "tsx scripts/bench.ts" } }' },
      { path: 'app/main.tsx', source: '' },
      { path, source },
    ]).map(({ sentence }) => sentence);

  it('a missing file', () => {
    expect(check('See `app/main.tsx` and `app/gone.ts`.')).toEqual(['app/gone.ts: no such file']);
  });

  it('a missing command', () => {
    expect(check('`npm run bench`, `npm run -s dance`')).toEqual(['dance: no such command']);
    expect(check('`npm run bench:all`')).toEqual(['bench:all: no such command']);
  });

  it('a missing file in the internals, but not in a guide', () => {
    const source = 'See `app/gone.ts`.';
    expect(check(source, 'docs/internals/code-map.md')).toEqual(['app/gone.ts: no such file']);
    expect(check(source, 'docs/guide/install.md')).toEqual([]);
  });
});

function applyRule(rule: TidyRule): readonly string[] {
  return files.flatMap(({ path, source }) => rule(path, source)).map(formatFinding);
}
