/** Documentation check: the files and npm scripts that a document names must exist. */
import { lineAt } from './code.ts';
import type { Finding } from './finding.ts';
import type { File } from './repository.ts';

export function checkDocuments(files: readonly File[]): readonly Finding[] {
  const paths = new Set(files.map(({ path }) => path));
  const manifest = files.find(({ path }) => path === 'package.json')?.source ?? '{}';
  const { scripts = {} } = JSON.parse(manifest) as { scripts?: Readonly<Record<string, string>> };
  const searches: readonly Search[] = [
    {
      pattern: NAMED_FILE,
      isKnown: (name) => pathExists(name, paths),
      sentence: 'no such file',
    },
    { pattern: COMMAND, isKnown: (name) => name in scripts, sentence: 'no such command' },
  ];
  return files
    .filter(({ path }) => CHECKED.test(path))
    .flatMap((file) => searches.flatMap((search) => findMissing(file, search)));
}

/** The documents for contributors. The other pages also name a user's own files and scripts. */
const CHECKED = /^(?:[A-Z]+|docs\/internals\/[\w-]+)\.md$/;

/**
 * A path in backticks, such as `sim-core/kernel/parts/part.ts`. `my-` and `<…>` are placeholders.
 */
const NAMED_FILE = /`((?:[\w.-]+\/)+[\w.-]+\.(?:tsx?|css|json|md|html))`/g;
const COMMAND = /\bnpm (?:run (?:-s )?)(\w+(?::\w+)*)/g;

/** True if the path exists, relative to the root or to any folder. */
function pathExists(name: string, paths: ReadonlySet<string>): boolean {
  if (paths.has(name) || /(?:^|\/)my-/.test(name)) return true;
  return [...paths].some((path) => path.endsWith(`/${name}`));
}

interface Search {
  readonly pattern: RegExp;
  readonly isKnown: (name: string) => boolean;
  readonly sentence: string;
}

function findMissing({ path, source }: File, { pattern, isKnown, sentence }: Search): Finding[] {
  return [...source.matchAll(pattern)]
    .filter(([, name = '']) => !isKnown(name))
    .map((match) => ({
      path,
      line: lineAt(source, match.index),
      sentence: `${match[1]}: ${sentence}`,
    }));
}
