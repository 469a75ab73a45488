/**
 * Mutation of a solution. A mutant differs from it in one small place, as a student's slip does
 * (DeMillo, Lipton and Sayward, Hints on Test Data Selection, 1978).
 */
import { parser } from '@lezer/javascript';
import type { SolutionRegion } from '../../sim-core/teaching/students-copy.ts';
import { REMOVED, type Mutation } from './report.ts';

export interface Mutant extends Mutation {
  /** The whole file. Every line keeps its number. */
  readonly source: string;
}

type SyntaxNode = ReturnType<typeof parser.parse>['topNode'];

interface Context {
  readonly read: (node: SyntaxNode | null | undefined) => string;
  /** The distinct string literals of the solution. */
  readonly strings: readonly string[];
}

/** @param text a file without carried imports */
export function listMutants(text: string, regions: readonly SolutionRegion[]): Mutant[] {
  const getLine = (offset: number): number => text.slice(0, offset).split('\n').length;
  const isInSolution = ({ from, to }: SyntaxNode): boolean =>
    regions.some(({ begin, end }) => getLine(from) > begin + 1 && getLine(to) <= end);
  const nodes = listCode(parser.configure({ dialect: 'ts' }).parse(text).topNode)
    .filter(({ name }) => Object.hasOwn(OPERATORS, name))
    .filter(isInSolution);
  const read: Context['read'] = (node) => (node ? text.slice(node.from, node.to) : '');
  const strings = [...new Set(nodes.filter(({ name }) => name === 'String').map(read))];
  const mutants = nodes.flatMap((node) =>
    (OPERATORS[node.name]?.(node, { read, strings }) ?? []).map((code): Mutant => {
      const lost = read(node).split('\n').length - code.split('\n').length;
      const padded = `${code}${'\n'.repeat(Math.max(0, lost))}`;
      const source = `${text.slice(0, node.from)}${padded}${text.slice(node.to)}`;
      return { line: getLine(node.from), from: tidy(read(node)), to: tidy(code), source };
    }),
  );
  const seen = new Set([text]);
  return mutants.filter(({ source }) => !seen.has(source) && seen.add(source));
}

function tidy(code: string): string {
  return code.replace(/^\s*\/\/.*$/gm, '').replace(/\s+/g, ' ');
}

/** Lists the nodes in the order of the text, without types. */
function listCode(node: SyntaxNode): SyntaxNode[] {
  return /Type|Interface|^Import/.test(node.name)
    ? []
    : [node, ...listChildren(node).flatMap(listCode)];
}

function listChildren(node: SyntaxNode): SyntaxNode[] {
  const children = [];
  for (let child = node.firstChild; child; child = child.nextSibling) children.push(child);
  return children.filter(({ name }) => !name.endsWith('Comment'));
}

const SWAPS: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries({
    '<': ['<=', '>'],
    '<=': ['<', '>='],
    '>': ['>=', '<'],
    '>=': ['>', '<='],
    '===': ['!=='],
    '!==': ['==='],
    '==': ['!='],
    '!=': ['=='],
    '&&': ['||'],
    '||': ['&&'],
    '+': ['-'],
    '-': ['+'],
    '*': ['+'],
    '/': ['*'],
    '++': ['--'],
    '--': ['++'],
    '=': ['??='],
    '??=': ['='],
    '+=': ['=', '-='],
    '-=': ['=', '+='],
    max: ['min'],
    min: ['max'],
    every: ['some'],
    some: ['every'],
    add: ['delete'],
    shift: ['pop'],
    pop: ['shift'],
    floor: ['ceil'],
    ceil: ['floor'],
  }),
);

type Operator = (node: SyntaxNode, context: Context) => readonly string[];

/** Returns the node's text with each replacement of one of its tokens. */
function swap(node: SyntaxNode, token: SyntaxNode | null | undefined, { read }: Context): string[] {
  if (!token) return [];
  const before = read(node).slice(0, token.from - node.from);
  const after = read(node).slice(token.to - node.from);
  return (SWAPS.get(read(token)) ?? []).map((other) => `${before}${other}${after}`);
}

function isComparison(node: SyntaxNode | undefined): boolean {
  return !!node?.getChild('CompareOp');
}

const remove: Operator = () => [REMOVED];

/** By the name of a node in Lezer's grammar. */
const OPERATORS: { readonly [name: string]: Operator } = {
  ExpressionStatement: remove,
  ReturnStatement: remove,
  BreakStatement: remove,
  ContinueStatement: remove,
  BinaryExpression(node, context) {
    const [left, operator, right] = listChildren(node);
    if (!operator?.name.endsWith('Op')) return [];
    const simpler =
      operator.name === 'CompareOp' ? ['true', 'false'] : [left, right].map(context.read);
    return [...swap(node, operator, context), ...simpler];
  },
  UnaryExpression(node, context) {
    const { firstChild: operator, lastChild: operand } = node;
    const isNegation = /^[!-]$/.test(context.read(operator));
    return isNegation ? [context.read(operand)] : swap(node, operator, context);
  },
  PostfixExpression: (node, context) => swap(node, node.lastChild, context),
  AssignmentExpression: (node, context) => swap(node, listChildren(node)[1], context),
  ConditionalExpression(node, { read }) {
    const children = listChildren(node);
    return [children[2], children[4]].map(read);
  },
  ParenthesizedExpression: (node) =>
    node.parent?.name === 'IfStatement' && !isComparison(listChildren(node)[1])
      ? ['(true)', '(false)']
      : [],
  WhileStatement: (node, { read }) => [read(node).replace('while', 'if')],
  CallExpression(node, context) {
    const { read } = context;
    const callee = node.firstChild?.name === 'MemberExpression' ? node.firstChild : null;
    const method = read(callee?.lastChild);
    const args = listChildren(node.getChild('ArgList') ?? node).filter(({ name }) =>
      /\w/.test(name),
    );
    const isChoice = /^m(?:ax|in)$/.test(method) && args.length === 2 && args[0]?.name !== 'Spread';
    return [
      ...swap(node, callee?.lastChild, context),
      ...(isChoice ? args.map(read) : []),
      ...(/^(?:filter|slice|sort|toSorted|reverse)$/.test(method)
        ? [read(callee?.firstChild)]
        : []),
    ];
  },
  Number(node, { read }) {
    const value = Number(read(node));
    return Number.isSafeInteger(value)
      ? [value + 1, value - 1].map((one) => (one < 0 ? `(${one})` : `${one}`))
      : [];
  },
  BooleanLiteral: (node, { read }) => [read(node) === 'true' ? 'false' : 'true'],
  String(node, { read, strings }) {
    return [strings[(strings.indexOf(read(node)) + 1) % strings.length] ?? "''"];
  },
};
