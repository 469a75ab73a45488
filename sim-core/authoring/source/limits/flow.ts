/**
 * Follows the numbers of a run through the code, to each test that they reach. A field is known by
 * its name alone, and the order of statements plays no role. Whatever this cannot follow becomes
 * `OPAQUE`, so a gap in it leads to doubt.
 */
import type { AnyNode, Function as FunctionNode } from 'acorn';
import { getOrAdd } from '../../../base/get-or-add.ts';
import type { LimitEffect, Observations, TestReport } from '../../../conventions/courses.ts';
import { NO_ERRORS } from '../../../conventions/no-errors.ts';
import type { Declaration } from '../../program/declaration.ts';
import { listChildren } from '../../syntax/tree.ts';
import { Arithmetic } from './arithmetic.ts';
import { assign, evaluate } from './expressions.ts';
import { findInfluence } from './influence.ts';
import { listDefined } from './members.ts';
import { Mentions } from './mentions.ts';
import { Scope } from './scope.ts';
import { Switches } from './switches.ts';
import { Cell, createRange, HOST, listClosures, moves, UNKNOWN, wrap } from './value.ts';
import type { Amount, Closure, Rounds, Value } from './value.ts';

/** Cells widen, so only a very long chain of calls takes this many rounds. */
const MAX_ROUNDS = 60;

/** A rest parameter gets this many arguments. */
const MAX_REST = 10;

/** The API's lists of nodes, and its numbers that are at most their length. */
const NODE_LISTS = ['names', 'peers', 'nodes', 'name', 'from', 'index', 'count', 'majority'];

/** Fields that are empty unless the run or the code fills them. */
const API_FIELDS = `state context body event params key data value args type label outcome node
  marks operations time startedAt endedAt order output`.split(/\s+/);

export class Flow implements Rounds {
  round = 0;
  hasChanged = true;
  arithmetic: Arithmetic;
  /** True within code that runs once for each item of a growing collection. */
  isRepeated = false;
  /** The fields that some code defines. Any other one belongs to a package. */
  readonly defined = new Set(API_FIELDS);
  /** What a helper has stored in a collection that it was given. */
  readonly stored: Cell;
  readonly switches: Switches;
  private readonly trees: AnyNode[] = [];
  private mainFile: AnyNode | undefined;
  private mentions: Mentions | undefined;
  private readonly effects = new Map<object, LimitEffect>();
  private readonly fields = new Map<string, Cell>();
  private readonly scopes = new Map<AnyNode, Scope>();

  constructor(
    readonly observations: Observations,
    readonly declaration: Declaration,
    variant: string | null,
  ) {
    const selected = declaration.variants.find(({ id }) => id === (variant ?? id));
    this.switches = new Switches(selected?.title ?? '');
    this.arithmetic = new Arithmetic(observations);
    this.stored = new Cell(this);
  }

  get reach(): number {
    return this.isRepeated ? 1 : this.observations.iterations;
  }

  /** A list with some of the nodes. */
  get nodes(): Value {
    const count = this.declaration.roles.reduce((sum, { nodes }) => sum + nodes.length, 0);
    return [createRange(0, count, 'size'), ...wrap([createRange(0, count)])];
  }

  /** The first file is the main one. */
  addFile(tree: AnyNode): void {
    this.mainFile ??= tree;
    this.scopes.set(
      tree,
      this.createRoot(tree, () => [UNKNOWN]),
    );
  }

  /** Returns the value of a function or a class that was parsed on its own. */
  addFunction(tree: AnyNode, readOuter: (name: string) => Value): Value {
    const scope = this.createRoot(tree, readOuter);
    const expressions = listChildren(tree).flatMap(listChildren);
    return listClosures(expressions.flatMap((one) => this.evaluate(one, scope)));
  }

  /** Judges each test that the files and these functions reach. */
  run(functions: Value): TestReport {
    while (this.hasChanged && this.round++ < MAX_ROUNDS) {
      this.hasChanged = false;
      this.arithmetic = new Arithmetic(this.observations);
      this.isRepeated = false;
      this.escape(functions);
      for (const [node, scope] of this.scopes) {
        this.isRepeated = scope.isRepeated;
        this.arithmetic.odds.scope = scope;
        scope.result.add(this.evaluate('params' in node ? node.body : node, scope));
      }
    }
    const { hasSettled, crossings } = this.arithmetic;
    return {
      hasSettled: hasSettled && !this.hasChanged,
      crossings,
      findEffect: ({ site }) => getOrAdd(this.effects, site, () => this.findEffect(site)),
    };
  }

