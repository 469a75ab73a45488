/** Bundles the parts of npm packages that a protocol uses into one script. */
import type { BuildOptions, Message, Metafile } from 'esbuild';
import type { Package } from '../../sim-core/authoring/source/usage/source-file.ts';
import type { CarriedPackages } from '../../sim-core/spec/protocol-source.ts';
import { build, getFiles, getModules, getPaths, isInPackage, toFileName } from './host.ts';
import { findNamespaceExport, listImportedNames, NAMESPACE } from './imported-names.ts';
import type { ImportedName } from './imported-names.ts';

const OPTIONS: BuildOptions = {
  format: 'cjs',
  target: 'es2022',
  // An async function then calls `Promise`, which the runtime refuses at the call.
  supported: { 'async-await': false, 'async-generator': false, 'for-await': false },
  charset: 'ascii',
  legalComments: 'inline',
  sourcemap: 'external',
  sourcesContent: false,
  // The project's settings must not change a package's code.
  tsconfigRaw: {},
};

/** Writes a module that exports only what the protocol uses. esbuild drops the other code. */
export class PackageImports {
  readonly #folder: string;
  readonly #inputs: Metafile['inputs'];
  readonly #statements: string[] = [];
  readonly #fields: string[] = [];
  readonly #packages = new Map<string, Package>();

  constructor(folder: string, inputs: Metafile['inputs']) {
    this.#folder = folder;
    this.#inputs = inputs;
  }

  /** The files of one package share an object, because they may share state. */
  describe(path: string): Package {
    const root = /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? path;
    const manifest = getPaths().resolve(this.#folder, root, 'package.json');
    const text = getFiles().existsSync(manifest) ? getFiles().readFileSync(manifest, 'utf8') : '';
    const isPure = !hasSideEffects(text, path);
    const key = `${isPure} ${root}`;
    const known = this.#packages.get(key) ?? { isPure };
    this.#packages.set(key, known);
    return known;
  }

  /** Returns the key of the exports that this text imports from the file at this path. */
  add(path: string, specifier: string, text: string): string {
    const key = `package:${this.#fields.length}`;
    const exports = this.#writeExports(path, listImportedNames(text, specifier));
    this.#fields.push(`'${key}': (only) => ${exports}`);
    return key;
  }

  /** `only` (`runtime/environment/packages.ts`) marks an object that lacks some exports. */
  #writeExports(path: string, names: readonly ImportedName[] | null): string {
    if (names === null) {
      this.#statements.push(`const all${this.#fields.length} = require(${quote(`./${path}`)});`);
      return `all${this.#fields.length}`;
    }
    const all = this.#importAll(path);
    const isModule = this.#inputs[path]?.format === 'esm';
    if (names.some(({ name, members }) => name === NAMESPACE && !(members && isModule)))
      return `({ __esModule: true, ...${all} })`;
    const used = names.flatMap((one) =>
      one.name === NAMESPACE ? (one.members ?? []).map((name) => ({ name, members: null })) : one,
    );
    return writeGetters(
      used.map(({ name }) => name),
      (name) => {
        const lists = used.filter((one) => one.name === name).map(({ members }) => members);
        const inner = isModule && !lists.includes(null) ? this.#findNamespace(path, name) : null;
        if (inner === null) return `${all}[${quote(name)}]`;
        const namespace = this.#importAll(inner);
        const members = lists.flatMap((list) => list ?? []);
        return writeGetters(members, (member) => `${namespace}[${quote(member)}]`);
      },
    );
  }

  /** Returns the variable of the module's namespace. */
  #importAll(path: string): string {
    const variable = `namespace${this.#statements.length}`;
    this.#statements.push(`import * as ${variable} from ${quote(`./${path}`)};`);
    return variable;
  }

  /** esbuild keeps the whole of an exported namespace, such as `z` with all of zod's languages. */
  #findNamespace(path: string, name: string): string | null {
    const text = getFiles().readFileSync(getPaths().resolve(this.#folder, path), 'utf8');
    const specifier = findNamespaceExport(text, name);
    const found = this.#inputs[path]?.imports.find(
      (one) => !one.external && one.original === specifier,
    );
    return found && this.#inputs[found.path]?.format === 'esm' ? found.path : null;
  }

  bundle(fail: (error: Message) => never): CarriedPackages | null {
    if (this.#fields.length === 0) return null;
    const entry = `${this.#statements.join('\n')}\nexport default { ${this.#fields.join()} };`;
    const built = build(entry, this.#folder, OPTIONS);
    if ('error' in built) return fail(built.error);
    const [map = '', script = ''] = built.outputs;
    const lines = script.split('\n');
    const paths = new Set(Object.keys(built.inputs));
    // esbuild names each file in a comment, and in the key of a function that loads it.
    const hidePath = (line: string): string =>
      line.replace(/(?<=^ *\/\/ ).*$|(?<=^ *(?:async )?")[^"]*(?="\()/, (path) =>
        paths.has(path) ? toFileName(path) : path,
      );
    return { script: lines.map(hidePath).join('\n'), origins: listOrigins(lines, map) };
  }
}

/** Reads `sideEffects` of a package.json: false, or the patterns of the files that have some. */
function hasSideEffects(manifest: string, path: string): boolean {
  const declared = /"sideEffects"\s*:\s*(false|\[[^\]]*\])/.exec(manifest)?.[1];
  if (declared === undefined) return true;
  return [...declared.matchAll(/"(?:\.\/)?([^"]*)"/g)].some(([, pattern = '']) =>
    pattern.split(/\*+\/?/).every((piece) => path.includes(piece)),
  );
}

function writeGetters(names: readonly string[], writeValue: (name: string) => string): string {
  const getters = [...new Set(names)].map(
    (one) => `get ${quote(one)}() { return ${writeValue(one)}; }`,
  );
  return `only({ ${getters.join()} })`;
}

function quote(text: string): string {
  return JSON.stringify(text);
}

/** A line of esbuild's own has the file ''. */
function listOrigins(lines: readonly string[], json: string): CarriedPackages['origins'] {
  const map = new (getModules().SourceMap)(JSON.parse(json));
  const origins: [string, number[]][] = [];
  let previous = 0;
  for (const [index, text] of lines.entries()) {
    const entry = map.findEntry(index, Math.max(0, text.search(/\S/)));
    const found = 'originalSource' in entry ? entry : { originalSource: '', originalLine: -1 };
    const path = decodeURIComponent(found.originalSource ?? '');
    const file = isInPackage(path) ? toFileName(path) : '';
    if (origins.at(-1)?.[0] !== file) {
      origins.push([file, []]);
      previous = 0;
    }
    const line = file === '' ? 0 : found.originalLine + 1;
    origins.at(-1)?.[1].push(line - previous);
    previous = line;
  }
  return origins;
}
