/** Checks a file's imports against the import table. */
import type { Finding } from './finding.ts';
import { isSource, isTest } from './finding.ts';
import { parseImports, type Import } from './imports.ts';
import { findProtocol, IMPORT_TABLE, PROTOCOLS } from './import-rules.ts';
import { SHOWN_DATA } from './page-import-rules.ts';

const TEST_HELPER = /^(?:cli|scenarios|sim-core)\/(?:.*\/)?testing\//;

export function checkImports(path: string, source: string): readonly Finding[] {
  if (isSource(path) && TEST_HELPER.test(path)) return findScriptImports(path, source);
  if (!isSource(path) || isTest(path) || !path.includes('/')) return [];
  const row = findRow(path);
  if (row === null)
    return [{ path, line: 0, sentence: 'its folder has no row in the import table' }];
  return parseImports(path, source)
    .filter((each) => !mayImport(path, row, each))
    .map((each) => ({ path, line: each.line, sentence: describeViolation(row, each) }));
}

/** The scripts import these helpers, so an import in the other direction would make a cycle. */
function findScriptImports(path: string, source: string): readonly Finding[] {
  return parseImports(path, source)
    .filter(({ target }) => target.startsWith('scripts/'))
    .map((each) => ({ path, line: each.line, sentence: describeViolation('a test helper', each) }));
}

function findRow(path: string): string | null {
  if (findProtocol(path) !== null) return PROTOCOLS;
  const rows = Object.keys(IMPORT_TABLE).filter((row) => isUnder(path, row));
  return rows.toSorted((a, b) => b.length - a.length)[0] ?? null;
}

/** Each layer of `app` needs its own row. The row `app` covers only the files directly in it. */
function isUnder(path: string, row: string): boolean {
  return row === 'app' ? /^app\/[^/]+$/.test(path) : path.startsWith(`${row}/`);
}

function mayImport(path: string, row: string, each: Import): boolean {
  const allowed = IMPORT_TABLE[row] ?? [];
  // The page imports these files, so they must not load any protocol's code.
  if (isShownData(path)) return each.typesOnly;
  if (isShownData(each.target)) return allowed.includes(SHOWN_DATA);
  if (each.isPackage) return allowed.includes(each.target);
  if (row === PROTOCOLS && !respectsProtocolBoundary(path, each.target)) return false;
  if (allowed.includes(each.target)) return true;
  const target = findRow(each.target);
  if (target === null || allowed.includes(`!${target}`)) return false;
  if (target === row || allowed.includes(target)) return true;
  return allowed.some((entry) => entry.endsWith('/*') && target.startsWith(entry.slice(0, -1)));
}

/** A protocol may import only the entry point of another protocol. */
function respectsProtocolBoundary(path: string, target: string): boolean {
  const other = findProtocol(target);
  return other === null || other === findProtocol(path) || target === `${other}/index.ts`;
}

function isShownData(path: string): boolean {
  return path === `${findProtocol(path)}/shown-data.ts`;
}

function describeViolation(row: string, { specifier, typesOnly }: Import): string {
  return `${row} may not import ${specifier}${typesOnly ? ' (type imports count)' : ''}`;
}
