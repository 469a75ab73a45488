/**
 * Banned patterns and the reason for each. Every ban has an example, and the tests check that it is
 * caught. Bans that oxlint can express are in `.oxlintrc.json` instead.
 */
import { extractCode, isInComment, lineAt } from './code.ts';
import type { Finding } from './finding.ts';
import { isSource, isTest } from './finding.ts';

export interface Ban {
  readonly sentence: string;
  readonly pattern: RegExp;
  /** The part of a file to search. A file that is not source code counts as one comment. */
  readonly scope: 'code' | 'comments' | 'everything';
  readonly appliesTo: (path: string) => boolean;
  /** A path that the ban applies to, and a text that it must catch. */
  readonly example: readonly [path: string, source: string];
}

export function checkBans(path: string, source: string): readonly Finding[] {
  return BANS.filter((ban) => ban.appliesTo(path)).flatMap((ban) =>
    [...source.matchAll(ban.pattern)]
      .filter(({ index }) => isInScope(ban, path, source, index))
      .map((match) => ({
        path,
        line: lineAt(source, match.index),
        sentence: `${match[0].trim()}: ${ban.sentence}`,
      })),
  );
}

function isInScope({ scope }: Ban, path: string, source: string, index: number): boolean {
  if (scope === 'everything') return true;
  if (!isSource(path) || isInComment(path, source, index)) return scope === 'comments';
  return scope === 'code' && extractCode(path, source)[index] !== ' ';
}

/** The loaders of scenarios and challenges, and the lists that tests and the build load at once. */
const LOADERS = /^scenarios\/(?:(?:challenges\/)?load|systems|all|families|live-scenarios)\.ts$/;

/** These files name the banned APIs in order to ban them in a user's protocol. */
const GLOBALS_GUARD = 'sim-core/authoring/runtime/environment/globals.ts';

/** The second file only disarms the actors that a user's file creates. */
const ACTOR_FILES = [
  'sim-core/kernel/parts/stepper.ts',
  'sim-core/authoring/runtime/environment/failed-imports.ts',
];
const SYNTAX_GUARD = 'sim-core/authoring/source/compile.ts';

/** These files read the `async` field of a user's syntax tree. */
const SYNTAX_READERS = /^sim-core\/authoring\/source\/(?:compile|usage\/syntax)\.ts$/;

/** These files replace what differs between engines. */
const REPLACEMENTS = /^sim-core\/authoring\/(?:engines\/|source\/differences\.ts$)/;

const isEngineFile = (path: string) =>
  isSource(path) && !isTest(path) && /^(?:sim-core|scenarios)\//.test(path);
const isTestFile = (path: string) => isSource(path) && (isTest(path) || path.startsWith('e2e/'));
const isPageFile = (path: string) =>
  isSource(path) && !isTest(path) && /^(?:sim-core|scenarios|app)\//.test(path);
const isAnyFile = (path: string) => path !== 'package-lock.json';

/** Joins two halves of a string, so that this file does not violate its own bans. */
const joinHalves = (first: string, second: string) => first + second;

