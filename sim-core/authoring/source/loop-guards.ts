/** The guards of a loop: a counter, and the marks that `runtime/wait-watcher.ts` follows. */
import type { AnyNode } from 'acorn';
import { classifyLoop } from '../program/loops.ts';
import { tokenize } from '../program/tokens.ts';
import { GUARDS } from '../runtime/compiled-module.ts';
import { isNode, walk, type Insertion } from './tree.ts';

const LOOPS = /^(?:For|ForIn|ForOf|While|DoWhile)Statement$/;

/** Returns the insertions before and after those of the node's children. */
export function guardLoop(
  node: AnyNode,
  line: number,
  { code, isPackage }: { readonly code: string; readonly isPackage?: boolean | undefined },
): [Insertion[], Insertion[]] {
  if (!LOOPS.test(node.type) || !('body' in node) || !isNode(node.body)) return [[], []];
  const { body, start } = node;
  const count = (mark = ''): Insertion => [
    body.start,
    `{${GUARDS}.countIteration(${line});${mark}`,
  ];
  const end: Insertion = [body.end, '}'];
  const toMark = (kind: string) => `${GUARDS}.watcher?.beginIteration(${start},'${kind}')`;
  if (!('test' in node)) return [[count()], [end]];
  const { test } = node;
  const read = (part: AnyNode) => tokenize(code.slice(part.start, part.end));
  if (!test || (test.type === 'Literal' && test.value)) {
    const kind = !isPackage && hasExit(body) ? classifyLoop([], read(body)) : 'endless';
    return [[count(`${toMark(kind)};`)], [end]];
  }
  const isCounted = 'update' in node && node.update && test.type === 'BinaryExpression';
  if (isPackage || isCounted) return [[count()], [end]];
  const mark = toMark(classifyLoop(read(test), read(body)));
  // The condition of a `while` may itself wait.
  const [inTest, inBody] = node.type === 'DoWhileStatement' ? ['', `${mark};`] : [`${mark},`, ''];
  return [
    [count(inBody), [test.start, `(${inTest}(`]],
    [end, [test.end, `)||${GUARDS}.watcher?.endLoop(${start}))`]],
  ];
}

/** True if a `break` or a `return` leaves the loop with this body. */
function hasExit(body: AnyNode): boolean {
  const isBreakable = ({ type }: AnyNode) => LOOPS.test(type) || type === 'SwitchStatement';
  let isFound = false;
  walk(body, (node, path) => {
    if (node.type === 'BreakStatement') isFound ||= !path.some(isBreakable);
    if (node.type === 'ReturnStatement') isFound ||= !path.some((one) => 'params' in one);
  });
  return isFound;
}
