/** Bundle size. The scripts needed for the first render are small and contain no state machines. */
import { expect } from '@playwright/test';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { measureDownloads } from '../../scripts/bench/live/downloads.ts';
import { listSolutionRegions } from '../../sim-core/teaching/students-copy.ts';
import { freshTest, plainTest } from '../support/fixtures.ts';

/** In kB (1,000 bytes), gzipped. */
const MAX_KB = 275;
/** The cards have their own limit, because only they grow with the number of lessons. */
const MAX_CARDS_KB = 60;
/** The worker, before it loads a family. */
const MAX_WORKER_KB = 150;
/** All files of a first visit to a live system, with its worker and fonts. */
const MAX_LIVE_KB = 825;
/** What _Save for offline use_ stores in the browser, in MB. */
const MAX_OFFLINE_MB = 30;

for (const route of ['gallery', 'lab']) {
  plainTest(`the ${route} first loads at most ${MAX_KB} kB of JavaScript`, () => {
    const size = getGzipSize(findInitialScripts(route).filter((file) => !isCards(file)));
    expect(size).toBeGreaterThan(100);
    expect(size).toBeLessThanOrEqual(MAX_KB);
  });
}

for (const system of ['raft', 'store', 'kvs', 'rpc', 'ring']) {
  freshTest(
    `a first visit to live ${system} fetches at most ${MAX_LIVE_KB} kB`,
    async ({ page }) => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      const { gzipKilobytes } = await measureDownloads(page, `./#/live/${system}`, 'dist');
      expect(gzipKilobytes).toBeGreaterThan(MAX_KB + MAX_WORKER_KB);
      expect(gzipKilobytes).toBeLessThanOrEqual(MAX_LIVE_KB);
    },
  );
}

plainTest('the cards of all lessons are one file, with a limit of its own', () => {
  const cards = findInitialScripts('gallery').filter(isCards);
  expect(cards).toHaveLength(1);
  expect(getGzipSize(cards)).toBeLessThanOrEqual(MAX_CARDS_KB);
});

plainTest('a worker that shows one family loads none of the others', () => {
  const families = readdirSync('dist/assets').filter((file) => /^scenarios-.*\.js$/.test(file));
  expect(families.length).toBeGreaterThan(2);
  expect(findWorkerScripts().filter((file) => file.includes('/scenarios-'))).toEqual([]);
  expect(getGzipSize(findWorkerScripts())).toBeLessThanOrEqual(MAX_WORKER_KB);
});

plainTest('XState is bundled only with the worker, which runs the state machines', () => {
  for (const script of findInitialScripts('lab')) expect(read(script)).not.toContain('xstate.');
  expect(findWorkerScripts().some((file) => read(file).includes('xstate.'))).toBe(true);
});

plainTest(`the offline copy has at most ${MAX_OFFLINE_MB} MB`, () => {
  const { files } = JSON.parse(/= (.*);/.exec(read('lightcone-offline.js'))[1]);
  const megabytes = files.reduce((sum, [path]) => sum + statSync(`dist/${path}`).size, 0) / 1e6;
  expect(megabytes).toBeGreaterThan(10);
  expect(megabytes).toBeLessThanOrEqual(MAX_OFFLINE_MB);
});

plainTest('the build has QuickJS once for the workers, and once for the sandbox', () => {
  // This is the start of a WebAssembly module, in base 64.
  expect(listScripts().filter((file) => read(file).includes('AGFzbQEAAAA'))).toHaveLength(2);
});

plainTest('the licences cover every graph, the assets and the code inside packages', () => {
  const licences = read('licenses.md');
  const packages = ['react', 're2js', 'workbox-core', 'elkjs', '@fontsource-variable/inter'];
  for (const name of packages) expect(licences).toContain(`\n## ${name} `);
  expect(licences).toContain('It contains TypeScript');
  expect(licences).toContain('END OF TERMS AND CONDITIONS');
  expect(readFileSync('lib/licenses.md', 'utf8')).toContain('Fabrice Bellard');
});

plainTest('popovers and dialogs load after the first diagram: use `OverlayButton.tsx`', () => {
  // Radix puts focus guards around every popover, dialog and menu.
  const hasOverlays = (file: string): boolean => read(file).includes('data-radix-focus-guard');
  expect(findInitialScripts('lab').filter(hasOverlays)).toEqual([]);
  const scripts = Object.values(manifest()).map(({ file }) => file);
  expect(scripts.filter(hasOverlays)).toHaveLength(1);
});

