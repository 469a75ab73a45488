/** Every dependency must support all Node versions that package.json allows. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from './tools/command.ts';

interface Manifest {
  readonly engines?: { readonly node?: string };
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
}

type Version = readonly [major: number, minor: number];

const rootManifest = readManifest('.');
const packages = Object.keys({ ...rootManifest.dependencies, ...rootManifest.devDependencies });

/** Every minor version from 18.0 to 30.29, including some that do not exist. */
const versions = Array.from({ length: 13 * 30 }, (_, n): Version => [
  18 + Math.floor(n / 30),
  n % 30,
]);
const allowed = versions.filter((version) => runsOn(rootManifest, version));

test('version ranges are parsed as npm parses them', () => {
  const listMatching = (node: string) =>
    versions.filter((version) => runsOn({ engines: { node } }, version)).map(String);
  expect(listMatching('^20.28 || >=30.28.0')).toEqual(['20,28', '20,29', '30,28', '30,29']);
});

test.each(packages)('%s supports all allowed versions', (name) => {
  const manifest = readManifest(join('node_modules', name));
  expect(allowed.filter((version) => !runsOn(manifest, version)).map(String)).toEqual([]);
});

function readManifest(folder: string): Manifest {
  return JSON.parse(readFileSync(join(ROOT, folder, 'package.json'), 'utf8')) as Manifest;
}

/** Understands only the range syntax that packages use for Node: `^20.19.0 || >=22.12`. */
function runsOn({ engines }: Manifest, [major, minor]: Version): boolean {
  return (engines?.node ?? '>=0').split('||').some((range) => {
    const [, operator, minMajor = '', minMinor = '0'] =
      /^\s*(\^|>=)\s*(\d+)(?:\.(\d+))?[\d.]*\s*$/.exec(range) ?? [];
    if (operator === undefined) throw new Error(`This test cannot parse the range ${range}.`);
    const isLater = major > Number(minMajor) && operator === '>=';
    return isLater || (major === Number(minMajor) && minor >= Number(minMinor));
  });
}
