/**
 * The messages that a protocol's source names, including those that only a rare branch sends. No
 * run can show that a type does not exist, so the Playwright fixture asks the source.
 */
import { parser } from '@lezer/javascript';
import { IMPORTS_MARK, splitSource, type Carried } from '../../spec/protocol-source.ts';

export interface SourceMessages {
  readonly sites: readonly MessageSite[];
  /** Every property that the source names. */
  readonly properties: ReadonlySet<string>;
}

/** A place that sends, awaits or declares a type of message. */
export interface MessageSite {
  /** The constant parts of the type. A computed type has several, with any text between them. */
  readonly parts: readonly string[];
  /** The fields of the body, or null if the code computes them. */
  readonly fields: readonly string[] | null;
}

type SyntaxNode = ReturnType<typeof parser.parse>['topNode'];

/** The position of the type among a method's arguments. The body follows it. */
const SENDS = new Map(
  Object.entries({ send: 1, broadcast: 0, reply: 0, replyTo: 1, call: 1, callMany: 1 }),
);
const WAITS = new Map(Object.entries({ on: 0, serve: 0, receive: 0, gather: 1 }));

export function readSourceMessages(source: string): SourceMessages {
  const { main, rest } = splitSource(source);
  // The protocol has loaded, so its imports are valid.
  const carried = rest === '' ? null : (JSON.parse(rest.slice(IMPORTS_MARK.length)) as Carried);
  const reader = new SiteReader();
  for (const text of [main, ...(carried?.files ?? []).map((file) => file.text)]) reader.read(text);
  return reader.finish();
}

class SiteReader {
  private readonly sites: MessageSite[] = [];
  private readonly properties = new Set<string>();
  /** The parts of every string and template. */
  private readonly texts: string[][] = [];
  /** The members of each interface and type alias, and the names of those that list messages. */
  private readonly types = new Map<string, MessageSite[]>();
  private readonly messageTypes: string[] = [];
  private sendsUnknownType = false;
  private text = '';

  read(text: string): void {
    this.text = text;
    const tree = parser.configure({ dialect: 'ts' }).parse(text);
    tree.iterate({ enter: ({ node }) => this.see(node) });
  }

  /** If a variable holds a type, any text or key in the source may be its value. */
  finish(): SourceMessages {
    const { properties } = this;
    const declared = this.messageTypes.flatMap((name) => this.types.get(name) ?? []);
    const possible = [...this.texts, ...[...properties].map((name) => [name])];
    const guessed = this.sendsUnknownType ? possible.map((parts) => ({ parts, fields: null })) : [];
    const sites = [...this.sites, ...declared, ...guessed];
    return { sites: sites.filter(({ parts }) => parts.join('') !== ''), properties };
  }

  private see(node: SyntaxNode): void {
    const { name } = node;
    if (['String', 'TemplateString', 'BinaryExpression'].includes(name))
      this.texts.push(...(this.readTypes(node) ?? []));
    if (name === 'PropertyDefinition' || name === 'PropertyName')
      this.properties.add(this.getText(node));
    if (name === 'CallExpression') this.seeCall(node);
    if (name === 'Property') this.seeProperty(node);
    if (name === 'InterfaceDeclaration' || name === 'TypeAliasDeclaration')
      this.types.set(this.getText(node.getChild('TypeDefinition')), this.readMembers(node));
  }

  private seeCall(call: SyntaxNode): void {
    const generic = call.getChild('InstantiationExpression');
    const callee = (generic ?? call).firstChild;
    const method = this.getText(callee?.getChild('PropertyName') ?? callee);
    const typeArguments = method === 'protocol' && generic?.getChild('TypeArgList');
    if (typeArguments) {
      this.sites.push(...this.readMembers(typeArguments));
      this.messageTypes.push(this.getText(typeArguments.getChild('TypeName')));
    }
    const position = SENDS.get(method) ?? WAITS.get(method);
    if (position === undefined) return;
    const [type, body] = listOperands(call.getChild('ArgList')).slice(position);
    const types = type ? this.readTypes(type) : null;
    if (!SENDS.has(method)) return this.add(types, []);
    this.sendsUnknownType ||= types === null;
    this.add(types, body ? this.readFields(body) : []);
  }

