/**
 * Parser and printer for typed conditions. A condition is a single unit, units joined by infix
 * operators, or a Python tuple. The text is parsed and never executed.
 *
 *     worker:update:60%
 *     (worker:update:2 AND master:stop:1) OR *:alarm:1
 *     ("worker:update:2", "master:stop:1", "AND")
 *
 * Spaces next to an operator, comma or parenthesis are separators. All other spaces belong to the
 * text, as they would in the original.
 */
import type { Json } from '../../../sim-core/base/json.ts';
import { ok, err, type Result } from '../../../sim-core/base/result.ts';
import type { EventExpression } from './condition.ts';

/** Parses a text into an event. The register table may still reject the event. */
export function parseEvent(text: string): Result<EventExpression> {
  const tokens = tokenize(text);
  if (!tokens.ok) return tokens;
  const parser = new Parser(tokens.value);
  const event = parser.parse();
  return parser.error === '' ? ok(event) : err(parser.error);
}

/** Returns the shortest text that `parseEvent` parses back into the same event. */
export function formatEvent(event: EventExpression): string {
  return format(event, true);
}

// Tokenizer.

interface Token {
  readonly is: 'text' | 'quoted' | 'operator' | '(' | ')' | '[' | ']' | ',';
  readonly text: string;
}

const QUOTED = /^\s*(?:"([^"]*)"|'([^']*)')\s*/;
const BRACKET = /^\s*([()[\],])\s*/;
/**
 * Matches an operator in upper or lower case. MARO accepts only upper case, so the table rejects
 * the other spellings later.
 */
const OPERATOR = /^(?:\s+(and|or)(?=[\s()]|$)|\s*(&&|\|\|))\s*/i;
const LEADING = /^\s*(and|or|&&|\|\|)(?=\s|$)\s*/i;

function tokenize(text: string): Result<readonly Token[]> {
  const tokens: Token[] = [];
  let rest = text;
  while (rest !== '') {
    const [token, length] = nextToken(rest, tokens.at(-1));
    if (token === null) return err(`A quotation mark is not closed: ${rest.trim()}`);
    tokens.push(token);
    rest = rest.slice(length);
  }
  return ok(tokens);
}

