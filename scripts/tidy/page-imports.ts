/**
 * Check of the page's transitive imports, ignoring types. The page must not load state machines,
 * because only the worker runs them and they would delay the first diagram.
 */
import type { Finding } from './finding.ts';
import { isSource, isTest } from './finding.ts';
import { parseImports } from './imports.ts';
import type { File } from './repository.ts';
import { findProtocol } from './import-rules.ts';

/** The page's entry point. */
export const PAGE = 'app/main.tsx';

/** The build replaces these modules by their data (`scripts/build/catalogue.ts`). */
const INLINED = ['scenarios/cards.ts', 'scenarios/readings.ts'];

/** Returns one finding per forbidden module, with the import chain that leads to it. */
export function checkPageImports(files: readonly File[], entry: string = PAGE): readonly Finding[] {
  const sources = new Map(files.map(({ path, source }) => [path, source]));
  const cameFrom = new Map<string, string | null>([[entry, null]]);
  for (const path of cameFrom.keys()) {
    if (!isSource(path) || isTest(path) || INLINED.includes(path)) continue;
    for (const each of parseImports(path, sources.get(path) ?? '')) {
      if (!each.typesOnly && !cameFrom.has(each.target)) cameFrom.set(each.target, path);
    }
  }
  return [...cameFrom.keys()]
    .filter((target) => isForbidden(target))
    .map((target) => ({ path: entry, line: 0, sentence: describeChain(target, cameFrom) }));
}

/** The only protocol files that the page may load hold wording. */
function isForbidden(module: string): boolean {
  if (findProtocol(module) !== null) return !/\bwords\.ts$/.test(module);
  return module === 'xstate' || module === 'scenarios/all.ts';
}

function describeChain(target: string, cameFrom: ReadonlyMap<string, string | null>): string {
  const chain = [target];
  for (let at = cameFrom.get(target); at; at = cameFrom.get(at)) chain.unshift(at);
  return `the page loads ${target}: ${chain.join(' -> ')}`;
}
