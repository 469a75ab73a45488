/**
 * Licence notices for the packages that a build ships. A package can contain other projects' code.
 * The notices therefore include the packages that its own bundler names, in comments or in a source
 * map, and the copyright comments in its shipped files, which minifying removes.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

/** Compiled code that no bundler names. Both need the text of the Apache licence. */
const COMPILED_IN: Readonly<Record<string, string>> = {
  '@ts-morph/common': 'TypeScript (Apache-2.0)',
  elkjs:
    'the Eclipse Layout Kernel, EMF and Xtext (Eclipse Public License), ' +
    'and Guava and GWT’s runtime (Apache-2.0)',
};

/** The installed package that has the Apache licence, and TypeScript's third-party notices. */
const APACHE_PACKAGE = 'typescript';

const PACKAGE_FOLDER = /^.*node_modules\/((?:@[\w.-]+\/)?[\w.-]+)(?=\/)/;
const LICENCE_FILE = /^(?:licen[cs]e|copying|notice|third-?party)/i;
const BUNDLER_COMMENT = /^[ \t]*\/\/(?:#region)? \S*node_modules\/\S+$/gm;
const COMMENT = /^[ \t]*\/\*[^]*?\*\/|(?:^[ \t]*\/\/.*\n)+/gm;

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly author?: string | { readonly name: string };
  readonly repository?: string | { readonly url: string };
}

/** Throws if a package's licence cannot be found. Files outside packages are ignored. */
export function printNotices(files: readonly string[]): string {
  /** The copyright comments, by package folder. */
  const packages = new Map<string, Set<string>>();
  const addPackage = (folder: string, comments: readonly string[]): void => {
    packages.set(folder, new Set([...(packages.get(folder) ?? []), ...comments]));
  };
  for (const file of files.map(toSlashes).toSorted()) {
    const [folder] = PACKAGE_FOLDER.exec(file) ?? [];
    if (folder === undefined) continue;
    const code = /\.[cm]?js$/.test(file) ? readFileSync(file, 'utf8') : '';
    addPackage(folder, findCopyrightComments(code));
    for (const name of findBundledPackages(file, code)) addPackage(findPackage(name, folder), []);
  }
  const sections = [...packages].map(([folder, comments]) => printPackage(folder, [...comments]));
  const title = '# Licences\n\nThis build of Lightcone contains parts of these packages.';
  return `${[title, ...new Set(sections.flat().toSorted())].join('\n\n')}\n`;
}

function findCopyrightComments(code: string): string[] {
  if (!code.includes('Copyright')) return [];
  return (code.match(COMMENT) ?? []).filter((comment) => comment.includes('Copyright'));
}

function findBundledPackages(file: string, code: string): string[] {
  const map = existsSync(`${file}.map`) ? readFileSync(`${file}.map`, 'utf8') : '{}';
  const { sources = [] } = JSON.parse(map) as { sources?: readonly string[] };
  const paths = [...sources, ...(code.match(BUNDLER_COMMENT) ?? [])];
  return paths.flatMap((path) => PACKAGE_FOLDER.exec(path)?.[1] ?? []);
}

function findPackage(name: string, from: string): string {
  const parents = createRequire(join(from, 'package.json')).resolve.paths(`${name}/`) ?? [];
  const folder = parents.map((parent) => join(parent, name)).find((one) => existsSync(one));
  if (folder !== undefined) return toSlashes(folder);
  throw new Error(`${from} bundles ${name}. Add it to devDependencies, to get its licence.`);
}

/** Returns the package's section, and any section to which it refers. */
function printPackage(folder: string, comments: readonly string[]): string[] {
  const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest;
  const { name, version, license, author, repository } = manifest;
  const texts = readLicences(folder);
  if (license === undefined && texts.length === 0) {
    throw new Error(`The package ${name} has no licence, so the build may not contain it.`);
  }
  const compiledIn = COMPILED_IN[name];
  const paragraphs = [
    `## ${name} ${version} (${license ?? 'see below'})`,
    repository && `Source: ${typeof repository === 'string' ? repository : repository.url}`,
    texts.length === 0 && author && `Author: ${typeof author === 'string' ? author : author.name}`,
    texts.length === 0 &&
      `The package has no licence file. See https://spdx.org/licenses/${license}.`,
    compiledIn && `It contains ${compiledIn}.`,
    ...[...texts, ...comments].map(quote),
  ];
  const section = paragraphs.filter(Boolean).join('\n\n');
  if (compiledIn === undefined) return [section];
  const apache = readLicences(findPackage(APACHE_PACKAGE, folder)).map(quote);
  return [section, ['## Apache-2.0, and TypeScript’s notices', ...apache].join('\n\n')];
}

function readLicences(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isFile() && LICENCE_FILE.test(entry.name))
    .map(({ name }) => name)
    .toSorted()
    .map((name) => readFileSync(join(folder, name), 'utf8'));
}

function quote(text: string): string {
  return `~~~~~~text\n${text.trim()}\n~~~~~~`;
}

function toSlashes(path: string): string {
  return path.replaceAll('\\', '/');
}