plainTest('zod loads after the first diagram: see `link-parser.ts`', () => {
  const hasZod = (file: string): boolean => read(file).includes('$ZodType');
  expect(findInitialScripts('lab').filter(hasZod)).toEqual([]);
  expect(Object.values(manifest()).some(({ file }) => hasZod(file))).toBe(true);
});

plainTest('the readers of sketches load after the first diagram and the list of courses', () => {
  const hasReader = (file: string): boolean => read(file).includes('No event sends');
  for (const route of ['lab', 'Teach'])
    expect(findInitialScripts(route).filter(hasReader)).toEqual([]);
  expect(findInitialScripts('CourseEditor').filter(hasReader)).toHaveLength(1);
});

plainTest('no script has the solution of a built-in assignment, as text or as code', () => {
  const files = readdirSync('dist/assets').filter((file) => file.endsWith('.js'));
  const built = files.map((file) => read(`assets/${file}`)).join('\n');
  const folder = 'scenarios/assignments/protocols';
  for (const name of readdirSync(folder)) {
    const text = readFileSync(`${folder}/${name}`, 'utf8');
    const lines = listSolutionRegions(text).value.flatMap(({ begin, end }) => {
      return text.split('\n').slice(begin + 1, end);
    });
    const code = lines.map((line) => line.trim()).filter((line) => !line.startsWith('//'));
    const [longest] = code.toSorted((a, b) => b.length - a.length);
    expect(built.includes(longest), `${name}: ${longest}`).toBe(false);
  }
  // The starters are there. Minified code keeps the names of fields, as in Paxos's solution.
  expect(built.includes('// Your code: this acceptor agrees to everything')).toBe(true);
  const worker = files.filter((file) => read(`assets/${file}`).includes('The Paxos acceptor'));
  expect(worker.filter((file) => /state\.promised\s*=/.test(read(`assets/${file}`)))).toEqual([]);
});

plainTest('no script has a model answer of the built-in course', () => {
  const files = readdirSync('dist/assets').filter((file) => file.endsWith('.js'));
  const built = files.map((file) => read(`assets/${file}`)).join('\n');
  const [notice, ...weeks] = readFileSync('docs/guide/semester.md', 'utf8').split(/^## /m);
  // The course itself has the tasks, which are in italics.
  const findLongest = (text: string) => {
    const phrases = text.replace(/^_.*/gm, '').match(/[\w ,]{30,}/g);
    return phrases.toSorted((a, b) => b.length - a.length)[0];
  };
  expect(weeks).toHaveLength(14);
  expect(weeks.map(findLongest).filter((phrase) => built.includes(phrase))).toEqual([]);
  expect(built.includes(findLongest(notice.split('<!--')[0]))).toBe(true);
});

interface Chunk {
  readonly file: string;
  readonly name?: string;
  readonly isEntry?: boolean;
  readonly imports?: readonly string[];
}

/**
 * Returns the files of the entry script, the page and the route, with everything that they import.
 */
function findInitialScripts(route: string): string[] {
  const chunks = manifest();
  const isInitial = ({ isEntry, name = '' }: Chunk) => isEntry || ['page', route].includes(name);
  const keys = new Set(Object.keys(chunks).filter((key) => chunks[key] && isInitial(chunks[key])));
  for (const key of keys) for (const each of chunks[key]?.imports ?? []) keys.add(each);
  const files = [...keys].map((key) => chunks[key]?.file ?? '');
  return [...new Set(files)].filter((file) => file.endsWith('.js'));
}

function isCards(file: string): boolean {
  return file.includes('/cards-');
}

function getGzipSize(files: readonly string[]): number {
  return files.reduce((sum, file) => sum + gzipSync(read(file)).length, 0) / 1000;
}

function findWorker(): string {
  return listScripts().find((file) => /\/worker-.{8}\.js$/.test(file));
}

function listScripts(): string[] {
  return readdirSync('dist/assets').flatMap((file) =>
    file.endsWith('.js') ? `assets/${file}` : [],
  );
}

/** The worker's chunks are not in the manifest. */
function findWorkerScripts(): string[] {
  const files = new Set([findWorker()]);
  for (const file of files) {
    for (const [, name] of read(file).matchAll(/(?:from|import)"\.\/([^"]+)"/g))
      files.add(`assets/${name}`);
  }
  return [...files];
}

function manifest(): Readonly<Record<string, Chunk>> {
  return JSON.parse(read('.vite/manifest.json')) as Record<string, Chunk>;
}

function read(file: string): string {
  return readFileSync(`dist/${file}`, 'utf8');
}
