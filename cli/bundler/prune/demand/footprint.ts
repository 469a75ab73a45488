/** The footprint of some code: the state outside all functions that it may read and change. */
import type { AnyNode } from 'acorn';
import { ANY, FROZEN, isIdle, isMutation, isMutator, WRITERS, type Demand } from './demand.ts';
import { Locations } from './locations.ts';
import type { Package } from '../../../../sim-core/authoring/source/usage/source-file.ts';

/** The global object. The language's own objects share one of its keys, which all code reads. */
const GLOBAL: object = {};
const BUILT_INS = 'Object';

const GLOBAL_NAME = /^(?:globalThis|global|self|window)$/;
const BUILT_IN_NAME = new RegExp(
  '^(?:Object|Function|String|Number|Boolean|BigInt|Symbol|RegExp|Date|Math|JSON|Reflect|' +
    'Promise|Iterator|(?:Weak)?(?:Map|Set)|\\w*(?:Array|Error))$',
);

/** The global functions that call none of their arguments. */
const WITHOUT_CALLBACKS =
  /^(?:Object(?!\.groupBy|\.fromEntries)|Math|String|Number|console|parse|\w+URI)/;

export class Footprint {
  readonly reads = new Locations();
  readonly writes = new Locations();
  /** The objects that the code passes on, so that it may change them under another name. */
  readonly escapes = new Locations();
  /** The values that are neither literals with members nor functions. */
  readonly data = new Set<AnyNode>();
  readonly calledPackages = new Set<Package>();
  readonly throws: AnyNode[] = [];
  /** Which escaped objects the code may change. An instance is any but a plain literal. */
  changes: 'none' | 'instances' | 'all' = 'none';
  /** True if a function escapes, so that other code may call it. */
  hasCallbacks = false;
  /** True if the code may call a function that has escaped. */
  hasUnknownCalls = false;
  /** True if the code calls or changes a member of a literal, which may have been replaced. */
  trustsMembers = false;
  /** The classes and functions that the code instantiates. */
  readonly constructors = new Locations();
  /** True if the code may get from an instance to its class, or lend a method to any object. */
  isReflective = false;

  constructor() {
    this.reads.add(GLOBAL, BUILT_INS);
  }

  changeInstances(): void {
    if (this.changes === 'none') this.changes = 'instances';
  }

  /** Records a demand on a value whose members are not known. */
  addData(node: AnyNode, demand: Demand): void {
    this.data.add(node);
    this.reads.add(node);
    if (isMutation(demand)) this.writes.add(node);
    if (!isIdle(demand)) this.escapes.add(node);
  }

  /** Records a demand on a literal, a class or the exports of a CommonJS file. */
  addLiteral(node: AnyNode, demand: Demand): void {
    const { path, mode } = demand;
    const isArray = node.type === 'ArrayExpression';
    const key = isArray ? ANY : path[0];
    if (!isIdle(demand)) this.reads.add(node, key);
    if (path.length === 0 && mode === 'whole') this.escapes.add(node);
    if (path.length === 0 && mode === 'new') this.constructors.add(node);
    if (path.length > (mode === 'call' ? 0 : 1) && (mode === 'call' || mode === 'write'))
      this.trustsMembers = true;
    if (path.length !== 1 || !(isArray ? isMutation(demand) : mode === 'write')) return;
    this.reads.add(node, FROZEN);
    this.writes.add(node, key);
  }

  addFunction(node: AnyNode, demand: Demand): void {
    const [key] = demand.path;
    if (key !== undefined || demand.mode === 'whole' || demand.mode === 'new')
      this.reads.add(node, key);
    if (key !== undefined && isMutation(demand)) this.writes.add(node, key);
    if (key === undefined && demand.mode === 'whole') this.escapes.add(node);
    if (key === undefined && demand.mode === 'new') this.constructors.add(node);
    if (key === 'prototype' && demand.mode === 'whole') this.escapes.add(node, key);
  }

  addGlobal(name: string, demand: Demand): void {
    const { mode } = demand;
    const path = GLOBAL_NAME.test(name) ? demand.path : [name, ...demand.path];
    if (path.length === 0 && mode === 'exists') return;
    const [first = ANY] = path;
    const key = BUILT_IN_NAME.test(first) ? BUILT_INS : first;
    const isCustom = key !== BUILT_INS && !/^(?:process|undefined|Infinity|NaN)$/.test(key);
    this.reads.add(GLOBAL, key);
    if (mode === 'write' || (isCustom && path.length > 1 && isMutation(demand)))
      this.writes.add(GLOBAL, key);
    if (WRITERS.test(path.join('.')) || (isCustom && path.length > 1 && isMutation(demand)))
      this.changes = 'all';
    if (path[1] === 'prototype' && isMutator(path[2] ?? '')) this.changes = 'all';
    if (mode === 'whole' && (isCustom || path.at(-1) === 'prototype'))
      this.escapes.add(GLOBAL, key);
    if ((mode === 'call' || mode === 'new') && !WITHOUT_CALLBACKS.test(path.join('.')))
      this.hasUnknownCalls = true;
  }

  /** A package may change its arguments. Its constructors are trusted not to change plain data. */
  addPackage(imported: Package, { mode }: Demand): void {
    this.reads.add(imported);
    this.reads.add(GLOBAL);
    if (mode === 'exists') return;
    if (mode === 'write') return this.writes.add(imported);
    if (mode !== 'whole') this.hasUnknownCalls = true;
    if (mode === 'new') this.changeInstances();
    else this.changes = 'all';
    this.calledPackages.add(imported);
  }

  /** Returns every location that the code may change. */
  listChanged(): Locations {
    const changed = new Locations();
    changed.addAll(this.writes);
    if (this.changes === 'all') changed.addAll(this.escapes);
    if (this.changes === 'instances') changed.addAll(this.escapes, isInstance);
    if (this.changes !== 'none' && this.isReflective) {
      changed.addAll(this.escapes);
      changed.addAll(this.constructors);
    }
    for (const one of this.calledPackages) if (!one.isPure) changed.add(one);
    return changed;
  }
}

function isInstance(object: object): boolean {
  return 'type' in object && !/^(?:Object|Array)Expression$/.test(String(object.type));
}
