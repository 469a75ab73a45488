/**
 * Edits of a protocol whose imported files were pruned, as in the playground or a student's copy.
 * Code that reads what was left out would get a wrong value, so it is refused instead.
 */
import type { AnyNode } from 'acorn';
import * as z from 'zod/mini';
import { hashText } from '../../base/hash.ts';
import { quoted } from '../../base/text/quoted.ts';
import { MAIN, type Carried } from '../../spec/protocol-source.ts';
import { UsageError } from '../program/errors.ts';
import { describeUncarried } from '../runtime/environment/packages.ts';
import { Use } from './flow/cell.ts';
import { Flow } from './flow/flow.ts';
import { ANY } from './flow/heap-object.ts';
import { JSON_START } from './usage/parse.ts';
import { Project } from './usage/project.ts';
import type { SourceFile } from './usage/source-file.ts';

/** Among a file's imports, this key has its gaps. In the main file, it has that file's hash. */
export const PRUNED = 'pruned:';

/** A literal that has lost members: its offset in the text, and the keys that code may read. */
export type Gap = readonly [offset: number, keys: readonly string[]];

/** The offset that stands for a file's exports. */
export const EXPORTS = -1;

/** The strings that stand for an unused value, and for the unused characters of a string. */
export const PLACEHOLDERS = { value: '<left out>', text: '<text left out>' } as const;

/** Throws a `UsageError` if the protocol's file needs something that it does not carry. */
export function checkEdit(main: string, { imports, files }: Carried): void {
  if (imports[PRUNED] === undefined || imports[PRUNED] === String(hashText(main))) return;
  const project = new Project(
    [{ name: MAIN, text: main, imports }, ...files].map((file) => ({
      ...file,
      imports: new Map(Object.entries(file.imports)),
    })),
  );
  const flow = new Flow(project);
  flow.run();
  const asked = flow.listAskedKeys();
  for (const { name, imports: own } of files) {
    const file = project.files.get(name);
    if (file === undefined || own[PRUNED] === undefined) continue;
    const isHere = (node: AnyNode): boolean => project.getPlace(node).file === file;
    const gaps = new Map(readGaps(own[PRUNED]));
    const start = name.endsWith('.json') ? JSON_START.length : 0;
    for (const [node, keys] of asked) {
      const carried = gaps.get(node.type === 'Program' ? EXPORTS : node.start - start);
      if (!carried || !isHere(node) || !canHaveGap(node)) continue;
      const missing = [...keys].find((key) => !carried.includes(key));
      if (missing !== undefined)
        refuse(missing === ANY ? 'all of an object' : quoted(missing), name);
    }
    const used = [...flow.cells.keys()].find((one) => isUsedPlaceholder(one, flow) && isHere(one));
    if (used) refuse(`what was left out of line ${findLine(used, file)}`, name);
  }
}

export function canHaveGap(node: AnyNode): boolean {
  return 'params' in node || /^(?:Program|(?:Object|Array)Expression|Class\w+)$/.test(node.type);
}

function refuse(what: string, file: string): never {
  throw new UsageError(describeUncarried(`${what} of ${quoted(file)}`));
}

function isUsedPlaceholder(node: AnyNode, flow: Flow): boolean {
  const text = node.type === 'TemplateElement' ? node.value.raw : 'value' in node && node.value;
  if (typeof text !== 'string') return false;
  const use = flow.getUse(node) ?? Use.none;
  if (text === PLACEHOLDERS.value) return use >= Use.tested;
  return use === Use.read && text.includes(PLACEHOLDERS.text);
}

function findLine({ start }: AnyNode, { parsed }: SourceFile): number {
  return parsed.code.slice(0, start).split('\n').length;
}

function readGaps(json: string): readonly Gap[] {
  try {
    return z.array(z.tuple([z.number(), z.array(z.string())])).parse(JSON.parse(json));
  } catch {
    throw new UsageError('The imported code in the protocol’s last line is damaged.');
  }
}
