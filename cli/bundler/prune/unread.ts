/**
 * Selects what the flow analysis shows to be unused within the kept parts. Code that may throw or
 * have an effect stays, because that could be the bug that a run is to find. Only its data goes.
 */
import type { AnyNode } from 'acorn';
import { Use } from '../../../sim-core/authoring/source/flow/cell.ts';
import type { Flow } from '../../../sim-core/authoring/source/flow/flow.ts';
import { listChildren, walk } from '../../../sim-core/authoring/syntax/tree.ts';
import type { SourceFile } from '../../../sim-core/authoring/source/usage/source-file.ts';
import { isSetter } from '../../../sim-core/authoring/source/usage/syntax.ts';
import { getKey } from '../../../sim-core/authoring/source/usage/variables.ts';
import { isInert } from './inert.ts';
import type { Selection } from './selection.ts';

export function addUnread(selection: Selection, flow: Flow): void {
  const { project, unread, unreadTexts, isOmitted } = selection;
  const visit = (node: AnyNode): void => {
    if (isOmitted(node)) return;
    const use = flow.getUse(node);
    const { file, parent, isOuter } = project.getPlace(node);
    if (isMember(node, parent)) {
      if (!unread.has(node) && isUnreadMember(node, flow)) return void unread.add(node);
    } else if (use === null) {
      // The value of a private field, if its class has no instance.
      if (parent.type === 'PropertyDefinition' && parent.value === node)
        return void unread.add(node);
    } else if (use <= Use.named && isReplaceable(node, parent, file)) {
      if (!unread.has(node) && (isInert(node, flow) || (isOuter && isElement(node, parent))))
        return void unread.add(node);
    }
    if (use !== null && use < Use.read && isText(node)) unreadTexts.add(node);
    if (use !== null && 'params' in node && !flow.entered.has(node)) {
      selection.uncalled.add(node.body);
      for (const one of [...listParameterCode(node.params), node.body]) unread.add(one);
    } else for (const child of listChildren(node)) visit(child);
  };
  for (const { isMain, program } of project.files.values())
    if (!isMain) for (const statement of program.body) visit(statement);
}

function isMember(node: AnyNode, parent: AnyNode): boolean {
  return 'key' in node && parent.type !== 'ObjectPattern';
}

function isElement(node: AnyNode, parent: AnyNode): boolean {
  return parent.type === 'ArrayExpression' && node.type !== 'SpreadElement';
}

/** If its value runs as the file loads, `Effects` decides whether the member must stay for that. */
function isUnreadMember(member: AnyNode, flow: Flow): boolean {
  const key = getKey(member);
  if (key === null || key.startsWith('#') || !('key' in member)) return false;
  // Without a setter, an edit that writes its key would go unnoticed.
  if (isSetter(member)) return false;
  const use = flow.getUse(member);
  if (use === null) return member.type === 'PropertyDefinition';
  if (use > Use.none || !member.value) return use === Use.none;
  return flow.project.getPlace(member.value).isOuter || isInert(member.value, flow);
}

/** False where a placeholder is not allowed, or would hide nothing. */
function isReplaceable(node: AnyNode, parent: AnyNode, file: SourceFile): boolean {
  if (/Declaration$|^(?:ThisExpression|TemplateElement)$/.test(node.type)) return false;
  if (node.type === 'Identifier')
    return file.variables.references.get(node)?.variable?.owner === null;
  const isMethod = parent.type === 'Property' && (parent.method || parent.kind !== 'init');
  return !isMethod && parent.type !== 'MethodDefinition';
}

/** A placeholder cannot stand for a surrogate, which can make `encodeURIComponent` throw. */
function isText(node: AnyNode): boolean {
  const isTemplate = node.type === 'TemplateElement';
  const text = isTemplate ? (node.value.cooked ?? node.value.raw) : 'value' in node && node.value;
  return typeof text === 'string' && text !== '' && !/[\ud800-\udfff]/.test(text);
}

/** Lists the default values and the computed keys. */
function listParameterCode(parameters: readonly AnyNode[]): AnyNode[] {
  const found: AnyNode[] = [];
  const add = (node: AnyNode): void => {
    if (node.type === 'AssignmentPattern') found.push(node.right);
    if (node.type === 'Property' && node.computed) found.push(node.key);
  };
  for (const parameter of parameters) walk(parameter, add);
  return found;
}
