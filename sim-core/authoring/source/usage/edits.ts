/**
 * Edits of a protocol whose imported files were pruned, as in the playground or a student's copy.
 * Code that reads what was left out would get `undefined`, so it is refused instead.
 */
import type { AnyNode } from 'acorn';
import * as z from 'zod/mini';
import { hashText } from '../../../base/hash.ts';
import { quoted } from '../../../base/quoted.ts';
import { MAIN, type Carried } from '../../../spec/protocol-source.ts';
import { UsageError } from '../../program/errors.ts';
import { describeUncarried } from '../../runtime/packages.ts';
import { ANY } from './demand.ts';
import { JSON_START } from './parse.ts';
import { Project } from './project.ts';
import { Usage } from './usage.ts';

/** Among a file's imports, this key has its gaps. In the main file, it has that file's hash. */
export const PRUNED = 'pruned:';

/** A literal that has lost members: its offset in the text, and the keys that code may read. */
export type Gap = readonly [offset: number, keys: readonly string[]];

/** The offset that stands for a file's exports. */
export const EXPORTS = -1;

/** The code may be hostile. */
const MAX_STEPS = 500_000;

/** Throws a `UsageError` if the protocol's file needs something that it does not carry. */
export function checkEdit(main: string, { imports, files }: Carried): void {
  if (imports[PRUNED] === undefined || imports[PRUNED] === String(hashText(main))) return;
  const project = new Project(
    [{ name: MAIN, text: main, imports }, ...files].map((file) => ({
      ...file,
      imports: new Map(Object.entries(file.imports)),
    })),
  );
  const usage = new Usage(project);
  usage.needMain();
  usage.finish(MAX_STEPS);
  for (const { name, imports: own } of files) {
    const gaps = new Map(readGaps(own[PRUNED]));
    const start = name.endsWith('.json') ? JSON_START.length : 0;
    const getOffset = (node: AnyNode): number =>
      node.type === 'Program' ? EXPORTS : node.start - start;
    for (const [node, keys] of usage.askedKeys) {
      const isHere = project.getPlace(node).file === project.files.get(name);
      const carried = isHere ? gaps.get(getOffset(node)) : undefined;
      const missing = carried && [...keys].find((key) => !carried.includes(key));
      if (missing === undefined) continue;
      const what = missing === ANY ? 'all of an object' : quoted(missing);
      throw new UsageError(describeUncarried(`${what} of ${quoted(name)}`));
    }
  }
}

function readGaps(json = '[]'): readonly Gap[] {
  try {
    return z.array(z.tuple([z.number(), z.array(z.string())])).parse(JSON.parse(json));
  } catch {
    throw new UsageError('The imported code in the protocol’s last line is damaged.');
  }
}
