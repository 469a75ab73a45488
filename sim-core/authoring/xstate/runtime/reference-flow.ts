/** Finds the fields and variables that a machine's plain code fills with references to actors. */
import { findClosing, readList, type Tokens } from '../../program/tokens.ts';
import { findEnd, isWord, toPlainTokens } from './plain-code.ts';

/** What the names in some code stand for. */
interface Flow {
  /** The fields that get a reference, in any function. */
  readonly fields: Set<string>;
  readonly variables: Set<string>;
}

/** Stands for the result of `system.get`, and for a field of `system.getAll()`. */
export const FOUND = '$found';

export const SOURCES = ['self', '_parent', FOUND];

/** A value before one of these is an operand or a test, and no result. */
const USES = /^(?:[.(<>=!+]|&&|in|instanceof)$/;

/** Returns the fields that these functions fill with a reference, or with a list of them. */
export function listReferenceFields(codes: readonly string[]): ReadonlySet<string> {
  const fields = new Set(SOURCES);
  const all = new Map<string, Tokens>();
  for (let size = 0; size < fields.size;) {
    size = fields.size;
    for (const code of new Set(codes)) {
      if (!['system', ...fields].some((one) => code.includes(one))) continue;
      const tokens = all.get(code) ?? readTokens(code);
      all.set(code, tokens);
      follow(tokens, fields);
    }
  }
  return fields;
}

/** Omits indexes, so that a value has the name of its last field. */
export function readTokens(code: string): Tokens {
  const simple = code
    .replaceAll(/\bsystem\.get(?:All\(\)\.[\w$]+|\((?:[^()]|\([^()]*\))*\))/g, FOUND)
    .replaceAll(/(?<=[\w$])(?<!\breturn)(?:\?\.)?\[[\w$.']+\]/g, '')
    .replaceAll('?.', '.');
  return toPlainTokens(simple);
}

export function follow(tokens: Tokens, fields: Set<string>): Flow {
  const flow = { fields, variables: new Set<string>() };
  if (!tokens.some((one) => fields.has(one))) return flow;
  for (let size = -1; size < fields.size + flow.variables.size;) {
    size = fields.size + flow.variables.size;
    for (let index = 0; index < tokens.length; index++) followName(tokens, index, flow);
  }
  return flow;
}

function followName(tokens: Tokens, index: number, flow: Flow): void {
  const { fields, variables } = flow;
  const [before = '', name = '', after, next = '', last = ''] = [-1, 0, 1, 2, 3].map(
    (offset) => tokens[index + offset],
  );
  if (!isWord(name)) return;
  const isKey = /^[{,]$/.test(before) && after === ':';
  if (isKey || (after === '=' && next !== '=')) {
    const value = tokens.slice(index + 2, findEnd(tokens, index + 2));
    if (givesReference(value, flow)) (isKey || before === '.' ? fields : variables).add(name);
    const isVariable = /^[,}=]$/.test(last) && /^(?!(?:null|undefined|false)$)[a-z_]/i.test(next);
    if (isKey && fields.has(name) && isVariable) variables.add(next);
  } else if (variables.has(name) && /^(?:\{,|[{,]\})$/.test(before + after)) fields.add(name);
  else if (after === 'of' && givesReference(readList(tokens, index + 2)[0] ?? [], flow))
    variables.add(name);
  else if (after === '(') followCall(tokens, index, flow);
}

/** Follows a reference into a helper, into a collection, or from a list into a callback. */
function followCall(tokens: Tokens, index: number, flow: Flow): void {
  const name = tokens[index] ?? '';
  const args = readList(tokens, index + 2);
  if (tokens[index - 1] === '.') {
    const list = tokens[index - 2] ?? '';
    const [first = []] = args;
    if (/^(?:push|add|set)$/.test(name) && args.some((one) => givesReference(one, flow)))
      flow.fields.add(list);
    if (first.includes('=>') && (flow.fields.has(list) || flow.variables.has(list)))
      flow.variables.add(first[first[0] === '(' ? 1 : 0] ?? '');
    return;
  }
  const start = tokens.findIndex(
    (one, at) => one === name && (tokens[at - 1] === 'function' || tokens[at + 1] === '='),
  );
  if (start < 0 || start === index) return;
  const first = start + (tokens[start + 1] === '=' ? 2 : 1);
  const parameters = readList(tokens, tokens[first] === '(' ? first + 1 : first);
  for (const [at, one] of args.entries())
    if (givesReference(one, flow)) flow.variables.add(parameters[at]?.[0] ?? '');
}

/** True if the expression, or the function's result, may be a reference or a list of them. */
function givesReference(value: Tokens, { fields, variables }: Flow): boolean {
  const isFunction = value[value[0] === '(' ? findClosing(value, 0) + 1 : 1] === '=>';
  const body = isFunction ? value.slice(value.indexOf('=>') + 1) : value;
  const isBlock = isFunction && body[0] === '{';
  const results = isBlock
    ? body.flatMap((one, at) => (one === 'return' ? [body.slice(at + 1, findEnd(body, at))] : []))
    : [body];
  return results.some((tokens) => {
    for (let index = 0; index < tokens.length; index++) {
      const [before = '', token = '', after = ''] = [-1, 0, 1].map((at) => tokens[index + at]);
      if (token === '{' || (token === '(' && isWord(before))) index = findClosing(tokens, index);
      const isTest = after === '?' && tokens[index + 2] !== '?';
      const isUsed = isTest || USES.test(after) || isOperand(tokens, index);
      if (!isUsed && (fields.has(token) || (before !== '.' && variables.has(token)))) return true;
    }
    return false;
  });
}

/** True if an operator precedes the path that ends at `index`. */
function isOperand(tokens: Tokens, index: number): boolean {
  let start = index;
  while (tokens[start - 1] === '.' && isWord(tokens[start - 2])) start -= 2;
  return /^(?:[=!+]|typeof)$/.test(tokens[start - 1] ?? '');
}
