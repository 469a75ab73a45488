/**
 * Prepares classes for packing (`program/classes.ts`). Each class reports itself, with accessors
 * for its `#private` fields. Only `new` can create those fields, so a constructor returns at once
 * while an instance is being restored. Nothing else about a class changes.
 */
import type { AnyNode, Class, Function as FunctionNode, PropertyDefinition } from 'acorn';
import { GUARDS } from '../program/compiled-names.ts';
import type { Insertion } from '../syntax/tree.ts';

/** The insertions that come before those of a node's children, and those that come after them. */
type Wrapping = readonly [opening: readonly Insertion[], closing: readonly Insertion[]];

const CLASSES = `${GUARDS}.classes`;

export function instrumentClasses(node: AnyNode, parent: AnyNode | null): Wrapping {
  if (node.type === 'ClassDeclaration' || node.type === 'ClassExpression')
    return instrumentClass(node, findName(node, parent));
  // Older code, as in many packages, has a function in place of a class.
  if (node.type === 'FunctionExpression' && parent?.type !== 'NewExpression') {
    const name = node.id?.name ?? findName(node, parent);
    if (!/^[_$]*\p{Lu}/u.test(name)) return [[], []];
    return [[[node.start, `${CLASSES}.define(`]], [[node.end, `,'${name}')`]]];
  }
  if (node.type !== 'Program' && node.type !== 'BlockStatement') return [[], []];
  const reports = node.body
    .flatMap((one) => (one.type === 'FunctionDeclaration' ? one.id.name : []))
    .map((name) => `${CLASSES}.isCollecting&&${CLASSES}.define(${name},'${name}');`);
  return [reports.map((report) => [node.body[0]?.start ?? 0, report]), []];
}

function findName({ id }: Class | FunctionNode, parent: AnyNode | null): string {
  const assigned = parent?.type === 'AssignmentExpression' ? parent.left : id;
  const variable = parent?.type === 'VariableDeclarator' ? parent.id : assigned;
  return variable?.type === 'Identifier' ? variable.name : (id?.name ?? '');
}

function instrumentClass({ body, superClass }: Class, name: string): Wrapping {
  const members = body.body.filter((member) => member.type !== 'StaticBlock');
  const fields = members.filter((member) => member.type === 'PropertyDefinition');
  const needsNew = members.some(
    (one) => !one.static && (one.key.type === 'PrivateIdentifier' || nameArrow(one) !== null),
  );
  const own = fields.filter((one) => !one.static);
  const accessors = `fields:[${writeAccessors(own)}]`;
  const report = `static{${CLASSES}.define(this,'${name}',{${accessors},needsNew:${needsNew}})}`;
  const wrappings = [
    ...own.map(instrumentField),
    ...members.flatMap((one) =>
      one.type === 'MethodDefinition' && one.kind === 'constructor'
        ? [instrumentConstructor(one.value, Boolean(superClass))]
        : [],
    ),
  ];
  return [
    [[body.start + 1, report], ...wrappings.flatMap(([opening]) => opening)],
    wrappings.flatMap(([, closing]) => closing),
  ];
}

function writeAccessors(fields: readonly PropertyDefinition[]): string {
  return fields
    .flatMap(({ key }) => (key.type === 'PrivateIdentifier' ? `#${key.name}` : []))
    .map((name) => `['${name}',(o)=>o.${name},(o,v)=>{o.${name}=v}]`)
    .join();
}

/** Returns the name of a field that starts as a function, or null for any other member. */
function nameArrow(member: AnyNode): string | null {
  if (member.type !== 'PropertyDefinition' || member.computed) return null;
  const { key, value } = member;
  if (!value?.type.endsWith('FunctionExpression')) return null;
  if (key.type === 'PrivateIdentifier') return `#${key.name}`;
  return key.type === 'Identifier' ? key.name : null;
}

/** A restored instance gets new functions, whose `this` is that instance. */
function instrumentField(field: PropertyDefinition): Wrapping {
  if (!field.value) return [[], []];
  const arrow = nameArrow(field);
  // The object gives the function its name, as the field would.
  const [start, end] =
    arrow === null
      ? [`${CLASSES}.isRestoring?void 0:(`, ')']
      : [`${CLASSES}.defineArrow(this,'${arrow}',{['${arrow}']:`, `}['${arrow}'])`];
  return [[[field.value.start, start]], [[field.value.end, end]]];
}

function instrumentConstructor(code: FunctionNode, isDerived: boolean): Wrapping {
  const exit = `if(${CLASSES}.isRestoring){${isDerived ? 'super(...arguments);' : ''}return}`;
  if (code.params.every(({ type }) => type === 'Identifier'))
    return [[[code.body.start + 1, exit]], []];
  // Defaults and patterns run before the body, so they move into an arrow function with it.
  const opening: Insertion[] = [
    [code.start, `(){${exit}return(`],
    [code.body.start, '=>'],
  ];
  return [opening, [[code.end, ')(...arguments)}']]];
}
