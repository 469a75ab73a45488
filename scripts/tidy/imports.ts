/** The imports of a source file: static, dynamic, and re-exports. */
import { posix } from 'node:path';
import { lineAt, parseFile, visit } from './code.ts';

export interface Import {
  /** The specifier as written: `../base/time.ts`, `react`. */
  readonly specifier: string;
  /** The imported file relative to the root, or the package name. */
  readonly target: string;
  readonly isPackage: boolean;
  /** True if the import is erased at compile time. */
  readonly typesOnly: boolean;
  readonly line: number;
}

export function parseImports(path: string, source: string): readonly Import[] {
  // Keyed by position: the parser lists a specifier again for each name that is re-exported.
  const found = new Map<number, Import>();
  const add = ({ value, start }: { value: string; start: number }, isType: boolean): void => {
    const typesOnly = isType && (found.get(start)?.typesOnly ?? true);
    const line = lineAt(source, start);
    found.set(start, { specifier: value, ...resolve(path, value), typesOnly, line });
  };
  const { staticImports, staticExports } = parseFile(path, source).module;
  for (const { moduleRequest, entries } of staticImports) {
    add(moduleRequest, entries.length > 0 && entries.every(({ isType }) => isType));
  }
  for (const { moduleRequest, isType } of staticExports.flatMap(({ entries }) => entries)) {
    if (moduleRequest) add(moduleRequest, isType);
  }
  if (NEEDS_SYNTAX_TREE.test(source)) {
    visit(path, source, {
      ImportExpression: ({ source: node }) => {
        if (node.type === 'Literal') add({ value: String(node.value), start: node.start }, false);
      },
      TSImportType: (node) => add(node.source, true),
      ExportNamedDeclaration: (node) => {
        if (node.source && node.specifiers.length === 0) add(node.source, false);
      },
    });
  }
  return [...found.values()];
}

/** The module record has no specifier for `import('a')` or for `export {} from 'a'`. */
const NEEDS_SYNTAX_TREE = /\bimport\s*\(|\{\s*\}\s*from\b/;

function resolve(path: string, specifier: string): { target: string; isPackage: boolean } {
  if (specifier.startsWith('.')) {
    return { target: posix.join(posix.dirname(path), specifier), isPackage: false };
  }
  if (specifier.startsWith('node:')) return { target: 'node:', isPackage: true };
  const parts = specifier.split('/');
  const target = specifier.startsWith('@') ? parts.slice(0, 2).join('/') : (parts[0] ?? '');
  return { target, isPackage: true };
}
