/** Finds what a file uses of a package, so that a link need not carry the rest. */
import { parse, type Identifier, type Literal, type Program } from 'acorn';
import { ACTOR_CREATOR } from '../../sim-core/conventions/machine-file.ts';
import { getEsbuild } from './host.ts';

/** The name of all of a module's exports together. */
export const NAMESPACE = '*';

export interface ImportedName {
  readonly name: string;
  /** The properties that the file reads, or null if it uses the value in any other way. */
  readonly members: readonly string[] | null;
}

/** Returns null if the file loads the module with `require`. */
export function listImportedNames(text: string, specifier: string): ImportedName[] | null {
  const code = stripTypes(text);
  const statements = parseModule(code);
  const lists = statements.flatMap((node): ImportedName[][] => {
    if (!('source' in node) || node.source?.value !== specifier) return [];
    if (node.type === 'ExportAllDeclaration') return [[{ name: NAMESPACE, members: null }]];
    const rest = code.slice(0, node.start) + code.slice(node.end);
    const names = node.specifiers.map((one) => {
      if (one.type === 'ExportSpecifier') return { name: toName(one.local), members: null };
      const members = listMembers(rest, one.local.name);
      if (one.type === 'ImportSpecifier') return { name: toName(one.imported), members };
      return { name: one.type === 'ImportDefaultSpecifier' ? 'default' : NAMESPACE, members };
    });
    return [names];
  });
  return lists.length === 0 ? null : lists.flat();
}

/** Lists the imports that only async functions, components and actors use, which never run. */
export function listUnusedImports(text: string): unknown[] {
  const code = stripTypes(text);
  const statements = parseModule(code);
  const used = new Set<unknown>();
  const visit = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return;
    const { type, name, callee, async, id } = value as Record<string, unknown>;
    if (type === 'Identifier') used.add(name);
    if (type === 'ImportDeclaration' || async === true) return;
    if (/^[A-Z][a-z]/.test(Object(id).name ?? '') && isComponent({ ...value }, code)) return;
    if (ACTOR_CREATOR.test(Object(callee).name)) visit(callee);
    else Object.values(value).forEach(visit);
  };
  visit(statements);
  const sources = statements.flatMap((node) => ('source' in node && node.source ? [node] : []));
  const isUnused = (node: (typeof sources)[number]): boolean =>
    node.type === 'ImportDeclaration' &&
    node.specifiers.length > 0 &&
    !node.specifiers.some(({ local }) => used.has(local.name));
  const needed = sources.filter((node) => !isUnused(node)).map(({ source }) => source?.value);
  return sources.map(({ source }) => source?.value).filter((one) => !needed.includes(one));
}

/** Returns the specifier of the module whose namespace the text exports by this name, if any. */
export function findNamespaceExport(text: string, name: string): unknown {
  const statements = text.includes('* as') ? parseModule(text) : [];
  const locals = statements.flatMap((node) => {
    if (node.type === 'ExportDefaultDeclaration' && node.declaration.type === 'Identifier')
      return name === 'default' ? [node.declaration.name] : [];
    if (node.type !== 'ExportNamedDeclaration' || node.source) return [];
    return node.specifiers.flatMap((one) =>
      toName(one.exported) === name ? toName(one.local) : [],
    );
  });
  for (const node of statements) {
    if (node.type === 'ExportAllDeclaration' && node.exported && toName(node.exported) === name)
      return node.source.value;
    if (node.type !== 'ImportDeclaration') continue;
    const namespace = node.specifiers.find(({ type }) => type === 'ImportNamespaceSpecifier');
    if (namespace && locals.includes(namespace.local.name)) return node.source.value;
  }
  return undefined;
}

const JSX = '$jsx';

/** This also removes the imports of types. A cast such as `<T>x` is not valid beside JSX. */
function stripTypes(text: string): string {
  const options = { target: 'es2022', jsxFactory: JSX, jsxFragment: JSX };
  try {
    return getEsbuild().transformSync(text, { ...options, loader: 'ts' }).code;
  } catch {
    return getEsbuild().transformSync(text, { ...options, loader: 'tsx' }).code;
  }
}

/** True if the declaration is a function that has JSX. */
function isComponent({ type, init, start, end }: Record<string, unknown>, code: string): boolean {
  const isFunction = /Function/.test(String(Object(init).type ?? type));
  return isFunction && code.slice(Number(start), Number(end)).includes(`${JSX}(`);
}

/** A match in a string or in another scope only makes the link longer. */
function listMembers(code: string, variable: string): string[] | null {
  const name = variable.replaceAll('$', '\\$');
  const uses = new RegExp(`(?<![\\w$]|[^.]\\.|["'])${name}(?![\\w$])(?:\\.([\\w$]+))?`, 'g');
  const members = [...code.matchAll(uses)].map(([, member = '']) => member);
  return members.includes('') ? null : [...new Set(members)];
}

/** A CommonJS file need not be a valid module. */
function parseModule(code: string): Program['body'] {
  try {
    return parse(code, { ecmaVersion: 'latest', sourceType: 'module' }).body;
  } catch {
    return [];
  }
}

function toName(node: Identifier | Literal): string {
  return node.type === 'Identifier' ? node.name : String(node.value);
}
