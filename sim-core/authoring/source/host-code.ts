/**
 * The form of compiled code that runs in the host. It sees only the globals of QuickJS, and its
 * powers have the same last bit. Every line keeps its number.
 */
import { createScope, isHostGlobal, STANDARD_GLOBALS, type HostScope } from '../engines/scope.ts';
import { findLine } from '../program/errors.ts';
import { PARAMETERS, SOURCE_FILE, toModule, type Compiled } from '../loader/compiled-module.ts';
import type { ProtocolModule } from '../loader/create-program.ts';
import { insert, parseCompiled, walk, type Insertion } from '../syntax/tree.ts';

/** @param words the words of the compiled code */
export function toHostModule(compiled: string, words: ReadonlySet<string>): ProtocolModule {
  const hidden = [...words].filter((word) => isHostGlobal(word) && !PARAMETERS.includes(word));
  // Parameters are faster to read than the names that a `with` statement may hold.
  const main = rewrite(compiled, hidden);
  const inner = `function($host,{${STANDARD_GLOBALS.join()}}){return ${main}\n}`;
  const outer = `with($host.hidden)with($host.global)return(${inner})($host,$host.global)`;
  // An indirect eval runs in the global scope, and keeps the line numbers.
  const evaluate: (code: string) => (scope: HostScope) => Compiled = eval;
  // A bundler would turn `evaluate(…)` into a direct eval, which is strict and refuses `with`.
  const bind = Reflect.apply(evaluate, undefined, [`(function($host){${outer}})`]);
  // Each load has a new `globalThis`.
  const create = (): ProtocolModule => toModule(bind(createScope(hidden)));
  return { ...create(), load: () => create().load() };
}

/** Returns false in WebKit, whose stack traces have no lines for evaluated code. */
export function hostReportsLines(): boolean {
  const evaluate: (code: string) => unknown = eval;
  const error = Reflect.apply(evaluate, undefined, [`new Error()\n//# sourceURL=${SOURCE_FILE}`]);
  return findLine(SOURCE_FILE, error) === 1;
}

function rewrite(compiled: string, hidden: readonly string[]): string {
  if (!/\btypeof\b|[^/*]\*\*/.test(compiled)) return compiled;
  const insertions: Insertion[] = [];
  walk(parseCompiled(compiled), (node) => {
    if (node.type === 'BinaryExpression' && node.operator === '**') {
      const newlines = compiled.slice(node.left.end, node.right.start).replace(/[^\n]/g, '');
      insertions.push([node.start, ' $host.power(']);
      return () =>
        insertions.push([node.left.end, `,${newlines}`, node.right.start], [node.end, ')']);
    }
    if (node.type !== 'UnaryExpression' || node.operator !== 'typeof') return undefined;
    const name = compiled.slice(node.argument.start, node.argument.end).replace(/^\(+|\)+$/g, '');
    if (!hidden.includes(name)) return undefined;
    insertions.push([node.start, ' $host.typeOf(()=>'], [node.end, ')']);
    return undefined;
  });
  return insert(compiled, insertions);
}