  /** `type` names an XState event, and `reply` the answers to a call. */
  private seeProperty(property: SyntaxNode): void {
    const key = this.getKey(property);
    this.properties.add(key);
    if (key !== 'type' && key !== 'reply') return;
    const [, value] = listOperands(property);
    const fields = key === 'type' && property.parent ? this.readFields(property.parent) : [];
    if (value) this.add(this.readTypes(value), fields);
  }

  private add(types: readonly string[][] | null, fields: MessageSite['fields']): void {
    for (const parts of types ?? []) this.sites.push({ parts, fields });
  }

  /** Returns the parts of each text that an expression can give, or null if any is possible. */
  private readTypes(node: SyntaxNode): string[][] | null {
    const operands = listOperands(node);
    if (node.name === 'String') return [[this.getText(node).slice(1, -1)]];
    if (node.name === 'TemplateString') return keepIfConstant(this.splitTemplate(node));
    if (node.name === 'BinaryExpression' && this.getText(node.getChild('ArithOp')) === '+') {
      const sides = operands.map((one) => this.readTypes(one));
      const [left = [], right = []] = sides.map((one) => (one?.length === 1 ? one[0] : ['', '']));
      const middle = `${left.at(-1)}${right[0]}`;
      return keepIfConstant([...left.slice(0, -1), middle, ...right.slice(1)]);
    }
    if (node.name !== 'ConditionalExpression' && node.name !== 'ArrayExpression') return null;
    const choices = operands.slice(node.name === 'ArrayExpression' ? 0 : 1);
    const lists = choices.map((one) => this.readTypes(one));
    return lists.includes(null) ? null : lists.flatMap((one) => one ?? []);
  }

  private splitTemplate(template: SyntaxNode): string[] {
    const gaps = template.getChildren('Interpolation');
    const starts = [template.from + 1, ...gaps.map(({ to }) => to)];
    return starts.map((from, index) => this.text.slice(from, gaps[index]?.from ?? template.to - 1));
  }

  private readFields(body: SyntaxNode): string[] | null {
    const properties = body.getChildren('Property');
    const isComputed = properties.some((one) => one.getChild('Spread') ?? one.getChild('['));
    if (body.name !== 'ObjectExpression' || isComputed) return null;
    return properties.map((one) => this.getKey(one));
  }

  private readMembers(owner: SyntaxNode): MessageSite[] {
    const list = (node: SyntaxNode | null) =>
      node?.getChild('ObjectType')?.getChildren('PropertyType') ?? [];
    return list(owner).map((member) => {
      const fields = list(member.getChild('TypeAnnotation')).map((one) => this.getKey(one));
      return { parts: [this.getKey(member)], fields };
    });
  }

  private getKey(property: SyntaxNode): string {
    const key = property.getChild('PropertyDefinition') ?? property.firstChild;
    return this.getText(key).replace(/^['"]|['"]$/g, '');
  }

  private getText(node: SyntaxNode | null): string {
    return node ? this.text.slice(node.from, node.to) : '';
  }
}

/** Lists a node's children, without punctuation, operators and comments. */
function listOperands(node: SyntaxNode | null): SyntaxNode[] {
  const operands: SyntaxNode[] = [];
  for (let child = node?.firstChild; child; child = child.nextSibling)
    if (!/^\W|Op$|Comment$/.test(child.name)) operands.push(child);
  return operands;
}

function keepIfConstant(parts: string[]): string[][] | null {
  return parts.some((part) => /\p{L}/u.test(part)) ? [parts] : null;
}
