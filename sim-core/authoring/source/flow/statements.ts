/** The flow of values through statements. */
import type { AnyNode, ForInStatement, ForOfStatement, VariableDeclaration } from 'acorn';
import { listChildren } from '../../syntax/tree.ts';
import { toName } from '../usage/source-file.ts';
import { NULLISH, PRIMITIVE, UNKNOWN, Use } from './cell.ts';
import type { Flow } from './flow.ts';
import { ANY } from './heap-object.ts';
import type { Scope } from './scope.ts';

export function execute(flow: Flow, node: AnyNode, scope: Scope): void {
  const { file } = scope;
  switch (node.type) {
    case 'VariableDeclaration':
      return declare(flow, node, scope);
    case 'FunctionDeclaration':
    case 'ClassDeclaration':
      return void flow.evaluate(node, scope);
    case 'ReturnStatement':
      if (node.argument) scope.activation?.result.take(flow.evaluate(node.argument, scope));
      return;
    case 'ThrowStatement':
      return void flow.heap.escape(flow.evaluate(node.argument, scope));
    case 'CatchClause':
      if (node.param) flow.bind(node.param, flow.createCell(UNKNOWN), scope);
      return flow.execute(node.body, scope);
    case 'ForInStatement':
    case 'ForOfStatement':
      return loop(flow, node, scope);
    case 'ImportDeclaration':
      for (const one of node.specifiers) {
        const name = one.type === 'ImportSpecifier' ? toName(one.imported) : 'default';
        const keys = one.type === 'ImportNamespaceSpecifier' ? [] : [name];
        flow.bind(one.local, flow.modules.import(file.getImported(node), keys), scope);
      }
      return;
    case 'ExportNamedDeclaration':
      if (node.declaration) flow.execute(node.declaration, scope);
      return;
    case 'ExportDefaultDeclaration':
    case 'ExportAllDeclaration':
      return;
    case 'WithStatement':
      flow.isReflective = true;
      return;
    default:
      executeChildren(flow, node, scope);
  }
}

function executeChildren(flow: Flow, node: AnyNode, scope: Scope): void {
  for (const child of listChildren(node)) {
    if (/(?:Statement|Declaration|Case|Clause)$/.test(child.type)) flow.execute(child, scope);
    else if (node.type.startsWith('Switch')) flow.evaluate(child, scope).raise(Use.read);
    else if ('test' in node && child === node.test) flow.evaluate(child, scope).raise(Use.tested);
    else if (!('label' in node || 'directive' in node)) flow.evaluate(child, scope);
  }
}

function declare(flow: Flow, { kind, declarations }: VariableDeclaration, scope: Scope): void {
  for (const declarator of declarations) {
    if (flow.isOmitted(declarator)) continue;
    const { id, init } = declarator;
    const value = init ? flow.evaluate(init, scope) : flow.createCell(NULLISH);
    flow.bind(id, kind.endsWith('using') ? flow.heap.escape(value) : value, scope);
    if (kind === 'var' && id.type === 'Identifier') flow.bind(id, flow.createCell(NULLISH), scope);
  }
}

function loop(flow: Flow, node: ForInStatement | ForOfStatement, scope: Scope): void {
  const { left, body } = node;
  const target = left.type === 'VariableDeclaration' ? (left.declarations[0]?.id ?? left) : left;
  const right = flow.evaluate(node.right, scope);
  if (node.type === 'ForInStatement') flow.heap.findKey(right, ANY);
  const isOf = node.type === 'ForOfStatement';
  flow.bind(target, isOf ? flow.heap.iterate(right) : flow.createCell(PRIMITIVE), scope);
  flow.execute(body, scope);
}
