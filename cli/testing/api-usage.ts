/**
 * Compiles protocols against the API's types, and finds the members of the API that none of them
 * uses. A use is resolved by the compiler, so the `count` of a fault is not the `count` of a role.
 */
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { getLibFiles, ts } from '@ts-morph/common';

const ROOT = fileURLToPath(new URL('../..', import.meta.url)).replaceAll('\\', '/');
const API = `${ROOT}sim-core/authoring/api/`;

const OPTIONS: ts.CompilerOptions = {
  strict: true,
  noEmit: true,
  allowImportingTsExtensions: true,
  module: ts.ModuleKind.Preserve,
  target: ts.ScriptTarget.ES2023,
  types: [],
  paths: { lightcone: [`${API}public.ts`] },
};

interface ApiUsage {
  readonly errors: readonly string[];
  /** The number of members that the API declares. */
  readonly members: number;
  /** Each as `Type.member`. */
  readonly unused: readonly string[];
}

/** @param sources whole protocols, by their file names */
export function compileExamples(sources: Readonly<Record<string, string>>): ApiUsage {
  const texts = new Map(Object.entries(sources).map(([name, text]) => [ROOT + name, text]));
  const program = ts.createProgram([...texts.keys()], OPTIONS, createHost(texts));
  const checker = program.getTypeChecker();
  const examples = program.getSourceFiles().filter(({ fileName }) => texts.has(fileName));
  const errors = examples.flatMap((file) =>
    [...program.getSyntacticDiagnostics(file), ...program.getSemanticDiagnostics(file)].map(
      ({ messageText }) =>
        `${basename(file.fileName)}: ${ts.flattenDiagnosticMessageText(messageText, '\n')}`,
    ),
  );
  const used = examples
    .flatMap(listNodes)
    .flatMap((node) => findUsedSymbols(checker, node))
    .flatMap((symbol) => symbol.declarations ?? []);
  const declared = program.getSourceFiles().flatMap((file) => (isApi(file) ? listNodes(file) : []));
  const members = new Set(declared.filter(isMember).map(nameMember));
  const names = new Set(
    used
      .filter((one) => isApi(one.getSourceFile()))
      .filter(isMember)
      .map(nameMember),
  );
  return { errors, members: members.size, unused: [...members].filter((name) => !names.has(name)) };
}

function createHost(texts: ReadonlyMap<string, string>): ts.CompilerHost {
  const libraries = new Map(getLibFiles().map(({ fileName, text }) => [fileName, text]));
  const host = ts.createCompilerHost(OPTIONS);
  const { readFile } = host;
  host.readFile = (path) => texts.get(path) ?? libraries.get(basename(path)) ?? readFile(path);
  host.jsDocParsingMode = ts.JSDocParsingMode.ParseNone;
  return host;
}

function isApi({ fileName }: ts.SourceFile): boolean {
  return fileName.startsWith(API);
}

function listNodes(root: ts.Node): ts.Node[] {
  const nodes = [root];
  // The loop also visits the nodes that it adds.
  for (const node of nodes) ts.forEachChild(node, (child) => void nodes.push(child));
  return nodes;
}

function isMember(node: ts.Node): boolean {
  return ts.isPropertySignature(node) || ts.isMethodSignature(node);
}

/** Returns the names from the outermost type down to the member, such as `Sim.disk.syncLatency`. */
function nameMember(node: ts.Node): string {
  if (ts.isSourceFile(node)) return '';
  const isNamed = isMember(node) || ts.isSourceFile(node.parent);
  const own = isNamed && 'name' in node ? (node.name as ts.Node).getText() : '';
  return [nameMember(node.parent), own].filter(Boolean).join('.');
}

/** Returns the members that a node reads, destructures or sets. */
function findUsedSymbols(checker: ts.TypeChecker, node: ts.Node): ts.Symbol[] {
  if (ts.isPropertyAccessExpression(node)) return [checker.getSymbolAtLocation(node) ?? []].flat();
  if (ts.isObjectBindingPattern(node)) {
    const type = checker.getTypeAtLocation(node);
    return node.elements.flatMap(
      (one) => type.getProperty((one.propertyName ?? one.name).getText()) ?? [],
    );
  }
  if (!ts.isObjectLiteralExpression(node)) return [];
  const keys = checker
    .getTypeAtLocation(node)
    .getProperties()
    .map(({ name }) => name);
  const expected = checker.getContextualType(node);
  const candidates = expected?.isUnion() ? expected.types : [expected ?? []].flat();
  // In a union, only the types that have every key count.
  return candidates.flatMap((type) => {
    const symbols = keys.flatMap((key) => type.getProperty(key) ?? []);
    return symbols.length === keys.length ? symbols : [];
  });
}
