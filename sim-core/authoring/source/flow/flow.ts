/**
 * Flow analysis. It follows each value forwards, through variables, members and calls, and finds
 * how much the protocol depends on it. A value that reaches unknown code escapes, and is used in
 * full. The order of statements and the outcome of tests play no role.
 */
import type { AnyNode } from 'acorn';
import { assert } from '../../../base/assert.ts';
import { MAIN } from '../../../spec/protocol-source.ts';
import type { Project } from '../usage/project.ts';
import { MARK } from '../usage/source-file.ts';
import { getKey, type Variable } from '../usage/variables.ts';
import { Calls } from './calls.ts';
import { Cell, NULLISH, Use, Worklist, type Value } from './cell.ts';
import { evaluate } from './expressions.ts';
import { ANY, HeapObject } from './heap-object.ts';
import { AbstractHeap } from './heap.ts';
import { Modules } from './modules.ts';
import { bind } from './patterns.ts';
import type { Key, Scope } from './scope.ts';
import { execute } from './statements.ts';

/** The analysis reads these where the code does not name them. */
const IMPLICIT_KEYS = [ANY, 'null', MARK];

/** A million steps take about half a second. The code in a link may be hostile. */
const MAX_STEPS = 5_000_000;

export class Flow {
  readonly project: Project;
  /** True for code that the analysis skips, because a link goes without it. */
  readonly isOmitted: (node: AnyNode) => boolean;
  readonly worklist = new Worklist();
  readonly heap = new AbstractHeap(this);
  readonly calls = new Calls(this);
  readonly modules = new Modules(this);
  /** The cells of each expression and member that may run, one for each scope. */
  readonly cells = new Map<AnyNode, Cell[]>();
  /** The functions that may be called, and the classes that may get an instance. */
  readonly entered = new Set<AnyNode>();
  /** True if the code has `eval` or changes the language's objects, so that it can use anything. */
  isReflective = false;

  constructor(project: Project, isOmitted: (node: AnyNode) => boolean = () => false) {
    this.project = project;
    this.isOmitted = isOmitted;
  }

  /** Returns false if the result may lack some uses. */
  run(): boolean {
    const main = this.project.files.get(MAIN);
    assert(main !== undefined, 'a project has a main file');
    for (const file of this.project.files.values()) this.modules.load(file);
    this.heap.escape(this.modules.import(main, ['default']));
    return this.worklist.finish(MAX_STEPS) && !this.isReflective;
  }

  /** Returns null for a node that never gets a value. */
  getUse(node: AnyNode): Use | null {
    const cells = this.cells.get(node);
    return cells?.reduce((most: Use, { use }) => (use > most ? use : most), Use.none) ?? null;
  }

  /** Lists the keys that the code depends on, for each literal, class and file. */
  listAskedKeys(): Map<AnyNode, Set<string>> {
    const asked = new Map<AnyNode, Set<string>>();
    for (const object of this.heap.objects) {
      const fields = [...object.fields].filter(([key]) => !IMPLICIT_KEYS.includes(key));
      const keys = [[ANY, object.all] as const, ...fields].flatMap(([key, { use }]) =>
        use >= Use.tested ? key : [],
      );
      const chain = new Set([object]);
      // The loop also reaches the objects that it adds.
      for (const { node, parents } of chain) {
        const known = asked.get(node) ?? new Set<string>();
        for (const key of keys) known.add(key);
        asked.set(node, known);
        for (const one of parents?.values ?? []) if (one instanceof HeapObject) chain.add(one);
      }
    }
    return asked;
  }

  createCell(...values: Value[]): Cell {
    const cell = new Cell(this.worklist);
    for (const value of values) cell.add(value);
    return cell;
  }

  record(node: AnyNode, cell: Cell): Cell {
    const cells = this.cells.get(node);
    if (cells) cells.push(cell);
    else this.cells.set(node, [cell]);
    return cell;
  }

  getVariable(variable: Variable, scope: Scope): Cell {
    if (scope.outer && scope.owner !== variable.owner)
      return this.getVariable(variable, scope.outer);
    const cell = scope.variables.get(variable) ?? this.createCell();
    scope.variables.set(variable, cell);
    return cell;
  }

  evaluate(node: AnyNode, scope: Scope): Cell {
    if (this.isOmitted(node)) return this.createCell(NULLISH);
    return this.record(node, evaluate(this, node, scope));
  }

  /** Returns the key of a member or a property. */
  evaluateKey(node: AnyNode, scope: Scope): Key {
    const key = 'key' in node ? node.key : 'property' in node ? node.property : node;
    return getKey(node) ?? this.heap.escape(this.evaluate(key, scope));
  }

  execute(node: AnyNode, scope: Scope): void {
    if (!this.isOmitted(node)) execute(this, node, scope);
  }

  /** Gives the value to a variable, a member or a pattern. */
  bind(target: AnyNode, value: Cell, scope: Scope): void {
    bind(this, target, value, scope);
  }
}
