/** Reads the kind of a loop (`program/loops.ts`) from its syntax tree. */
import type { AnyNode } from 'acorn';
import { classifyLoop, type LoopKind } from '../program/loops.ts';
import { tokenize, type Tokens } from '../program/tokens.ts';
import { isNode, walk } from '../syntax/tree.ts';

export function isLoop({ type }: AnyNode): boolean {
  return /^(?:For|ForIn|ForOf|While|DoWhile)Statement$/.test(type);
}

export function isTrue(test: AnyNode): boolean {
  return test.type === 'Literal' && Boolean(test.value);
}

/** Returns null for a loop that is never a server's, such as one over a list. */
export function readLoopKind(loop: AnyNode, code: string, isPackage = false): LoopKind | null {
  if (!('test' in loop) || !('body' in loop) || !isNode(loop.body)) return null;
  const read = (part: AnyNode) => tokenize(code.slice(part.start, part.end));
  const test = loop.test && !isTrue(loop.test) ? loop.test : null;
  if (isPackage) return test ? null : 'endless';
  const update = 'update' in loop && loop.update ? read(loop.update) : [];
  const isCounted = update.length > 0 && !update.includes('receive');
  if (test?.type === 'BinaryExpression' && isCounted) return null;
  const exits = listExits(loop.body).flatMap((one) => (one ? read(one) : ON_A_MESSAGE));
  if (!test && exits.length === 0) return 'endless';
  return classifyLoop(test ? read(test) : [], [...read(loop.body), ...update], exits);
}

/** Stands for the test of an exit that has no `if`, such as one in a `switch`. */
const ON_A_MESSAGE: Tokens = ['receive'];

/** Lists the test of the `if` around each `break` and `return` that leaves this loop body. */
function listExits(body: AnyNode): (AnyNode | undefined)[] {
  const isBreakable = (node: AnyNode) => isLoop(node) || node.type === 'SwitchStatement';
  const tests: (AnyNode | undefined)[] = [];
  walk(body, (node, path) => {
    const isLabelInside = (name: string) =>
      path.some((one) => one.type === 'LabeledStatement' && one.label.name === name);
    const leaves =
      node.type === 'BreakStatement'
        ? !(node.label ? isLabelInside(node.label.name) : path.some(isBreakable))
        : node.type === 'ReturnStatement' && !path.some((one) => 'params' in one);
    if (leaves) tests.push(path.findLast((one) => one.type === 'IfStatement')?.test);
  });
  return tests;
}
