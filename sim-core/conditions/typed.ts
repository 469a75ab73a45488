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
import type { Json } from '../base/json.ts';
import { ok, wrong, type Result } from '../base/result.ts';
import type { EventWritten } from './condition.ts';

/** Parses a text into an event. The register table may still reject the event. */
export function eventIn(text: string): Result<EventWritten> {
  const signs = signsIn(text);
  if (!signs.ok) return signs;
  const parser = new Parser(signs.value);
  const event = parser.parse();
  return parser.trouble === '' ? ok(event) : wrong(parser.trouble);
}

/** Returns the shortest text that `parseEvent` parses back into the same event. */
export function typedFrom(event: EventWritten): string {
  return written(event, true);
}

// Tokenizer.

interface Sign {
  readonly is: 'text' | 'quoted' | 'operator' | '(' | ')' | '[' | ']' | ',';
  readonly text: string;
}

const QUOTED = /^\s*(?:"([^"]*)"|'([^']*)')\s*/;
const BRACKET = /^\s*([()[\],])\s*/;
/** Matches in any case. The original accepts only capitals and reports an error for the rest. */
const OPERATOR = /^(?:\s+(and|or)(?=[\s()]|$)|\s*(&&|\|\|))\s*/i;
const LEADING = /^\s*(and|or|&&|\|\|)(?=\s|$)\s*/i;

function signsIn(text: string): Result<readonly Sign[]> {
  const signs: Sign[] = [];
  let rest = text;
  while (rest !== '') {
    const [sign, length] = nextSign(rest, signs.at(-1));
    if (sign === null) return wrong(`A quotation mark is not closed: ${rest.trim()}`);
    signs.push(sign);
    rest = rest.slice(length);
  }
  return ok(signs);
}

function nextSign(rest: string, before: Sign | undefined): readonly [Sign | null, number] {
  const quoted = QUOTED.exec(rest);
  if (quoted) return [{ is: 'quoted', text: quoted[1] ?? quoted[2] ?? '' }, quoted[0].length];
  if (/^\s*["']/.test(rest)) return [null, 0];
  const bracket = BRACKET.exec(rest);
  if (bracket) {
    const [all, text = ''] = bracket;
    return [{ is: text as Sign['is'], text }, all.length];
  }
  const isAfterOne = before !== undefined && !'(,['.includes(before.is);
  const operator = (isAfterOne && before.is !== 'text' ? LEADING : OPERATOR).exec(rest);
  if (operator) {
    return [{ is: 'operator', text: operator[1] ?? operator[2] ?? '' }, operator[0].length];
  }
  const end = lengthOfText(rest);
  return [{ is: 'text', text: rest.slice(0, end) }, end];
}

/** Returns the length up to the next separator, excluding any spaces before it. */
function lengthOfText(rest: string): number {
  for (let end = 1; end < rest.length; end++) {
    const left = rest.slice(end);
    if (BRACKET.test(left) || OPERATOR.test(left)) return end;
  }
  return rest.length;
}

// Parser.

class Parser {
  /** The first error. */
  trouble = '';
  private position = 0;
  private readonly tokens: readonly Sign[];

  constructor(signs: readonly Sign[]) {
    this.tokens = signs;
  }

  parse(): Json {
    if (this.tokens.length === 0) return '';
    const event = this.parseOr();
    const left = this.tokens[this.position];
    if (left) this.fail(`Unexpected text: ${left.text}`);
    return event;
  }

  /** AND binds more tightly than OR. */
  private parseOr(): Json {
    return this.parseInfix(OR, () => this.parseInfix(AND, () => this.parseOperand()));
  }

  private parseInfix(operators: RegExp, next: () => Json): Json {
    const parts = [next()];
    let name = '';
    for (let sign = this.operator(operators); sign; sign = this.operator(operators)) {
      name ||= sign;
      parts.push(next());
    }
    const [only = ''] = parts;
    return parts.length === 1 ? only : [...parts, name];
  }

  private operator(among: RegExp): string | null {
    const sign = this.tokens[this.position];
    if (sign?.is !== 'operator' || !among.test(sign.text)) return null;
    this.position++;
    return sign.text;
  }

  private parseOperand(): Json {
    const sign = this.tokens[this.position++];
    switch (sign?.is) {
      case 'quoted':
        return sign.text;
      case 'text':
        return valueOf(sign.text);
      case '(':
        return this.parseBrackets(')');
      case '[':
        return { list: asList(this.parseBrackets(']')) };
      default:
        return this.fail(
          sign ? `Something is missing before ${sign.text}` : 'Something is missing at the end',
        );
    }
  }

  /** Without a comma, parentheses only group their contents. */
  private parseBrackets(end: ')' | ']'): Json {
    const parts: Json[] = [];
    let commas = end === ']' ? 1 : 0;
    while (this.tokens[this.position]?.is !== end) {
      parts.push(this.parseMember());
      if (this.trouble !== '') return '';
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
    const [sign, next] = this.tokens.slice(this.position, this.position + 2);
    const isLast = next === undefined || [',', ')', ']'].includes(next.is);
    if (sign?.is !== 'operator' || !isLast) return this.parseOr();
    this.position++;
    return sign.text;
  }

  private fail(trouble: string): Json {
    this.trouble ||= `${trouble}.`;
    return '';
  }
}

const AND = /^(?:and|&&)$/i;
const OR = /^(?:or|\|\|)$/i;

function asList(value: Json): Json {
  return Array.isArray(value) ? (value as readonly Json[]) : [value];
}

/** Converts unquoted text that Python does not read as a string: integers and None. */
function valueOf(text: string): Json {
  const plain = text.trim();
  if (/^\d{1,15}$/.test(plain)) return Number(plain);
  return plain === 'None' ? null : text;
}

// Printer.

const PLAIN = /^[^\s"'()[\],&|]+$/;

function written(event: Json, isOuter: boolean): string {
  if (typeof event === 'string') return PLAIN.test(event) && !isWord(event) ? event : quoted(event);
  if (!Array.isArray(event)) return event === null ? 'None' : String(event as number);
  const parts = (event as readonly Json[]).slice(0, -1);
  const last = event.at(-1) as Json | undefined;
  if (typeof last !== 'string' || !(AND.test(last) || OR.test(last)) || parts.length < 2) {
    return tuple(event as readonly Json[]);
  }
  const joined = parts.map((part) => written(part, false)).join(` ${last} `);
  return isOuter ? joined : `(${joined})`;
}

function tuple(parts: readonly Json[]): string {
  const all = parts.map((part) => (typeof part === 'string' ? quoted(part) : written(part, false)));
  return `(${all.join(', ')}${all.length === 1 ? ',' : ''})`;
}

/** True if the text would not parse as a string without quotation marks. */
function isWord(text: string): boolean {
  return AND.test(text) || OR.test(text) || typeof valueOf(text) !== 'string';
}

function quoted(text: string): string {
  return text.includes('"') ? `'${text}'` : `"${text}"`;
}
