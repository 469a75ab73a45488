/**
 * Pruning of the user's imported files, so that a link carries only what its protocol uses. esbuild
 * would keep unused properties, calls and some comments, and would move lines.
 */
import type { AnyNode } from 'acorn';
import { EXPORTS, type Gap } from '../../../sim-core/authoring/source/usage/edits.ts';
import { JSON_START } from '../../../sim-core/authoring/source/usage/parse.ts';
import { Project, type InputFile } from '../../../sim-core/authoring/source/usage/project.ts';
import {
  getSpecifier,
  SourceFile,
  type Export,
  type Imported,
} from '../../../sim-core/authoring/source/usage/source-file.ts';
import { Usage } from '../../../sim-core/authoring/source/usage/usage.ts';
import { listMembers } from '../../../sim-core/authoring/source/usage/values.ts';
import { getKey } from '../../../sim-core/authoring/source/usage/variables.ts';
import { usesMachine } from '../../../sim-core/base/machine-file.ts';
import { MAIN } from '../../../sim-core/spec/protocol-source.ts';
import { Effects } from './effects.ts';
import { printFile } from './print.ts';

export interface PrunedFile {
  readonly text: string;
  readonly gaps: readonly Gap[];
  /** The specifiers that the text still imports. */
  readonly specifiers: ReadonlySet<string>;
}

/** Returns each imported file by its name. Throws a `ProblemError` for a syntax error. */
export function pruneFiles(inputs: readonly InputFile[]): ReadonlyMap<string, PrunedFile> {
  const project = new Project(inputs);
  const usage = findUsage(project);
  const pruned = new Map<string, PrunedFile>();
  for (const { name, text } of inputs) {
    const file = project.files.get(name);
    if (file === undefined || name === MAIN) continue;
    const loads = listLoads(file).filter(([node]) => usage.kept.has(node));
    const printed = printFile(file, project, usage.kept);
    const start = name.endsWith('.json') ? JSON_START.length : 0;
    const gaps = [...printed.gaps].map(([node, offset]): Gap => {
      const keys = listMembers(node).flatMap((one) => (usage.kept.has(one) && getKey(one)) || []);
      const readable = new Set([...(usage.askedKeys.get(node) ?? []), ...keys]);
      return [offset - start, [...readable].toSorted()];
    });
    const exported = listReadableExports(file, usage);
    pruned.set(name, {
      text: restoreKind(name, text, printed.text),
      gaps: exported === null ? gaps : [[EXPORTS, exported], ...gaps],
      specifiers: new Set(loads.map(([, specifier]) => specifier)),
    });
  }
  return pruned;
}

/** Returns null if the file has lost no export. */
function listReadableExports(file: SourceFile, { kept, askedKeys }: Usage): string[] | null {
  const isKept = (one: Export): boolean =>
    kept.has(one.part) &&
    (!('variable' in one) || one.variable.sources.every(({ name }) => kept.has(name)));
  const names = [...file.exports].flatMap(([name, one]) => (isKept(one) ? name : []));
  const others = [...file.commonJs.keys(), ...file.listStarExports()];
  if (names.length === file.exports.size && others.every((one) => kept.has(one))) return null;
  return [...new Set([...names, ...(askedKeys.get(file.program) ?? [])])].toSorted();
}

function findUsage(project: Project): Usage {
  const usage = new Usage(project);
  const files = listLoaded(project);
  usage.needMain();
  usage.finish();
  const parts = files.flatMap(({ isMain, activeParts }) => (isMain ? [] : [...activeParts]));
  const effects = new Effects(project, parts);
  // Code that stays for its effect reads further state, on which other code has an effect.
  for (let size = -1; size < usage.kept.size;) {
    size = usage.kept.size;
    const needed = new Set<Imported>([...usage.kept].map((one) => project.getPlace(one).file));
    const matters = (one: Imported): boolean =>
      one instanceof SourceFile ? needed.has(one) && !one.isMain : one?.isPure === false;
    for (const part of parts) {
      if (usage.kept.has(part) || !effects.isNoticed(part, usage.footprint, matters)) continue;
      usage.keep(part);
      usage.finish();
    }
    for (const file of files) {
      for (const [node, specifier] of listLoads(file)) {
        const imported = file.imports.get(specifier) ?? null;
        const isBare = isBareImport(node, project) && !(imported instanceof SourceFile);
        if (project.getPlace(node).isOuter && (isBare || matters(imported))) usage.keep(node);
      }
    }
    usage.finish();
  }
  return usage;
}

/** Lists the files that may load. The compiler drops an import whose names are all unused. */
function listLoaded(project: Project): SourceFile[] {
  const files = new Set([...project.files.values()].filter(({ isMain }) => isMain));
  for (const file of files) {
    for (const [, specifier] of listLoads(file)) {
      const imported = file.imports.get(specifier);
      if (imported instanceof SourceFile) files.add(imported);
    }
  }
  return [...files];
}

/** Lists the imports, the exports from other files, and the calls of `require`. */
function listLoads({ program, requires }: SourceFile): (readonly [AnyNode, string])[] {
  const statements = program.body.flatMap((node) => {
    const specifier = getSpecifier(node);
    return specifier === null ? [] : [[node, specifier] as const];
  });
  return [...statements, ...requires];
}

function isBareImport(node: AnyNode, project: Project): boolean {
  if (node.type === 'ImportDeclaration') return node.specifiers.length === 0;
  return project.getPlace(node).parent.type === 'ExpressionStatement';
}

/** JSON stays JSON, and a machine's file keeps its more lenient rules. */
function restoreKind(name: string, original: string, text: string): string {
  if (name.endsWith('.json')) return text.slice(JSON_START.length) || 'null';
  const isLost = text !== '' && usesMachine(original) && !usesMachine(text);
  return isLost ? `${text}\nimport {} from 'xstate';` : text;
}
