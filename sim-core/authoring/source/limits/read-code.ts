/** Tells whether the tests in a protocol's code have settled (`flow.ts`). */
import type { AnyNode } from 'acorn';
import { getOrAdd } from '../../../base/get-or-add.ts';
import { ok } from '../../../base/result.ts';
import { splitSource } from '../../../spec/protocol-source.ts';
import type { Declaration } from '../../program/declaration.ts';
import type { Program, SettlingTest } from '../../program/program.ts';
import { tokenize } from '../../program/tokens.ts';
import { readField, type ClosureReader } from '../../runtime/texts/closures.ts';
import { API_OBJECTS } from '../../runtime/memory/snapshot.ts';
import { readCarried } from '../../../spec/read-carried.ts';
import { parseSource } from '../../syntax/parse.ts';
import { parseFunction } from '../../syntax/tree.ts';
import { Flow } from './flow.ts';
import { asKind, createRange, fromPrimitive, listOwn, UNKNOWN, wrap, type Value } from './value.ts';

/** XState's own functions. Their code is not the protocol's. */
const XSTATE = new Set(
  `createMachine setup assign sendTo sendParent raise emit log cancel enqueueActions spawnChild
  stopChild forwardTo and or not stateIn fromCallback fromPromise fromTransition`.split(/\s+/),
);

/** Anything beyond this many functions and objects counts as a package's. */
const MAX_OBJECTS = 300;

export function withSettlingTest(program: Program, source: string): Program {
  let trees: AnyNode[] | undefined;
  return {
    ...program,
    build(setup) {
      const build = program.build(setup);
      if (!build.ok) return build;
      const readTests: SettlingTest = (observations) => {
        const flow = new Flow(observations, build.value.declaration, setup.variant);
        for (const tree of (trees ??= parseFiles(source))) flow.addFile(tree);
        return flow.run([]);
      };
      return ok({ ...build.value, readTests });
    },
  };
}

/** The protocol has loaded, so its files are valid. */
function parseFiles(source: string): AnyNode[] {
  const carried = readCarried(source);
  const files = (carried.ok && carried.value?.files) || [];
  return [{ name: '', text: splitSource(source).main }, ...files].map(({ name, text }) => {
    const code = name.endsWith('.json') ? `exports.default = ${text}` : text;
    const allowsJsx = /\.(?:jsx?|tsx)$/.test(name);
    return parseSource(code, { toLine: (line) => line, allowsJsx }).tree;
  });
}

type Parsed = { tree: AnyNode; variables: ReadonlyMap<string, unknown> | null } | null;

/** Returns the test for an imported protocol, whose code is in its functions and their closures. */
export function createImportedTest(
  read?: ClosureReader,
): (
  functions: readonly object[],
  declaration: Declaration,
  variant: string | null,
) => SettlingTest {
  const known = new Map<object, Parsed>();
  const parse = (code: object): Parsed =>
    getOrAdd(known, code, () => {
      const parsed = parseFunction(code);
      const variables = parsed && read?.(code, new Set(tokenize(parsed.code)));
      return parsed && { tree: parsed.tree, variables: variables ?? null };
    });
  return (functions, declaration, variant) => (observations) => {
    const flow = new Flow(observations, declaration, variant);
    const importer = new Importer(flow, parse);
    return flow.run(functions.flatMap((one) => importer.read(one)));
  };
}

class Importer {
  private readonly values = new Map<object, Value>();

  constructor(
    private readonly flow: Flow,
    private readonly parse: (code: object) => Parsed,
  ) {}

  read(value: unknown, name = ''): Value {
    if (typeof value !== 'function' && (typeof value !== 'object' || value === null))
      return fromPrimitive(value);
    const known = this.values.get(value);
    if (known) return known;
    const isOfApi = API_OBJECTS.has(value) || XSTATE.has(name) || 'getInitialSnapshot' in value;
    if (isOfApi || this.values.size > MAX_OBJECTS) return [UNKNOWN];
    this.values.set(value, []);
    const parts = typeof value === 'function' ? this.readFunction(value) : this.readObject(value);
    this.values.set(value, parts);
    return parts;
  }

  private readFunction(code: object): Value {
    const parsed = this.parse(code);
    if (!parsed) return [UNKNOWN];
    const { tree, variables } = parsed;
    return this.flow.addFunction(tree, (name) =>
      variables?.has(name) ? this.read(variables.get(name), name) : [UNKNOWN],
    );
  }

  private readObject(object: object): Value {
    const entries: [unknown, unknown][] =
      object instanceof Map || object instanceof Set
        ? [...object.entries()]
        : Object.keys(object).map((key) => [key, readField(object, key)]);
    if (Object.getPrototypeOf(object) !== Object.prototype) this.read(object.constructor);
    const parts = entries.flatMap(([key, item]) => {
      const value = this.read(item, typeof key === 'string' ? key : '');
      if (typeof key === 'string') this.flow.define(key).add(value);
      return [...asKind('key', listOwn(fromPrimitive(key))), ...wrap(value)];
    });
    return [createRange(entries.length, entries.length, 'size'), ...parts];
  }
}
