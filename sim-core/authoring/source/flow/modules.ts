/** Imports and exports. The exports of an ES module are an object too, as when it is compiled. */
import { MARK, SourceFile, type Imported } from '../usage/source-file.ts';
import { NULLISH, UNKNOWN, Use, type Cell } from './cell.ts';
import type { Flow } from './flow.ts';
import { HeapObject } from './heap-object.ts';
import type { Scope } from './scope.ts';

interface Module {
  /** The objects that CommonJS calls `module` and `exports`. */
  readonly module: HeapObject;
  readonly exports: HeapObject;
}

export class Modules {
  readonly #flow: Flow;
  readonly #modules = new Map<SourceFile, Module>();

  constructor(flow: Flow) {
    this.#flow = flow;
  }

  get(file: SourceFile): Module {
    const known = this.#modules.get(file);
    if (known) return known;
    const module = new HeapObject(this.#flow.worklist, file.program, 'object');
    const exports = this.#flow.heap.create(file.program, 'object');
    module.getField('exports').add(exports);
    this.#modules.set(file, { module, exports });
    return { module, exports };
  }

  load(file: SourceFile): void {
    const flow = this.#flow;
    const { exports } = this.get(file);
    const scope: Scope = {
      file,
      owner: null,
      outer: null,
      variables: new Map(),
      self: flow.createCell(exports, NULLISH),
      parents: null,
      superclass: null,
      args: null,
      activation: null,
    };
    for (const statement of file.program.body) flow.execute(statement, scope);
    for (const [name, one] of file.exports) {
      if (flow.isOmitted(one.part)) continue;
      const field = exports.getField(name);
      if ('variable' in one) field.take(flow.getVariable(one.variable, scope));
      else if ('value' in one) field.take(flow.evaluate(one.value, scope));
      else field.take(this.import(file.imports.get(one.specifier) ?? null, one.keys));
    }
    for (const statement of file.listStarExports()) {
      const hidden = ['default', ...file.exports.keys()];
      if (!flow.isOmitted(statement))
        flow.heap.copy(this.require(file.getImported(statement)), exports, hidden);
    }
  }

  require(imported: Imported): Cell {
    const flow = this.#flow;
    if (!(imported instanceof SourceFile)) return flow.createCell(UNKNOWN);
    return flow.heap.read(flow.createCell(this.get(imported).module), 'exports').raise(Use.tested);
  }

  /** Returns the export with this name, or the namespace if there is no name. */
  import(imported: Imported, [name]: readonly string[]): Cell {
    const flow = this.#flow;
    const namespace = flow.createCell().take(this.require(imported));
    if (imported instanceof SourceFile && imported.exports.size === 0) {
      // Unless a CommonJS file has the mark, its default export is all that it exports.
      flow.heap.read(this.require(imported), MARK).raise(Use.read);
      if (![...imported.commonJs.values()].some(({ key }) => key === MARK)) {
        const wrapper = flow.heap.create(imported.program, 'object');
        wrapper.getField('default').take(this.require(imported));
        namespace.add(wrapper);
      }
    }
    return name === undefined ? namespace : flow.heap.read(namespace, name);
  }

  /** For a `require` or an `import(…)` whose specifier is not known. */
  escapeImports(file: SourceFile): void {
    for (const imported of file.imports.values()) this.#flow.heap.escape(this.require(imported));
  }
}
