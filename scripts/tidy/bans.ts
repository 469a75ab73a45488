/**
 * What may not be written, and why. Each ban carries an example that it must catch, and the tests
 * check that it does. What oxlint can ban is in `.oxlintrc.json` instead.
 */
import { extractCode, isInComment, lineAt } from './code.ts';
import type { Finding } from './finding.ts';
import { isSource, isTest } from './finding.ts';

export interface Ban {
  readonly sentence: string;
  readonly pattern: RegExp;
  /** Where in a file it looks. Words of other files than sources are all comment. */
  readonly looksAt: 'code' | 'comments' | 'everything';
  readonly holdsFor: (path: string) => boolean;
  /** A file it holds for, and a text it must catch. */
  readonly example: readonly [path: string, source: string];
}

export function bans(path: string, source: string): readonly Finding[] {
  return BANS.filter((ban) => ban.holdsFor(path)).flatMap((ban) =>
    [...source.matchAll(ban.pattern)]
      .filter(({ index }) => isInScope(ban, path, source, index))
      .map((match) => ({
        path,
        line: lineAt(source, match.index),
        sentence: `${match[0].trim()}: ${ban.sentence}`,
      })),
  );
}

function isInScope({ looksAt }: Ban, path: string, source: string, index: number): boolean {
  if (looksAt === 'everything') return true;
  if (!isSource(path) || isInComment(path, source, index)) return looksAt === 'comments';
  return looksAt === 'code' && extractCode(path, source)[index] !== ' ';
}

/** Where scenarios and challenges are loaded. */
const LOADS = /^scenarios\/(?:challenges\/)?load\.ts$/;

const inEngine = (path: string) =>
  isSource(path) && !isTest(path) && /^(?:sim-core|scenarios)\//.test(path);
const inTests = (path: string) => isSource(path) && (isTest(path) || path.startsWith('e2e/'));
const onPage = (path: string) =>
  isSource(path) && !isTest(path) && /^(?:sim-core|scenarios|app)\//.test(path);
const anywhere = (path: string) => path !== 'package-lock.json';

/** Written in two halves, so that this file does not break its own bans. */
const halves = (first: string, second: string) => first + second;

export const BANS: readonly Ban[] = [
  {
    sentence: 'the engines of browsers differ in its last bits; multiply',
    pattern: /\*\*/g,
    looksAt: 'code',
    holdsFor: inEngine,
    example: ['sim-core/base/a.ts', 'const a = 2 ** b;'],
  },
  {
    sentence: 'lint cannot check an alias of Math; call its functions by name',
    pattern: /\bMath\b(?!\.)/g,
    looksAt: 'code',
    holdsFor: inEngine,
    example: ['sim-core/base/a.ts', 'const maths = Math;'],
  },
  {
    sentence: 'it depends on the locale of the machine; compare code units',
    pattern: /\blocaleCompare\b|\btoLocale\w*/g,
    looksAt: 'code',
    holdsFor: inEngine,
    example: ['scenarios/a.ts', 'names.sort((a, b) => a.localeCompare(b));'],
  },
  {
    sentence: 'nothing is awaited; the agenda alone says what comes next',
    pattern: /\basync\b|\bawait\b|\bPromise\b|\bset(?:Interval|Immediate)\b|\bqueueMicrotask\b/g,
    looksAt: 'code',
    // Charts are loaded before a run, and there only.
    holdsFor: (path) => inEngine(path) && !LOADS.test(path),
    example: ['sim-core/kernel/a.ts', 'export async function run() {}'],
  },
  {
    sentence: 'the engine has no world around it',
    pattern: /\bdeclare (?!.*unique symbol)|\bstructuredClone\b|\bprocess\.(?!\w+\s*=)|\bfetch\(/g,
    looksAt: 'code',
    holdsFor: inEngine,
    example: ['sim-core/kernel/a.ts', 'const copy = structuredClone(state);'],
  },
  {
    sentence: 'charts are pure: the one actor, never started, is in kernel/stepper.ts',
    pattern: /\bcreateActor\b/g,
    looksAt: 'code',
    holdsFor: (path) => inEngine(path) && path !== 'sim-core/kernel/stepper.ts',
    example: ['sim-core/protocols/a/a.ts', 'const actor = createActor(machine);'],
  },
  {
    sentence: 'charts are pure: no actor is started',
    pattern: /\.start\(\)/g,
    looksAt: 'code',
    holdsFor: inEngine,
    example: ['sim-core/kernel/stepper.ts', 'createActor(machine).start();'],
  },
  {
    sentence: 'charts are pure: nothing is invoked or spawned',
    pattern:
      /\binvoke:\s*\[?\{\s*src\b|\bspawnChild\b|\bspawn\(|\bfrom(?:Promise|Callback|Observable)\b/g,
    looksAt: 'code',
    holdsFor: inEngine,
    example: ['sim-core/protocols/a/a.machine.ts', 'const calling = { invoke: { src: ask } };'],
  },
  {
    sentence: 'lint is not silenced',
    pattern: /\b(?:ox|es)lint-(?:disable|enable)/g,
    looksAt: 'comments',
    holdsFor: isSource,
    example: ['cli/a.ts', halves('// oxlint-dis', 'able')],
  },
  {
    sentence: 'finish it, or write an issue',
    pattern: /\b(?:TO[D]O|FIX[M]E|XX[X]|HA[C]K)\b/g,
    looksAt: 'comments',
    holdsFor: anywhere,
    example: ['README.md', halves('TO', 'DO: explain')],
  },
  {
    sentence: 'nothing is printed and gone on from; parse, or assert',
    pattern: /\bconsole\b/g,
    looksAt: 'code',
    holdsFor: onPage,
    example: ['app/a.ts', "console.log('here');"],
  },
  {
    sentence: 'every test runs, or it is not there',
    pattern: /\b(?:test|it|describe)(?:\.\w+)*\.(?:only|skip|skipIf|runIf|todo|fixme|fails)\b/g,
    looksAt: 'code',
    holdsFor: inTests,
    example: ['e2e/a.test.ts', halves('test.sk', "ip('later', () => {});")],
  },
  {
    sentence: 'no test sleeps; wait for what is to be seen, or for data-idle',
    pattern: /\bwaitForTimeout\b|\bsetTimeout\b/g,
    looksAt: 'code',
    holdsFor: inTests,
    example: ['e2e/a.test.ts', 'await page.waitForTimeout(100);'],
  },
  {
    sentence: 'a quiet network is a sleep; wait for data-idle',
    pattern: /\bnetworkidle\b/g,
    looksAt: 'everything',
    holdsFor: inTests,
    example: ['e2e/a.test.ts', "await page.waitForLoadState('networkidle');"],
  },
  {
    sentence: 'a place on one machine',
    pattern: /(?<![\w.])\/(?:home|Users|root|work)\/[\w.-]+/g,
    looksAt: 'everything',
    holdsFor: anywhere,
    example: ['README.md', halves('see /ho', 'me/someone/notes')],
  },
  {
    sentence: 'the lock file names no registry; npm asks the one it is set to',
    pattern: /"resolved": "https?:/g,
    looksAt: 'everything',
    holdsFor: (path) => path === 'package-lock.json',
    example: ['package-lock.json', '"resolved": "https://registry.example/a.tgz"'],
  },
];
