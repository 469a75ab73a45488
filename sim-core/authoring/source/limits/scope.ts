/** The variables of a function. Its blocks share them. */
import type { AnyNode } from 'acorn';
import { getOrAdd } from '../../../base/get-or-add.ts';
import { listChildren, listNames } from '../../syntax/tree.ts';
import { Cell, UNKNOWN, type Rounds, type Value } from './value.ts';

export class Scope {
  readonly result: Cell;
  /** True if the function may run once for each item of a growing collection. */
  isRepeated = false;
  private readonly parameters: ReadonlySet<string>;
  private readonly names: ReadonlySet<string>;
  private readonly cells = new Map<string, Cell>();

  /** @param outer for a file, gives the value of each name that it does not declare */
  constructor(
    private readonly rounds: Rounds,
    node: AnyNode,
    private readonly outer: Scope | ((name: string) => Value),
  ) {
    this.result = new Cell(rounds);
    this.parameters = new Set('params' in node ? node.params.flatMap(listNames) : []);
    this.names = new Set([...this.parameters, ...listChildren(node).flatMap(listDeclared)]);
  }

  find(name: string): Cell {
    const { outer, rounds } = this;
    const isOwn = this.names.has(name);
    if (!isOwn && outer instanceof Scope) return outer.find(name);
    const readOuter = typeof outer === 'function' ? outer : () => [UNKNOWN];
    return getOrAdd(this.cells, name, () => new Cell(rounds, isOwn ? [] : readOuter(name)));
  }

  isParameter(name: string): boolean {
    if (this.names.has(name)) return this.parameters.has(name);
    return this.outer instanceof Scope && this.outer.isParameter(name);
  }
}

function listDeclared(node: AnyNode): string[] {
  const own = 'id' in node ? listNames(node.id ?? null) : [];
  const caught = node.type === 'CatchClause' ? listNames(node.param ?? null) : [];
  return [...own, ...caught, ...('params' in node ? [] : listChildren(node).flatMap(listDeclared))];
}
