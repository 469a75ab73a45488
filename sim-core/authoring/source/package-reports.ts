/**
 * Adds the reports that show a step's changes to packages (`runtime/memory/package-state.ts`): each
 * variable that a package's closure may keep, and each object whose field any code writes. Every
 * line keeps its number.
 */
import type { AnyNode, Function as FunctionNode } from 'acorn';
import { PARAMETERS } from '../loader/compiled-module.ts';
import { GUARDS } from '../program/compiled-names.ts';
import type { CompiledSource } from './link.ts';
import {
  insert,
  isWritten,
  listNames,
  parseCompiled,
  walk,
  type Insertion,
  type Path,
} from '../syntax/tree.ts';

/** By name: true if the code assigns to the variable. */
type Uses = Map<string, boolean>;

/** A function, or the body of a class. */
interface Frame {
  readonly own: Uses;
  /** Those of its inner functions. */
  readonly inner: Uses;
  /** Its variables, by the node at which they are reported. */
  readonly scopes: Map<AnyNode, string[]>;
}

/** These lead to the exports and to the packages' global object. */
const ROOTS = ['module', 'globalThis', ...PARAMETERS.filter((name) => name !== GUARDS)];

/** Returns the script with the reports. */
export function reportPackageState({ script, packages }: CompiledSource): string {
  if (packages === null) return script;
  const start = script.lastIndexOf(packages.text);
  const reports: Insertion[] = [];
  const touches: Insertion[] = [];
  const frames: Frame[] = [];
  walk(parseCompiled(script), (node, path) => {
    const isField = node.type === 'MemberExpression' && node.object.type !== 'Super';
    if (isField && isWritten(node, path) && !isGuard(node.object)) {
      touches.push([node.start, ` ${GUARDS}.touch(`], [node.object.end, ')']);
    }
    if (node.start < start) return undefined;
    const outer = frames.at(-1);
    if (outer) addNode(outer, node, path);
    if (node.type === 'ClassBody') reports.push(...reportStatics(node));
    else if (!('params' in node)) return undefined;
    const frame: Frame = { own: new Map(), inner: new Map(), scopes: new Map() };
    const body = 'params' in node ? node.body : node;
    if ('params' in node) frame.scopes.set(body, outer ? listParameters(node) : [...ROOTS]);
    if (frames.push(frame) === 1) for (const root of ROOTS) frame.inner.set(root, false);
    return () => {
      frames.pop();
      for (const [at, names] of frame.scopes) reports.push(...report(at, names, frame.inner));
      const declared = new Set(frame.scopes.get(body));
      for (const [name, isAssigned] of [...frame.own, ...frame.inner])
        if (outer && !declared.has(name)) addUse(outer.inner, name, isAssigned);
    };
  });
  return insert(script, [...reports, ...touches]);
}

function isGuard(node: AnyNode): boolean {
  return node.type === 'Identifier' && node.name === GUARDS;
}

function addNode({ own, scopes }: Frame, node: AnyNode, path: Path): void {
  const parent = path.at(-1);
  const isMember = parent?.type === 'MemberExpression' && parent.property === node;
  if (node.type === 'ThisExpression') addUse(own, 'this', false);
  if (node.type === 'Identifier' && !(isMember && !parent.computed))
    addUse(own, node.name, isWritten(node, path));
  const [scope, names = []] = findDeclared(node, path) ?? [];
  if (scope)
    scopes
      .set(scope, scopes.get(scope) ?? [])
      .get(scope)
      ?.push(...names);
}

function addUse(uses: Uses, name: string, isAssigned: boolean): void {
  uses.set(name, isAssigned || uses.get(name) === true);
}

function listParameters({ type, params }: FunctionNode): string[] {
  const own = type === 'ArrowFunctionExpression' ? [] : ['this', 'arguments'];
  return [...params.flatMap(listNames), ...own];
}

/** Returns the names that a node declares, after the node at which they are reported. */
function findDeclared(node: AnyNode, path: Path): [AnyNode, string[]] | null {
  if (node.type === 'CatchClause') return [node.body, listNames(node.param ?? null)];
  const isVariable = node.type === 'VariableDeclaration';
  if (!isVariable && node.type !== 'FunctionDeclaration' && node.type !== 'ClassDeclaration')
    return null;
  const names = (isVariable ? node.declarations : [node]).flatMap(({ id }) => listNames(id));
  const isHoisted = isVariable && node.kind === 'var';
  const owner = path.findLast((one) => !isHoisted || 'params' in one || one.type === 'StaticBlock');
  if (owner?.type === 'BlockStatement') return [owner, names];
  // A function or a loop has a block. A `case` has none.
  return [owner && 'body' in owner && !Array.isArray(owner.body) ? owner.body : node, names];
}

function report(at: AnyNode, names: readonly string[], uses: Uses): Insertion[] {
  const used = [...new Set(names)].filter((name) => uses.has(name));
  if (used.length === 0) return [];
  const call = writeReport(used, (name) => uses.get(name) === true);
  if (at.type === 'BlockStatement') {
    const directive = at.body.findLast((one) => 'directive' in one);
    return [[directive?.end ?? at.start + 1, `;${call};`]];
  }
  if (at.type.endsWith('Declaration')) return [[at.end, `;${call};`]];
  return [
    [at.start, `(${call},`],
    [at.end, ')'],
  ];
}

function reportStatics({ body, end }: AnyNode & { type: 'ClassBody' }): Insertion[] {
  const names = body.flatMap((one) =>
    one.type === 'PropertyDefinition' && one.static && one.key.type === 'PrivateIdentifier'
      ? `this.#${one.key.name}`
      : [],
  );
  return names.length > 0 ? [[end - 1, `;static{${writeReport(names, () => true)}}`]] : [];
}

function writeReport(names: readonly string[], isAssigned: (name: string) => boolean): string {
  const slots = names.map(
    (name) => `[()=>${name}${isAssigned(name) ? `,$new=>${name}=$new` : ''}]`,
  );
  return `${GUARDS}.slots?.push(${slots.join()})`;
}
