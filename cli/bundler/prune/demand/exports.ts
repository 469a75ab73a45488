/** Demands that cross from one module to another, in ES modules and in CommonJS. */
import { ANY, descend, prefix, WHOLE, withReceiver, type Demand } from './demand.ts';
import {
  MARK,
  SourceFile,
  type Export,
  type Imported,
} from '../../../../sim-core/authoring/source/usage/source-file.ts';
import type { Usage } from './usage.ts';

/** @param demand starts at the module's namespace */
export function needImport(
  usage: Usage,
  imported: Imported,
  demand: Demand,
  syntax: 'import' | 'require',
): void {
  if (!(imported instanceof SourceFile)) {
    if (imported !== null) usage.footprint.addPackage(imported, demand);
    // The runtime's own modules change none of their arguments.
    if (demand.mode === 'call') usage.needUnknown({ ...demand, path: [] });
    return;
  }
  const { program, exports, commonJs } = imported;
  usage.need(program, demand);
  if (syntax === 'require' || exports.size > 0) return;
  // Unless a CommonJS file has the mark, its default export is all that it exports.
  usage.need(program, prefix([MARK], WHOLE));
  const isMarked = [...commonJs.values()].some(({ key }) => key === MARK);
  const [key, ...path] = demand.path;
  if (key === 'default' && !isMarked) usage.need(program, { ...demand, path });
}

export function needExports(usage: Usage, file: SourceFile, asked: Demand): void {
  const { program, exports, commonJs } = file;
  const demand = withReceiver(asked, program);
  const { path, mode, except = [] } = demand;
  const [key] = path;
  const isAll = key === undefined ? mode === 'whole' : key === ANY;
  const isCall = mode === 'call' && path.length === 1;
  if (key === ANY || (isCall && key !== undefined && key in Object.prototype))
    usage.need(program, WHOLE);
  const isAsked = (name: string): boolean =>
    name === key || (isAll && (key === ANY || !except.includes(name)));
  const member = key === undefined ? WHOLE : descend(demand, program);
  for (const [name, one] of exports) if (isAsked(name)) needExport(usage, file, one, member);
  if (isAll || (key !== undefined && key !== 'default' && !exports.has(key)))
    needStarExports(usage, file, demand);
  if (exports.size > 0) return void usage.footprint.reads.add(program, key);
  usage.footprint.addLiteral(program, demand);
  if (key !== undefined && usage.project.isAssigned(key) && (isCall || path.length > 1))
    usage.needUnknown(demand);
  const isReplaced = mode === 'write' && path.length === 1;
  for (const [statement, { key: name, value }] of commonJs) {
    if (name !== null && (!isAsked(name) || isReplaced)) continue;
    usage.keep(statement);
    usage.need(value, name === null ? demand : member);
  }
}

function needExport(usage: Usage, file: SourceFile, one: Export, demand: Demand): void {
  usage.keep(one.part);
  if ('variable' in one) return usage.needVariable(one.variable, demand);
  if ('value' in one) return usage.need(one.value, demand);
  needImport(usage, file.imports.get(one.specifier) ?? null, prefix(one.keys, demand), 'import');
}

/** A file of the user's stays linked if it has the name. A package may have any name. */
function needStarExports(usage: Usage, file: SourceFile, demand: Demand): void {
  const [key = ANY] = demand.path;
  const stars = file.listStarExports();
  const isFound = stars.some((one) => hasExport(file.getImported(one), key, new Set([file])));
  const isAll = demand.path.length === 0;
  const passed = isAll ? { ...demand, except: [...new Set(demand.except).add('default')] } : demand;
  for (const statement of stars) {
    const imported = file.getImported(statement);
    if (!(imported instanceof SourceFile)) {
      if (isFound) continue;
      usage.keep(statement);
    }
    needImport(usage, imported, passed, 'require');
  }
}

function hasExport(file: Imported, key: string, visited: Set<SourceFile>): boolean {
  if (!(file instanceof SourceFile) || visited.has(file)) return false;
  visited.add(file);
  const stars = file.listStarExports();
  return (
    file.exports.has(key) || stars.some((one) => hasExport(file.getImported(one), key, visited))
  );
}
