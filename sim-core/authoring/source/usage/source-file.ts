/** A parsed file, with its exports and the parts that a link can leave out. */
import type { AnyNode, Identifier, Literal, Program } from 'acorn';
import { listChildren } from '../../syntax/tree.ts';
import type { Parsed } from './parse.ts';
import { isAccessor } from './syntax.ts';
import { findWritten, getConstant, getKey, listTargets, resolveVariables } from './variables.ts';
import type { Variable, Variables } from './variables.ts';

/** The export by which CommonJS that was compiled from an ES module says so. */
export const MARK = '__esModule';

/** An npm package. Its code is not analysed. */
export interface Package {
  /** True if its package.json says that the imported file has no side effects. */
  readonly isPure: boolean;
}

/** Null stands for what the runtime provides, refuses or goes without. */
export type Imported = SourceFile | Package | null;

/** An export has a variable's value, an expression's, or one of another module. */
export type Export =
  | { readonly part: AnyNode; readonly variable: Variable }
  | { readonly part: AnyNode; readonly value: AnyNode }
  | { readonly part: AnyNode; readonly specifier: string; readonly keys: readonly string[] };

/** A statement such as `exports.key = value`. The key of `module.exports = value` is null. */
export interface CommonJsExport {
  readonly key: string | null;
  readonly value: AnyNode;
}

/** The file of each node, and its place in that file. */
export interface Place {
  readonly file: SourceFile;
  readonly parent: AnyNode;
  /** The nearest part around the node, or the node itself if it is a part. */
  readonly part: AnyNode;
  /** True outside all functions, where code runs at most as the file loads. */
  readonly isOuter: boolean;
}

/** A part is a top-level statement, or a declarator, member or element outside all functions. */
export class SourceFile {
  readonly parsed: Parsed;
  readonly program: Program;
  /** The protocol's own file stays whole. */
  readonly isMain: boolean;
  readonly variables: Variables;
  readonly imports = new Map<string, Imported>();
  readonly exports = new Map<string, Export>();
  readonly commonJs: ReadonlyMap<AnyNode, CommonJsExport>;
  /** The parts that may run code as the file loads. */
  readonly activeParts = new Set<AnyNode>();
  /** The specifier of each call of `require`. */
  readonly requires = new Map<AnyNode, string>();
  /** The keys of the members that the file assigns to. */
  readonly assignedKeys = new Set<string | null>();

  /** Null stands for getters and setters whose keys are not known. */
  readonly accessorKeys = new Set<string | null>();
  /** The keys of the members whose value is written as a function. */
  readonly methodKeys = new Set<string | null>();
  /** The variables that are the operand of a `typeof`. */
  readonly typeTested = new Set<Variable | null | undefined>();

  /** @param places gets the nodes of this file */
  constructor(parsed: Parsed, isMain: boolean, places: Map<AnyNode, Place>) {
    this.parsed = parsed;
    this.program = parsed.program;
    this.isMain = isMain;
    this.variables = resolveVariables(this.program);
    this.commonJs = this.#findCommonJsExports();
    for (const part of this.program.body) {
      this.#index(part, { file: this, parent: this.program, part, isOuter: true }, places);
      this.#addExports(part);
      if (isPlainStatement(part) && !this.commonJs.has(part)) this.activeParts.add(part);
    }
    places.set(this.program, {
      file: this,
      parent: this.program,
      part: this.program,
      isOuter: true,
    });
  }

  /** Returns what an `import` or an `export … from` loads. */
  getImported(statement: AnyNode): Imported {
    return this.imports.get(getSpecifier(statement) ?? '') ?? null;
  }

  listStarExports(): AnyNode[] {
    return this.program.body.filter((one) => one.type === 'ExportAllDeclaration' && !one.exported);
  }

  /** Returns the names of a chain such as `Object.freeze`, or '' unless it starts at a global. */
  getGlobalName(node: AnyNode): string {
    if (node.type === 'Identifier')
      return this.variables.references.get(node)?.variable === null ? node.name : '';
    const start = node.type === 'MemberExpression' ? this.getGlobalName(node.object) : '';
    return start && `${start}.${getKey(node) ?? '*'}`;
  }

