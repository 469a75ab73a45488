/** The constants that hold the result of `sim.variant`. The code of another variant never runs. */
import type { AnyNode, VariableDeclarator } from 'acorn';
import { getProperty, unwrap } from '../../syntax/tree.ts';
import { readText } from './mentions.ts';
import type { Scope } from './scope.ts';
import type { Cell } from './value.ts';

export class Switches {
  /** The branches that the variant never takes. */
  readonly unused = new Set<AnyNode>();
  private readonly values = new Map<Cell, boolean>();

  /** @param variant the title of the one that runs */
  constructor(private readonly variant: string) {}

  /** Takes a declaration with `const`. */
  declare({ id, init }: VariableDeclarator, scope: Scope): void {
    if (id.type !== 'Identifier' || init?.type !== 'CallExpression') return;
    const title = readText(init.arguments[0]);
    if (title !== null && /^(?:variant|defaultVariant)$/.test(getProperty(init.callee)))
      this.values.set(scope.find(id.name), title === this.variant);
  }

  /** True if the node is a condition that never takes this branch in the variant. */
  skips(node: AnyNode, branch: AnyNode, scope: Scope): boolean {
    if (this.findSkipped(node, scope) === branch) this.unused.add(branch);
    return this.unused.has(branch);
  }

  private findSkipped(node: AnyNode, scope: Scope): AnyNode | null | undefined {
    if (node.type === 'LogicalExpression' && node.operator !== '??')
      return this.decide(node.left, scope) === (node.operator === '||') ? node.right : null;
    if (!('alternate' in node)) return null;
    const outcome = this.decide(node.test, scope);
    return outcome === undefined ? null : node[outcome ? 'alternate' : 'consequent'];
  }

  /** Returns the outcome of a test, if the variant decides it. */
  private decide(test: AnyNode, scope: Scope): boolean | undefined {
    const node = unwrap(test);
    if (node.type === 'Identifier') return this.values.get(scope.find(node.name));
    if (node.type === 'UnaryExpression' && node.operator === '!') {
      const inner = this.decide(node.argument, scope);
      return inner === undefined ? inner : !inner;
    }
    if (node.type !== 'LogicalExpression' || node.operator === '??') return undefined;
    const decisive = node.operator === '||';
    const sides = [node.left, node.right].map((side) => this.decide(side, scope));
    return sides.includes(decisive) ? decisive : undefined;
  }
}
