/**
 * Rewrites TypeScript's namespaces as objects and functions, because Sucrase drops them. Every line
 * keeps its number. A namespace that has only types is left for Sucrase.
 */
import { parser } from '@lezer/javascript';

export type SyntaxNode = ReturnType<typeof parser.parse>['topNode'];

/** For each name that another block of a namespace exports, the variable of that namespace. */
type Members = ReadonlyMap<string, string>;

export function rewriteNamespaces(source: string): string {
  if (!/\b(?:namespace|module)\s+[\p{L}_$][\p{L}\p{N}_$.]*\s*\{/u.test(source)) return source;
  return new Rewriter(source).rewrite();
}

const TYPES = /^(?:TypeAlias|Interface|Ambient)Declaration$|Comment$|^[{};]$/;
const FUNCTIONS = /^(?:Function|Class)Declaration$/;
const SCOPES = new RegExp(
  '^(?:Block|SwitchBody|ForStatement|CatchClause|ArrowFunction|MethodDeclaration|Property|' +
    '(?:Function|Class)(?:Declaration|Expression))$',
);

class Rewriter {
  readonly #source: string;
  readonly #edits: [from: number, to: number, text: string][] = [];
  /** The names that all the blocks of a namespace export, by the namespace's path. */
  readonly #exports = new Map<string, Set<string>>();

  constructor(source: string) {
    this.#source = source;
  }

  rewrite(): string {
    const { topNode } = parser.configure({ dialect: 'ts' }).parse(this.#source);
    this.#collect(topNode, '');
    this.#visitStatements(topNode, '', null, new Map());
    let text = '';
    let done = 0;
    for (const [from, to, replacement] of this.#edits.toSorted((a, b) => a[0] - b[0])) {
      const lineEnds = this.#source.slice(from, to).replace(/[^\n]/g, '');
      text += this.#source.slice(done, from) + replacement + lineEnds;
      done = to;
    }
    return text + this.#source.slice(done);
  }

  #collect(block: SyntaxNode, outer: string): void {
    const add = (path: string, name: string): unknown =>
      this.#exports.set(path, (this.#exports.get(path) ?? new Set<string>()).add(name));
    for (const statement of listChildren(block)) {
      const node = unwrap(statement);
      if (node !== statement) for (const name of this.#listDeclared(node)) add(outer, name);
      if (!isNamespace(node)) continue;
      let path = outer;
      for (const [index, name] of this.#listPath(node).entries()) {
        if (index > 0) add(path, name);
        path += `.${name}`;
      }
      this.#collect(node.lastChild ?? node, path);
    }
  }

  /** @param owner the variable of the namespace whose block this is, or null for the file */
  #visitStatements(block: SyntaxNode, path: string, owner: string | null, members: Members): void {
    const declared = new Set<string>();
    for (const statement of listChildren(block)) {
      const node = unwrap(statement);
      const names = this.#listDeclared(node);
      const isMerged = isNamespace(node) && names.some((name) => declared.has(name));
      const exportsTo = node === statement ? null : owner;
      if (node !== statement && (owner !== null || isMerged))
        this.#edits.push([statement.from, node.from, '']);
      if (isNamespace(node)) {
        const initial = exportsTo === null ? '{}' : `${exportsTo}.${names[0]} ??= {}`;
        this.#visitNamespace(node, isMerged ? '' : `const ${names[0]} = ${initial}`, path, members);
      } else {
        if (owner !== null) this.#qualify(node, members);
        if (exportsTo !== null) this.#export(node, names, exportsTo);
      }
      for (const name of names) declared.add(name);
    }
  }

  #visitNamespace(node: SyntaxNode, declaration: string, outer: string, around: Members): void {
    const block = node.lastChild ?? node;
    const members = new Map(around);
    let path = outer;
    let owner = '';
    let opening = '';
    let closing = '';
    for (const name of this.#listPath(node)) {
      const value = owner === '' ? name : `${owner}.${name} ??= {}`;
      path += `.${name}`;
      owner = `$${path.replaceAll('.', '$')}`;
      opening = `${opening}((${owner}) => `;
      closing = `)(${value})${closing}`;
      for (const member of this.#exports.get(path) ?? []) members.set(member, owner);
    }
    this.#edits.push([node.from, block.from, `${declaration};${opening}`]);
    this.#visitStatements(block, path, owner, this.#hide(members, block));
    this.#edits.push([block.to, block.to, `${closing};`]);
  }

  #export(node: SyntaxNode, names: readonly string[], owner: string): void {
    const isVariable = node.name === 'VariableDeclaration' && node.firstChild?.name !== 'const';
    const statements = names.map((name) => {
      if (!isVariable) return `;${owner}.${name} = ${name};`;
      const accessors = `get: () => ${name}, set: ($value) => { ${name} = $value; }`;
      return `;Object.defineProperty(${owner}, '${name}', { enumerable: true, ${accessors} });`;
    });
    this.#edits.push([node.to, node.to, statements.join('')]);
  }

  /** Writes the namespace before each use of a name that another block exports. */
  #qualify(node: SyntaxNode, around: Members): void {
    if (around.size === 0) return;
    const members = SCOPES.test(node.name) ? this.#hide(around, node) : around;
    const isShorthand = node.name === 'Property' && node.firstChild?.nextSibling === null;
    const name = isShorthand || node.name === 'VariableName' ? this.#read(node) : '';
    const owner = members.get(name);
    if (owner === undefined) for (const child of listChildren(node)) this.#qualify(child, members);
    else
      this.#edits.push([node.from, node.to, `${isShorthand ? `${name}: ` : ''}${owner}.${name}`]);
  }

  #hide(members: Members, scope: SyntaxNode): Members {
    const local = new Set(listChildren(scope).flatMap((child) => this.#listDeclared(child)));
    return new Map([...members].filter(([name]) => !local.has(name)));
  }

  /** Returns the values that this node adds to the scope around it. */
  #listDeclared(node: SyntaxNode): string[] {
    if (node.name === 'VariableDefinition') return [this.#read(node)];
    if (node.name === 'NamespaceDeclaration')
      return isNamespace(node) ? this.#listPath(node).slice(0, 1) : [];
    if (FUNCTIONS.test(node.name) || node.name === 'EnumDeclaration') {
      const name = node.getChild('VariableDefinition') ?? node.getChild('TypeDefinition');
      return name ? [this.#read(name)] : [];
    }
    if (SCOPES.test(node.name) || TYPES.test(node.name) || node.name.includes('Type')) return [];
    const key = node.name === 'PatternProperty' ? node.getChild('PropertyName') : null;
    if (key && !node.getChild(':')) return [this.#read(key)];
    return listChildren(node).flatMap((child) => this.#listDeclared(child));
  }

  #listPath(namespace: SyntaxNode): string[] {
    return listChildren(namespace)
      .filter(({ name }) => name === 'VariableDefinition' || name === 'PropertyDefinition')
      .map((name) => this.#read(name));
  }

  #read({ from, to }: SyntaxNode): string {
    return this.#source.slice(from, to);
  }
}

/** True for a namespace that has a value. */
function isNamespace(node: SyntaxNode): boolean {
  const block = node.name === 'NamespaceDeclaration' ? node.getChild('Block') : null;
  return listChildren(block)
    .map(unwrap)
    .some((one) => (one.name === node.name ? isNamespace(one) : !TYPES.test(one.name)));
}

/** Returns the declaration after `export`, or else the statement itself. */
export function unwrap(statement: SyntaxNode): SyntaxNode {
  if (statement.name !== 'ExportDeclaration') return statement;
  return listChildren(statement).find(({ name }) => name.endsWith('Declaration')) ?? statement;
}

export function listChildren(node: SyntaxNode | null): SyntaxNode[] {
  const children: SyntaxNode[] = [];
  for (let child = node?.firstChild; child; child = child.nextSibling) children.push(child);
  return children;
}