  #index(node: AnyNode, place: Place, places: Map<AnyNode, Place>): void {
    places.set(node, place);
    if (place.isOuter && RUNS_CODE.test(node.type)) this.activeParts.add(place.part);
    if (node.type === 'CallExpression' && this.getGlobalName(node.callee) === 'require') {
      const [name] = node.arguments;
      const specifier = name ? getConstant(name) : null;
      if (specifier !== null) this.requires.set(node, specifier);
    }
    if (node.type === 'UnaryExpression' && node.operator === 'typeof')
      this.typeTested.add(this.variables.references.get(node.argument)?.variable);
    if (isAccessor(node)) this.accessorKeys.add(getKey(node));
    const isTrap = 'callee' in node && ADDS_ACCESSORS.test(this.getGlobalName(node.callee));
    if (isTrap && !this.commonJs.has(place.parent)) this.accessorKeys.add(null);
    if ('params' in node) this.methodKeys.add(getKey(findWritten(place.parent) ?? place.parent));
    const written = this.commonJs.has(place.parent) ? null : findWritten(node);
    for (const target of written ? listTargets(written) : []) this.assignedKeys.add(getKey(target));
    for (const child of listChildren(node)) {
      const isField = node.type === 'PropertyDefinition' && !node.static && child === node.value;
      const isOuter = place.isOuter && !('params' in node) && !isField;
      const part = isOuter && hasParts(node, place) ? child : place.part;
      this.#index(child, { file: this, parent: node, part, isOuter }, places);
    }
  }

  #addExports(node: AnyNode): void {
    const specifier = getSpecifier(node);
    if (node.type === 'ExportDefaultDeclaration')
      this.exports.set('default', { part: node, value: node.declaration });
    if (node.type === 'ExportAllDeclaration' && node.exported && specifier !== null)
      this.exports.set(toName(node.exported), { part: node, specifier, keys: [] });
    if (node.type !== 'ExportNamedDeclaration') return;
    const add = (name: string, local: string, part: AnyNode): void => {
      const variable = this.variables.top.get(local);
      if (specifier !== null) this.exports.set(name, { part, specifier, keys: [local] });
      else if (variable) this.exports.set(name, { part, variable });
    };
    for (const one of node.specifiers) add(toName(one.exported), toName(one.local), one);
    const { declaration } = node;
    const isVariable = declaration?.type === 'VariableDeclaration';
    for (const { id } of isVariable ? declaration.declarations : declaration ? [declaration] : [])
      for (const one of listTargets(id))
        if (one.type === 'Identifier') add(one.name, one.name, node);
  }

  /** Once a file replaces `module.exports`, its other assignments change an ordinary object. */
  #findCommonJsExports(): Map<AnyNode, CommonJsExport> {
    const found = this.program.body.flatMap((statement): [AnyNode, CommonJsExport][] => {
      const node = statement.type === 'ExpressionStatement' ? statement.expression : null;
      if (node?.type === 'CallExpression' && this.#isModuleMark(node.callee, node.arguments))
        return [[statement, { key: MARK, value: node.arguments[2] ?? node }]];
      if (node?.type !== 'AssignmentExpression' || node.operator !== '=') return [];
      const name = this.getGlobalName(node.left);
      if (name === 'module.exports') return [[statement, { key: null, value: node.right }]];
      const key = /^(?:module\.)?exports\.([^.*]+)$/.exec(name)?.[1];
      return key === undefined ? [] : [[statement, { key, value: node.right }]];
    });
    const whole = found.filter(([, { key }]) => key === null);
    return new Map(whole.length > 0 ? whole : found);
  }

  /** Compilers start a CommonJS file with `Object.defineProperty(exports, '__esModule', …)`. */
  #isModuleMark(callee: AnyNode, [object, key]: readonly AnyNode[]): boolean {
    if (!object || key?.type !== 'Literal' || key.value !== MARK) return false;
    const names = [callee, object].map((one) => this.getGlobalName(one));
    return names.join() === 'Object.defineProperty,exports';
  }
}

/** Returns the specifier of an `import` or an `export … from`, or null for another node. */
export function getSpecifier(node: AnyNode): string | null {
  const source = node.type.endsWith('Declaration') && 'source' in node ? node.source : null;
  return source?.type === 'Literal' ? String(source.value) : null;
}

export function toName(node: Identifier | Literal): string {
  return node.type === 'Identifier' ? node.name : String(node.value);
}

/** True for a statement that declares nothing, and so is there for its effect. */
export function isPlainStatement(node: AnyNode): boolean {
  return node.type.endsWith('Statement');
}

const ADDS_ACCESSORS = /^(?:Proxy|(?:Object|Reflect)\.definePropert)/;

/** A member or a pattern can call a getter, and a spread can advance an iterator. */
const RUNS_CODE =
  /^(?:Call|New|TaggedTemplate|Assignment|Update|Member)Expression$|Pattern$|^(?:Spread|Static)/;

function hasParts(node: AnyNode, { parent }: Place): boolean {
  if (node.type === 'VariableDeclaration') return /^(?:Program|ExportNamed)/.test(parent.type);
  return /^(?:ObjectExpression|ArrayExpression|ClassBody)$/.test(node.type);
}
