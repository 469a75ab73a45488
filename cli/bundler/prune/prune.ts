/**
 * Pruning of the user's imported files, so that a link carries only what its protocol uses. esbuild
 * would keep unused properties, calls and some comments, and would move lines.
 */
import type { AnyNode } from 'acorn';
import { Flow } from '../../../sim-core/authoring/source/flow/flow.ts';
import { EXPORTS, type Gap } from '../../../sim-core/authoring/source/unread-edits.ts';
import { JSON_START } from '../../../sim-core/authoring/source/usage/parse.ts';
import { Project, type InputFile } from '../../../sim-core/authoring/source/usage/project.ts';
import {
  getSpecifier,
  SourceFile,
  type Export,
  type Imported,
} from '../../../sim-core/authoring/source/usage/source-file.ts';
import { Usage } from './demand/usage.ts';
import { isSetter, listMembers } from '../../../sim-core/authoring/source/usage/syntax.ts';
import { getKey } from '../../../sim-core/authoring/source/usage/variables.ts';
import { usesMachine } from '../../../sim-core/conventions/machine-file.ts';
import { MAIN } from '../../../sim-core/spec/protocol-source.ts';
import { Effects } from './effects.ts';
import { printFile } from './print.ts';
import { Selection } from './selection.ts';
import { addUnread } from './unread.ts';

export interface PrunedFile {
  readonly text: string;
  /** Null if the text has lost nothing that an edit of the protocol could read. */
  readonly gaps: readonly Gap[] | null;
  /** The specifiers that the text still imports. */
  readonly specifiers: ReadonlySet<string>;
}

const MAX_ROUNDS = 10;

/** Returns each imported file by its name. Throws a `ProblemError` for a syntax error. */
export function pruneFiles(inputs: readonly InputFile[]): ReadonlyMap<string, PrunedFile> {
  const project = new Project(inputs);
  const selection = new Selection(project);
  const askedKeys = select(selection).listAskedKeys();
  const { kept } = selection;
  const pruned = new Map<string, PrunedFile>();
  for (const { name, text } of inputs) {
    const file = project.files.get(name);
    if (file === undefined || name === MAIN) continue;
    const loads = listLoads(file).filter(([node]) => kept.has(node));
    const printed = printFile(file, selection);
    const start = name.endsWith('.json') ? JSON_START.length : 0;
    const gaps = [...printed.gaps].map(([node, offset]): Gap => {
      const readable = new Set([...(askedKeys.get(node) ?? []), ...listKeptKeys(node, selection)]);
      return [offset - start, [...readable].toSorted()];
    });
    const exported = listReadableExports(file, selection, askedKeys.get(file.program));
    if (exported !== null) gaps.unshift([EXPORTS, exported]);
    pruned.set(name, {
      text: restoreKind(name, text, printed.text),
      gaps: gaps.length > 0 || printed.hasPlaceholders ? gaps : null,
      specifiers: new Set(loads.map(([, specifier]) => specifier)),
    });
  }
  return pruned;
}

function listKeptKeys(node: AnyNode, { isOmitted, lost }: Selection): string[] {
  const members = listMembers(node);
  if (node.type !== 'ArrayExpression')
    return members.flatMap((one) => (!isOmitted(one) && !isSetter(one) && getKey(one)) || []);
  const hasLostSpread = members.some((one) => one.type === 'SpreadElement' && isOmitted(one));
  return hasLostSpread || lost.has(node) ? [] : ['length'];
}

/** Returns null if the file has lost no export. */
function listReadableExports(
  file: SourceFile,
  { kept, lost }: Selection,
  askedKeys: Iterable<string> = [],
): string[] | null {
  const isKept = (one: Export): boolean =>
    kept.has(one.part) &&
    (!('variable' in one) || one.variable.sources.every(({ name }) => kept.has(name)));
  const names = [...file.exports].flatMap(([name, one]) => (isKept(one) ? name : []));
  const others = [...file.commonJs.keys(), ...file.listStarExports()];
  const isWhole = names.length === file.exports.size && others.every((one) => kept.has(one));
  if (isWhole && !lost.has(file.program)) return null;
  return [...new Set([...names, ...askedKeys])].toSorted();
}

/**
 * The demand analysis selects whole parts, and the flow analysis finds what is unused within them.
 * That can leave further parts without a use, so they take turns. Returns the last flow analysis.
 */
function select(selection: Selection): Flow {
  const { project, unread, isOmitted } = selection;
  const files = listLoaded(project);
  const parts = files.flatMap(({ isMain, activeParts }) => (isMain ? [] : [...activeParts]));
  const effects = new Effects(project, parts);
  for (let round = 1; ; round++) {
    const { size } = unread;
    selection.kept = findKept(new Usage(project, unread), files, effects);
    selection.lost = effects.listLost(selection.kept);
    const flow = new Flow(project, isOmitted);
    if (!flow.run() || round === MAX_ROUNDS) return flow;
    addUnread(selection, flow);
    if (unread.size === size) return flow;
  }
}

function findKept(usage: Usage, files: readonly SourceFile[], effects: Effects): Set<AnyNode> {
  const { project } = usage;
  usage.needMain();
  usage.finish();
  // Code that stays for its effect reads further state, on which other code has an effect.
  for (let size = -1; size < usage.kept.size;) {
    size = usage.kept.size;
    const needed = new Set<Imported>([...usage.kept].map((one) => project.getPlace(one).file));
    const matters = (one: Imported): boolean =>
      one instanceof SourceFile ? needed.has(one) && !one.isMain : one?.isPure === false;
    for (const part of effects.parts) {
      if (usage.kept.has(part) || !effects.isNoticed(part, usage.footprint, matters)) continue;
      usage.keep(part);
      usage.finish();
    }
    for (const file of files) {
      for (const [node, specifier] of listLoads(file)) {
        const imported = file.imports.get(specifier) ?? null;
        const isBare = isBareImport(node, project) && !(imported instanceof SourceFile);
        // As in TypeScript, an import of a package goes with the last use of its names.
        const isNeeded = isBare || (imported instanceof SourceFile && matters(imported));
        if (project.getPlace(node).isOuter && isNeeded) usage.keep(node);
      }
    }
    usage.finish();
  }
  return usage.kept;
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
  if (name.endsWith('.json')) return text.slice(JSON_START.length).replace(/;$/, '') || 'null';
  const isLost = text !== '' && usesMachine(original) && !usesMachine(text);
  return isLost ? `${text}\nimport {} from 'xstate';` : text;
}