  private findEffect(site: object): LimitEffect {
    // This has made the crossing, so its site is a node.
    const test = site as AnyNode;
    const mentions = (this.mentions ??= new Mentions(this.trees, this.switches.unused));
    const { titles, isOpen, mayThrow } = findInfluence(mentions, test);
    const ids = this.declaration.claims.flatMap(({ id, title }) => (titles.has(title) ? id : []));
    const line = mentions.findPath(test)[0] === this.mainFile ? test.loc?.start.line : null;
    return { line: line ?? null, claims: [...ids, ...(mayThrow ? [NO_ERRORS] : [])], isOpen };
  }

  evaluate(node: AnyNode, scope: Scope): Value {
    return evaluate(this, node, scope);
  }

  assign(target: AnyNode, value: Value, scope: Scope): void {
    assign(this, target, value, scope);
  }

  define(name: string): Cell {
    this.defined.add(name);
    return this.getField(name);
  }

  getField(name: string): Cell {
    return getOrAdd(this.fields, name, () => {
      const seen = this.observations.fields.get(name);
      const api = NODE_LISTS.includes(name) ? this.getApiField(name) : [];
      if (!seen) return new Cell(this, api);
      const isMoving = moves(seen);
      // The samples show how the field counts, but not yet a rare change that depends on a counter.
      const mayBeReset = !isMoving || !this.observations.seeksCrossings;
      const accepts = ({ change, reach }: Amount) =>
        Number.isNaN(change) || (change === 0 ? mayBeReset && reach === undefined : !isMoving);
      return new Cell(this, [...seen, ...api], accepts);
    });
  }

  readField(name: string): Value {
    if (name === 'draw' || name === 'enqueue') return [HOST, ...this.getField(name).value];
    const isKnown =
      this.defined.has(name) || this.observations.fields.has(name) || NODE_LISTS.includes(name);
    return isKnown ? this.getField(name).value : [UNKNOWN];
  }

  /** What the API gives to a handler, or returns from a wait. */
  get message(): Value {
    return [HOST, ...this.readField('body')];
  }

  /** @param isOwn false if the API or a package calls it */
  call(
    { node, scope: outer }: Closure,
    readArgument: (index: number) => Value,
    isOwn = true,
  ): Value {
    const scope = getOrAdd(this.scopes, node, () => new Scope(this, node, outer));
    if (isOwn) this.arithmetic.odds.addCall(scope);
    this.hasChanged ||= this.isRepeated && !scope.isRepeated;
    scope.isRepeated ||= this.isRepeated;
    // Only functions become closures.
    for (const [index, parameter] of (node as FunctionNode).params.entries()) {
      const rest = Array.from({ length: MAX_REST }, (_, offset) => index + offset);
      const isRest = parameter.type === 'RestElement';
      const value = isRest ? wrap(rest.flatMap(readArgument)) : readArgument(index);
      assign(this, parameter, value, scope);
    }
    return scope.result.value;
  }

  /** Hands functions to the API or a package, which calls them and may test their results. */
  escape(value: Value, outer: readonly AnyNode[] = []): void {
    for (const closure of listClosures(value).filter(({ node }) => !outer.includes(node))) {
      const later = ['key', 'params'].flatMap((name) => this.readField(name));
      const readArgument = (index: number) => [...this.message, ...(index > 0 ? later : [])];
      const result = this.call(closure, readArgument, false);
      this.arithmetic.test(result);
      this.escape(result, [...outer, closure.node]);
    }
  }

  private createRoot(tree: AnyNode, readOuter: (name: string) => Value): Scope {
    this.trees.push(tree);
    for (const name of listDefined(tree)) this.defined.add(name);
    return new Scope(this, tree, readOuter);
  }

  private getApiField(name: string): Value {
    const { nodes } = this;
    return name.endsWith('s') ? nodes : nodes.map((one) => ({ ...one, isInside: false }));
  }
}
