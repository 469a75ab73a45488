/** Selects what a link carries: the used parts of the imported files, and of their packages. */
import { PRUNED } from '../../sim-core/authoring/source/unread-edits.ts';
import type { InputFile } from '../../sim-core/authoring/source/usage/project.ts';
import { hashText } from '../../sim-core/base/hash.ts';
import { FAILED } from '../../sim-core/conventions/machine-file.ts';
import type { Carried, CarriedFile, Imports } from '../../sim-core/spec/protocol-source.ts';
import { listStarterLines } from '../../sim-core/teaching/students-copy.ts';
import { isInPackage } from './host.ts';
import type { PackageImports } from './packages.ts';
import { pruneFiles, type PrunedFile } from './prune/prune.ts';

/** The given imports have a package's path, and the returned ones have its key in `packages`. */
export function selectUsed(
  main: CarriedFile,
  files: readonly CarriedFile[],
  packages: PackageImports,
): Omit<Carried, 'packages'> {
  const isPackage = (target: string): boolean => !target.startsWith(FAILED) && isInPackage(target);
  const toInput = ({ name, text, imports }: CarriedFile): InputFile => {
    const targets = Object.entries(imports).map(
      ([specifier, one]) => [specifier, isPackage(one) ? packages.describe(one) : one] as const,
    );
    return { name, text, imports: new Map(targets) };
  };
  const inputs = [{ ...main, text: addStarterUses(main.text) }, ...files].map(toInput);
  const pruned = files.length > 0 ? pruneFiles(inputs) : new Map<string, PrunedFile>();
  const reached = new Set<string>();
  const link = (text: string, imports: Imports, used?: ReadonlySet<string>): Imports => {
    const entries = Object.entries(imports).filter(([specifier]) => used?.has(specifier) ?? true);
    for (const [, target] of entries) reached.add(target);
    const linked = entries.map(([specifier, target]) => [
      specifier,
      isPackage(target) ? packages.add(target, specifier, text) : target,
    ]);
    return Object.fromEntries(linked);
  };
  const imports = link(main.text, main.imports);
  const carried: CarriedFile[] = [];
  // The loop also reaches the names that it adds.
  for (const name of reached) {
    const file = files.find((one) => one.name === name);
    if (file === undefined) continue;
    const { text = '', specifiers, gaps } = pruned.get(name) ?? {};
    const own = link(text, file.imports, specifiers);
    const marked = gaps ? { ...own, [PRUNED]: JSON.stringify(gaps) } : own;
    carried.push({ name, text, imports: marked });
  }
  const hasGaps = carried.some((file) => PRUNED in file.imports);
  const mark = hasGaps && { [PRUNED]: String(hashText(main.text)) };
  return { imports: { ...imports, ...mark }, files: carried };
}

const IMPORT_CLAUSE = /(?<=\bimport\s)[^;'"]+(?=\bfrom\b)/g;

/** Appends a use of each imported name, with its members, that an assignment's starter has. */
function addStarterUses(main: string): string {
  const clauses = (main.match(IMPORT_CLAUSE) ?? []).join().replace(/[\w$*]+\s+as\s/g, '');
  const names = new Set(clauses.match(/[\w$]+/g));
  const chains = listStarterLines(main).flatMap((line) => [
    ...line.matchAll(/(?<![\w$]|[^.]\.)([\w$]+)(?:\.[a-z_$][\w$]*)*(\()?/gi),
  ]);
  const uses = chains
    .filter(([, name = '']) => names.has(name))
    .map(([chain, , call]) => `;$use(${chain}${call ? '...$arguments)' : ''});`);
  return [main, ...uses].join('\n');
}
