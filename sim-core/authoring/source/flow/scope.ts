/** The contexts in which the flow analysis follows code. A function can have one for each call. */
import type { AnyNode, Class, Function as FunctionNode } from 'acorn';
import type { SourceFile } from '../usage/source-file.ts';
import type { Variable } from '../usage/variables.ts';
import type { Cell } from './cell.ts';

/** A key is a name, or the value of the expression that computes it. */
export type Key = string | Cell;

export interface Arguments {
  readonly list: readonly Cell[];
  /** The value of every further argument. */
  readonly rest: Cell;
}

export interface Scope {
  readonly file: SourceFile;
  /** The function, class or static block whose variables it has, or null for the file. */
  readonly owner: AnyNode | null;
  readonly outer: Scope | null;
  readonly variables: Map<Variable, Cell>;
  /** The value of `this`. */
  readonly self: Cell;
  /** What `super` means in a member, and in a call. */
  readonly parents: Cell | null;
  readonly superclass: Cell | null;
  /** The call that gives `arguments` its value. */
  readonly args: Arguments | null;
  /** The call that runs this code, or null while the file loads. */
  readonly activation: Activation | null;
}

/** A function or a class, with the scope that made it. */
export interface Closure {
  readonly node: AnyNode & (FunctionNode | Class);
  readonly scope: Scope;
  /** What its own name means inside it. */
  readonly value: Cell;
  /** The keys of a class's fields, which it computes once. */
  readonly keys?: ReadonlyMap<AnyNode, Key>;
  /** The constructor of a class, or else its superclass. */
  readonly next?: Cell | undefined;
  /** The `this` that `bind` gave it. */
  readonly bound?: Cell;
}

/** One or more calls of a closure, which share their variables. */
export interface Activation {
  readonly closure: Closure;
  readonly caller: Activation | null;
  readonly self: Cell;
  readonly args: Arguments;
  readonly result: Cell;
}

export function getArgument({ list, rest }: Arguments, index: number): Cell {
  return list[index] ?? rest;
}
