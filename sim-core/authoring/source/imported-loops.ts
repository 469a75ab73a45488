/**
 * The loops of an imported script. They have no guards, so a wait is found in the text by its
 * types, and among several such waits by its place in the stack.
 */
import type { AnyNode } from 'acorn';
import type { LoopFinder, UnguardedLoop } from '../program/loops.ts';
import { readTexts, tokenize } from '../program/tokens.ts';
import type { ClosureReader } from '../runtime/texts/closures.ts';
import { isLoop, readLoopKind } from './loop-kinds.ts';
import { getProperty, parseFunction, walk, type Path } from '../syntax/tree.ts';

/** This keeps the walk out of the depths of a package. */
const MAX_DEPTH = 4;

const SENDS = /\.(?:send|broadcast)\(/;

interface TextWait {
  /** Null if the code computes them. */
  readonly types: readonly string[] | null;
  /** The loops of which it may be the first wait. */
  readonly loops: readonly UnguardedLoop[];
  /** Its place in its function, as in `listPlaces`. */
  readonly place: string;
}

export function createLoopFinder(read?: ClosureReader): LoopFinder {
  const known = new WeakMap<object, TextWait[]>();
  return (script, types) => {
    const waits = known.get(script) ?? listWaits(script, read, 0);
    known.set(script, waits);
    const named = waits.filter((one) => one.types?.join() === types.join());
    const matches = named.length > 0 ? named : waits.filter((one) => one.types === null);
    if (matches.length === 0) return null;
    const places = matches.length > 1 ? listPlaces() : [];
    const exact = matches.filter(({ place }) => places.includes(place));
    return (exact.length > 0 ? exact : matches).flatMap(({ loops }) => loops);
  };
}

function listWaits(script: object, read: ClosureReader | undefined, depth: number): TextWait[] {
  const parsed = depth > MAX_DEPTH ? null : parseFunction(script);
  if (!parsed) return [];
  const { code, tree } = parsed;
  const variables = read?.(script, new Set(tokenize(code)));
  const readTokens = (node: AnyNode) => tokenize(code.slice(node.start, node.end));
  const waits: TextWait[] = [];
  /** The loops whose every iteration has waited by now. */
  const begun = new Set<AnyNode>();
  const add = (found: readonly TextWait[], path: Path): void => {
    const isIterated = (one: AnyNode) =>
      isLoop(one) && !('init' in one && one.init && path.includes(one.init));
    const around = path.filter((one) => isIterated(one) && !begun.has(one));
    const loops = around.flatMap((loop) => {
      const kind = readLoopKind(loop, code);
      const sendsFirst = SENDS.test(code.slice(loop.start, path.at(-1)?.start));
      return kind ? { kind, sendsFirst } : [];
    });
    // Any loop of the script may call a function inside it.
    const isNested = path.filter((one) => 'params' in one).length > 1;
    if (isNested && !path.some(isLoop) && /\b(?:while|for)\b/.test(code))
      loops.push({ kind: 'endless', sendsFirst: false });
    waits.push(...found.map((one) => ({ ...one, loops: [...one.loops, ...loops] })));
    const branch = path.findLastIndex((one, at) => mayLeaveOut(one, path[at + 1]));
    const loop = path.slice(Math.max(branch, 0)).findLast(isIterated);
    if (loop && found.length > 0) begun.add(loop);
  };
  walk(tree, (node, path) => {
    if (node.type !== 'CallExpression') return;
    const [first, second] = node.arguments;
    const method = getProperty(node.callee);
    const helper = node.callee.type === 'Identifier' && variables?.get(node.callee.name);
    const typed = method === 'receive' ? first : method === 'gather' ? second : undefined;
    const within = [...path, node];
    if (typeof helper === 'function') add(listWaits(helper, read, depth + 1), within);
    if (node.callee.type !== 'MemberExpression' || !(typed || method === 'waitUntil')) return;
    const start = path.findLast((one) => 'params' in one)?.loc?.start;
    const place = toPlace(start, node.callee.property.loc?.start);
    add([{ types: typed ? readTexts(readTokens(typed)) : [], loops: [], place }], within);
  });
  return waits;
}

interface Position {
  readonly line: number;
  readonly column: number;
}

function toPlace(start: Position | undefined, call: Position | undefined): string {
  if (!start || !call) return '';
  const lines = call.line - start.line;
  return `${lines}:${call.column - (lines === 0 ? start.column : 0)}`;
}

/** The parts of V8's stack trace API that `listPlaces` uses. Its columns start at 1. */
type CallSite = Record<`get${'' | 'Enclosing'}${'Line' | 'Column'}Number`, () => number>;

/** Lists the place of each call on the stack, relative to the start of its function. */
function listPlaces(): string[] {
  const prepare: unknown = Reflect.get(Error, 'prepareStackTrace');
  Reflect.set(Error, 'prepareStackTrace', (_: Error, sites: readonly CallSite[]) =>
    sites.map((site) =>
      toPlace(
        { line: site.getEnclosingLineNumber(), column: site.getEnclosingColumnNumber() - 1 },
        { line: site.getLineNumber(), column: site.getColumnNumber() - 1 },
      ),
    ),
  );
  const places = [new Error().stack ?? []].flat();
  Reflect.set(Error, 'prepareStackTrace', prepare);
  return places;
}

/** True if the parent may run without this child. */
function mayLeaveOut(parent: AnyNode, child: AnyNode | undefined): boolean {
  if (parent.type === 'LogicalExpression') return child === parent.right;
  if (parent.type === 'IfStatement' || parent.type === 'ConditionalExpression')
    return child !== parent.test;
  return parent.type === 'SwitchCase' || 'params' in parent;
}
