/** The guards of a loop: a counter, and the marks that `runtime/wait-watcher.ts` follows. */
import type { AnyNode } from 'acorn';
import { GUARDS } from '../program/compiled-names.ts';
import { isLoop, isTrue, readLoopKind } from './loop-kinds.ts';
import { isNode, type Insertion } from '../syntax/tree.ts';

/** Returns the insertions before and after those of the node's children. */
export function guardLoop(
  node: AnyNode,
  line: number,
  { code, isPackage }: { readonly code: string; readonly isPackage?: boolean | undefined },
): [Insertion[], Insertion[]] {
  if (!isLoop(node) || !('body' in node) || !isNode(node.body)) return [[], []];
  const { body, start } = node;
  const count = (mark = ''): Insertion => [
    body.start,
    `{${GUARDS}.countIteration(${line});${mark}`,
  ];
  const end: Insertion = [body.end, '}'];
  const kind = readLoopKind(node, code, isPackage);
  if (kind === null || !('test' in node)) return [[count()], [end]];
  const mark = `${GUARDS}.watcher?.beginIteration(${start},'${kind}')`;
  const { test } = node;
  if (!test || isTrue(test)) return [[count(`${mark};`)], [end]];
  // The condition of a `while` may itself wait.
  const [inTest, inBody] = node.type === 'DoWhileStatement' ? ['', `${mark};`] : [`${mark},`, ''];
  return [
    [count(inBody), [test.start, `(${inTest}(`]],
    [end, [test.end, `)||${GUARDS}.watcher?.endLoop(${start}))`]],
  ];
}