function nextToken(rest: string, before: Token | undefined): readonly [Token | null, number] {
  const quoted = QUOTED.exec(rest);
  if (quoted) return [{ is: 'quoted', text: quoted[1] ?? quoted[2] ?? '' }, quoted[0].length];
  if (/^\s*["']/.test(rest)) return [null, 0];
  const bracket = BRACKET.exec(rest);
  if (bracket) {
    const [all, text = ''] = bracket;
    return [{ is: text as Token['is'], text }, all.length];
  }
  const isAfterOperand = before !== undefined && !'(,['.includes(before.is);
  const operator = (isAfterOperand && before.is !== 'text' ? LEADING : OPERATOR).exec(rest);
  if (operator) {
    return [{ is: 'operator', text: operator[1] ?? operator[2] ?? '' }, operator[0].length];
  }
  const end = lengthOfText(rest);
  return [{ is: 'text', text: rest.slice(0, end) }, end];
}

/**
 * Returns the length of the text before the next separator, excluding any spaces in front of that
 * separator.
 */
function lengthOfText(rest: string): number {
  for (let end = 1; end < rest.length; end++) {
    const remaining = rest.slice(end);
    if (BRACKET.test(remaining) || OPERATOR.test(remaining)) return end;
  }
  return rest.length;
}

// Parser.

class Parser {
  /** The first error. */
  error = '';
  private position = 0;
  private readonly tokens: readonly Token[];

  constructor(tokens: readonly Token[]) {
    this.tokens = tokens;
  }

  parse(): Json {
    if (this.tokens.length === 0) return '';
    const event = this.parseOr();
    const remaining = this.tokens[this.position];
    if (remaining) this.fail(`Unexpected text: ${remaining.text}`);
    return event;
  }

  /** AND binds more tightly than OR. */
  private parseOr(): Json {
    return this.parseInfix(OR, () => this.parseInfix(AND, () => this.parseOperand()));
  }

  private parseInfix(operators: RegExp, next: () => Json): Json {
    const parts = [next()];
    let name = '';
    for (let token = this.operator(operators); token; token = this.operator(operators)) {
      name ||= token;
      parts.push(next());
    }
    const [only = ''] = parts;
    return parts.length === 1 ? only : [...parts, name];
  }

  private operator(among: RegExp): string | null {
    const token = this.tokens[this.position];
    if (token?.is !== 'operator' || !among.test(token.text)) return null;
    this.position++;
    return token.text;
  }

  private parseOperand(): Json {
    const token = this.tokens[this.position++];
    switch (token?.is) {
      case 'quoted':
        return token.text;
      case 'text':
        return parseLiteral(token.text);
      case '(':
        return this.parseBrackets(')');
      case '[':
        return { list: asList(this.parseBrackets(']')) };
      default:
        return this.fail(
          token ? `Something is missing before ${token.text}` : 'Something is missing at the end',
        );
    }
  }

  /** Without a comma, parentheses only group their contents. */
  private parseBrackets(end: ')' | ']'): Json {
    const parts: Json[] = [];
    let commas = end === ']' ? 1 : 0;
    while (this.tokens[this.position]?.is !== end) {
      parts.push(this.parseMember());
      if (this.error !== '') return '';
      if (this.tokens[this.position]?.is !== ',') break;
      this.position++;
      commas++;
    }
    if (this.tokens[this.position++]?.is !== end) return this.fail(`A ${end} is missing`);
    const [only] = parts;
    return commas === 0 && only !== undefined ? only : parts;
  }

  /** The last element of a tuple is its operator, with or without quotation marks. */
  private parseMember(): Json {
    const [token, next] = this.tokens.slice(this.position, this.position + 2);
    const isLast = next === undefined || [',', ')', ']'].includes(next.is);
    if (token?.is !== 'operator' || !isLast) return this.parseOr();
    this.position++;
    return token.text;
  }

  private fail(error: string): Json {
    this.error ||= `${error}.`;
    return '';
  }
}

const AND = /^(?:and|&&)$/i;
const OR = /^(?:or|\|\|)$/i;

function asList(value: Json): Json {
  return Array.isArray(value) ? (value as readonly Json[]) : [value];
}

/** Converts unquoted text that Python does not read as a string: integers and None. */
function parseLiteral(text: string): Json {
  const trimmed = text.trim();
  if (/^\d{1,15}$/.test(trimmed)) return Number(trimmed);
  return trimmed === 'None' ? null : text;
}

// Printer.

const UNQUOTED_TEXT = /^[^\s"'()[\],&|]+$/;

function format(event: Json, isOuter: boolean): string {
  if (typeof event === 'string')
    return UNQUOTED_TEXT.test(event) && !needsQuotes(event) ? event : quoted(event);
  if (!Array.isArray(event)) return event === null ? 'None' : String(event as number);
  const parts = (event as readonly Json[]).slice(0, -1);
  const last = event.at(-1) as Json | undefined;
  if (typeof last !== 'string' || !(AND.test(last) || OR.test(last)) || parts.length < 2) {
    return formatTuple(event as readonly Json[]);
  }
  const joined = parts.map((part) => format(part, false)).join(` ${last} `);
  return isOuter ? joined : `(${joined})`;
}

function formatTuple(parts: readonly Json[]): string {
  const all = parts.map((part) => (typeof part === 'string' ? quoted(part) : format(part, false)));
  return `(${all.join(', ')}${all.length === 1 ? ',' : ''})`;
}

/** True if the text would not parse as a string without quotation marks. */
function needsQuotes(text: string): boolean {
  return AND.test(text) || OR.test(text) || typeof parseLiteral(text) !== 'string';
}

function quoted(text: string): string {
  return text.includes('"') ? `'${text}'` : `"${text}"`;
}