export const BANS: readonly Ban[] = [
  {
    sentence: 'its test would end before the property fails; await it',
    pattern: /(?<!(?:await|return|=>)\s+)\bfc\.assert\(/g,
    scope: 'code',
    appliesTo: isSource,
    example: ['sim-core/base/a.test.ts', 'fc.assert(property);'],
  },
  {
    sentence: 'its last bits differ between JavaScript engines; use multiplication',
    pattern: /\*\*/g,
    scope: 'code',
    appliesTo: (path) => isEngineFile(path) && !REPLACEMENTS.test(path),
    example: ['sim-core/base/a.ts', 'const a = 2 ** b;'],
  },
  {
    sentence: 'lint cannot check an alias of Math; call its functions by name',
    pattern: /\bMath\b(?!\.)/g,
    scope: 'code',
    appliesTo: (path) => isEngineFile(path) && path !== GLOBALS_GUARD && !REPLACEMENTS.test(path),
    example: ['sim-core/base/a.ts', 'const maths = Math;'],
  },
  {
    sentence: 'the result depends on the machine’s locale; compare code units',
    pattern: /\blocaleCompare\b|\btoLocale\w*/g,
    scope: 'code',
    appliesTo: (path) => isEngineFile(path) && path !== SYNTAX_GUARD,
    example: ['scenarios/a.ts', 'names.sort((a, b) => a.localeCompare(b));'],
  },
  {
    sentence: 'the engine is synchronous; only the event queue decides what runs next',
    pattern: /\basync\b|\bawait\b|\bPromise\b|\bset(?:Interval|Immediate)\b|\bqueueMicrotask\b/g,
    scope: 'code',
    // Only the loaders are asynchronous, and they finish before a run starts.
    appliesTo: (path) =>
      isEngineFile(path) &&
      !LOADERS.test(path) &&
      path !== GLOBALS_GUARD &&
      !SYNTAX_READERS.test(path),
    example: ['sim-core/kernel/a.ts', 'export async function run() {}'],
  },
  {
    sentence: 'the engine does no I/O and uses no host APIs',
    pattern: /\bdeclare (?!.*unique symbol)|\bstructuredClone\b|\bprocess\.(?!\w+\s*=)|\bfetch\(/g,
    scope: 'code',
    appliesTo: (path) => isEngineFile(path) && path !== GLOBALS_GUARD,
    example: ['sim-core/kernel/a.ts', 'const copy = structuredClone(state);'],
  },
  {
    sentence: 'state machines are pure; only stepper.ts creates an actor',
    pattern: /\bcreateActor\b/g,
    scope: 'code',
    appliesTo: (path) => isEngineFile(path) && !ACTOR_FILES.includes(path),
    example: ['scenarios/a/protocol/a.ts', 'const actor = createActor(machine);'],
  },
  {
    sentence: 'state machines are pure; do not start an actor',
    pattern: /\.start\(\)/g,
    scope: 'code',
    appliesTo: isEngineFile,
    example: ['sim-core/kernel/parts/stepper.ts', 'createActor(machine).start();'],
  },
  {
    sentence: 'state machines are pure; do not invoke or spawn actors',
    pattern:
      /\binvoke:\s*\[?\{\s*src\b|\bspawnChild\b|\bspawn\(|\bfrom(?:Promise|Callback|Observable)\b/g,
    scope: 'code',
    appliesTo: isEngineFile,
    example: ['scenarios/a/protocol/a.machine.ts', 'const calling = { invoke: { src: ask } };'],
  },
  {
    sentence: 'do not disable lint rules',
    pattern: /\b(?:ox|es)lint-(?:disable|enable)/g,
    scope: 'comments',
    appliesTo: isSource,
    example: ['cli/a.ts', joinHalves('// oxlint-dis', 'able')],
  },
  {
    sentence: 'finish the work, or file an issue',
    pattern: /\b(?:TO[D]O|FIX[M]E|XX[X]|HA[C]K)\b/g,
    scope: 'comments',
    appliesTo: isAnyFile,
    example: ['README.md', joinHalves('TO', 'DO: explain')],
  },
  {
    sentence: 'never log an error and continue; return a Result, or assert',
    pattern: /\bconsole\b/g,
    scope: 'code',
    appliesTo: (path) => isPageFile(path) && path !== GLOBALS_GUARD,
    example: ['app/a.ts', "console.log('here');"],
  },
  {
    sentence: 'every test must run; fix it or delete it',
    pattern: /\b(?:test|it|describe)(?:\.\w+)*\.(?:only|skip|skipIf|runIf|todo|fixme|fails)\b/g,
    scope: 'code',
    appliesTo: isTestFile,
    example: ['e2e/a.test.ts', joinHalves('test.sk', "ip('later', () => {});")],
  },
  {
    sentence: 'tests must not sleep; wait for a visible result or for data-idle',
    pattern: /\bwaitForTimeout\b|\bsetTimeout\b/g,
    scope: 'code',
    // XState's interface for a clock has a method with this name.
    appliesTo: (path) => isTestFile(path) && !path.endsWith('/xstate-clock.ts'),
    example: ['e2e/a.test.ts', 'await page.waitForTimeout(100);'],
  },
  {
    sentence: 'waiting for an idle network is a sleep; wait for data-idle',
    pattern: /\bnetworkidle\b/g,
    scope: 'everything',
    appliesTo: isTestFile,
    example: ['e2e/a.test.ts', "await page.waitForLoadState('networkidle');"],
  },
  {
    sentence: 'this path is specific to one machine',
    pattern: /(?<![\w.])\/(?:home|Users|root|work)\/[\w.-]+/g,
    scope: 'everything',
    appliesTo: isAnyFile,
    example: ['README.md', joinHalves('see /ho', 'me/someone/notes')],
  },
  {
    sentence: 'the lock file must not name a registry; npm uses the configured one',
    pattern: /"resolved": "https?:/g,
    scope: 'everything',
    appliesTo: (path) => path === 'package-lock.json',
    example: ['package-lock.json', '"resolved": "https://registry.example/a.tgz"'],
  },
];
