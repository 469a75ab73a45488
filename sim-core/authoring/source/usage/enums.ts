/**
 * Enums of literals, rewritten as objects so that a link can leave out their unused members. Every
 * line keeps its number. Sucrase compiles any other enum to a function, which stays whole.
 */
import { parser } from '@lezer/javascript';
import { listChildren, unwrap, type SyntaxNode } from '../../syntax/namespaces.ts';

export function rewriteEnums(source: string): string {
  if (!/\benum\s/.test(source)) return source;
  const read = ({ from, to }: SyntaxNode): string => source.slice(from, to);
  const { topNode } = parser.configure({ dialect: 'ts' }).parse(source);
  const declarations = listChildren(topNode).map(unwrap);
  const names = declarations.map((one) => {
    const name = one.getChild('TypeDefinition') ?? one.getChild('VariableDefinition');
    return name && read(name);
  });
  let text = '';
  let done = 0;
  for (const [index, declaration] of declarations.entries()) {
    const body = declaration.getChild('EnumBody');
    const name = names[index] ?? null;
    const isMerged = names.indexOf(name) !== names.lastIndexOf(name);
    const object = body && !isMerged && toObject(body, source);
    if (!object) continue;
    const lineEnds = source.slice(declaration.from, body.from).replace(/[^\n]/g, '');
    text += `${source.slice(done, declaration.from)}var ${name} = ${lineEnds}${object};`;
    done = body.to;
  }
  return text + source.slice(done);
}

/** Returns null unless each member has a string, a number or the next number. */
function toObject(body: SyntaxNode, source: string): string | null {
  const nodes = listChildren(body).filter(({ name }) => !name.endsWith('Comment'));
  if (!nodes.every(({ name }) => /^(?:[{},]|PropertyName|Equals|String|Number)$/.test(name)))
    return null;
  if (nodes.at(-1)?.name !== '}') return null;
  let text = '';
  let done = body.from;
  let number = -1;
  for (const [index, member] of nodes.entries()) {
    if (member.name !== 'PropertyName') continue;
    const name = source.slice(member.from, member.to);
    const value = nodes[index + 1]?.name === 'Equals' ? nodes[index + 2] : undefined;
    const literal = value && source.slice(value.from, value.to);
    number = literal === undefined ? number + 1 : Number(literal);
    const isString = value?.name === 'String';
    if (!isString && !Number.isFinite(number)) return null;
    const lineEnds = source.slice(member.to, (value ?? member).to).replace(/[^\n]/g, '');
    const entries = isString ? literal : `${number}, '${number}': '${name}'`;
    text += `${source.slice(done, member.to)}: ${lineEnds}${entries}`;
    done = (value ?? member).to;
  }
  return text + source.slice(done, body.to);
}
