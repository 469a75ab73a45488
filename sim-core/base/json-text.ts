/**
 * JSON from elsewhere. What `JSON.parse` says of a text that is wrong differs from engine to engine
 * and seldom names a place. It loses digits, takes 1e999 for infinity and the last of two fields of
 * one name, and accepts nesting too deep for a recursive function. So the parser of VS Code's
 * settings goes through the text first, and all of these are refused, with line and column.
 *
 * What people leave in a file that they wrote by hand is read past: comments, a comma after the
 * last item, a comma too many between two objects. Between plain values one is refused, for a value
 * may be missing there.
 */
import { printParseErrorCode, visit, type JSONVisitor } from 'jsonc-parser';
import type { Json } from './json.ts';
import { quoted } from './quoted.ts';
import { ok, wrong, type Result } from './result.ts';

/** Lists and objects within each other. */
export const DEEPEST = 64;

export interface JsonText {
  readonly value: Json;
  /** The line, from 1, on which an event of a log begins. */
  lineOf(item: number): number;
}

/** The fields of an event log whose numbers need special treatment. */
export interface LogSyntax {
  /** Timestamps. A number that is not a safe integer is read as text, with all its digits. */
  readonly times: readonly string[];
  /**
   * Fields in which a number differs from its text. An integer that would lose digits is an error
   * there. In all other fields it is read as text.
   */
  readonly values: readonly string[];
}

export function readJson(written: string): Result<JsonText> {
  return parse(new Visitor(withoutBom(written), null, false));
}

/**
 * Reads an event log: an object with a list of `events`, a list, or a sequence of objects such as
 * JSON Lines. A sequence is returned as a list.
 */
export function readJsonLog(written: string, syntax: LogSyntax): Result<JsonText> {
  const text = withoutBom(written);
  const visitor = new Visitor(text, syntax, false);
  const single = parse(visitor);
  return visitor.hasSecondObject ? parse(new Visitor(`[\n${text}\n]`, syntax, true)) : single;
}

function withoutBom(text: string): string {
  return text.replace(/^\ufeff/, '');
}

function parse(visitor: Visitor): Result<JsonText> {
  const { text, edits, lines } = visitor;
  try {
    visit(text, visitor, { allowTrailingComma: true });
  } catch (problem) {
    if (problem instanceof Refusal) return wrong(problem.message);
    throw problem;
  }
  const value = JSON.parse(applyEdits(text, edits)) as Json;
  return ok({ value, lineOf: (item) => lines[item] ?? 1 });
}

function applyEdits(text: string, edits: readonly Edit[]): string {
  let [plain, end] = ['', 0];
  for (const { offset, length, content = ' ' } of edits.toSorted((a, b) => a.offset - b.offset)) {
    plain += text.slice(end, offset) + content;
    end = offset + length;
  }
  return plain + text.slice(end);
}

/** A replacement that makes the text acceptable to `JSON.parse`. */
interface Edit {
  readonly offset: number;
  readonly length: number;
  /** A space by default. */
  readonly content?: string;
}

/** Where a token is. The line and the column are counted from 0. */
type Place = [offset: number, length: number, line: number, column: number];

/**
 * Sees the parts of a text in their order, and throws at the first that is wrong: the parser would
 * mend it and go on, as deep as the text goes.
 */
class Visitor implements JSONVisitor {
  /** The line on which each event of a log begins. */
  readonly lines: number[] = [];
  readonly edits: Edit[] = [];
  /** Whether another object follows the outermost one, as in JSON Lines. */
  hasSecondObject = false;
  /** What is open here: objects, by the names of their fields so far, and lists. */
  private readonly open: (Set<string> | null)[] = [];
  /** The field of the outermost object that is being read. */
  private field = '';
  /** The field of the event that is being read, or else the same as `field`. */
  private innerField = '';
  /** The last comma, while nothing has followed it. */
  private comma: number | null = null;
  /** Whether the last value was a list or an object. */
  private isAfterGroup = false;
  private isObjectRoot = false;

  /** @param isSequence whether the text is a sequence of objects, wrapped in `[` and `]` lines */
  constructor(
    readonly text: string,
    private readonly syntax: LogSyntax | null,
    private readonly isSequence: boolean,
  ) {}

  readonly onObjectBegin = (...place: Place): void => this.enter(new Set(), place);
  readonly onArrayBegin = (...place: Place): void => this.enter(null, place);
  readonly onObjectEnd = (): void => this.leave();
  readonly onArrayEnd = (): void => this.leave();
  readonly onComment = (offset: number, length: number): void => {
    this.edits.push({ offset, length });
  };
  readonly onSeparator = (sign: string, offset: number): void => {
    if (sign === ',') this.comma = offset;
  };

  readonly onObjectProperty = (name: string, ...place: Place): void => {
    this.comma = null;
    const names = this.open.at(-1);
    if (names?.has(name)) this.refuse(`the field ${quoted(name)} is there twice`, place);
    names?.add(name);
    const { length: depth } = this.open;
    if (depth === 1) this.field = name;
    if (depth === 1 || depth === this.eventDepth() + 1) this.innerField = name;
  };

  readonly onLiteralValue = (value: Json, ...place: Place): void => {
    this.begin(place);
    this.isAfterGroup = false;
    if (typeof value !== 'number') return;
    const [offset, length] = place;
    const written = this.text.slice(offset, offset + length);
    if (this.isReadAsText(value, written)) {
      this.edits.push({ offset, length, content: `"${written}"` });
    } else if (!isKept(value, written)) {
      this.refuse(`${quoted(written)} is more than a number can hold: put it in quotes`, place);
    }
  };

  readonly onError = (code: number, ...place: Place): void => {
    if (this.isCommaTooMany(place)) return;
    const [offset] = place;
    const name = printParseErrorCode(code);
    if (name === 'EndOfFileExpected') {
      const next = this.text.slice(offset, offset + 100);
      this.hasSecondObject = this.isObjectRoot && /^(?:,\s*)?\{/.test(next);
    }
    if (this.isSequence) {
      if (name === 'CommaExpected' && this.open.length === 1) {
        this.edits.push({ offset, length: 0, content: ',' });
        return;
      }
      if (this.isTruncated(place)) throw new Refusal(describeTruncation(this.lines.at(-1) ?? 1));
    }
    this.refuse(PROBLEMS[name] ?? this.strangerAt(place), place);
  };

  private isReadAsText(value: number, written: string): boolean {
    if (this.syntax === null) return false;
    if (Number.isSafeInteger(value) && !/[.e]/i.test(written)) return false;
    if (this.syntax.times.includes(this.innerField)) return true;
    return !isKept(value, written) && !this.syntax.values.includes(this.innerField);
  }

  /** Whether the error is that a sequence ends inside its last object. */
  private isTruncated([offset, length]: Place): boolean {
    const end = this.text.slice(0, -1).trimEnd().length;
    if (offset >= end) return true;
    return this.open.length > 1 && offset + length >= end && this.text[offset] !== '}';
  }

  /** A second comma, where no plain value can be missing before it. */
  private isCommaTooMany([offset]: Place): boolean {
    const isBetween = this.isAfterGroup || this.open.at(-1) instanceof Set;
    if (this.text[offset] !== ',' || this.comma === null || !isBetween) return false;
    // It is told of twice in an object.
    if (this.comma !== offset) this.edits.push({ offset: this.comma, length: 1 });
    this.comma = offset;
    return true;
  }

  /** What stands where JSON has nothing of its kind: another language's way to say it, mostly. */
  private strangerAt([offset]: Place): string {
    const [word = ''] = /^(?:[\w-]+|[^])/.exec(this.text.slice(offset, offset + 40)) ?? [];
    const instead = Object.hasOwn(INSTEAD, word) ? INSTEAD[word] : undefined;
    return instead ?? (/^\w/.test(word) ? `${quoted(word)} should be in double quotes` : NO_JSON);
  }

  private enter(names: Set<string> | null, place: Place): void {
    this.begin(place);
    if (this.open.length === DEEPEST) {
      this.refuse(`lists and objects should be within at most ${DEEPEST} others`, place);
    }
    if (this.open.length === 0) this.isObjectRoot = names !== null;
    this.open.push(names);
  }

  private leave(): void {
    if (this.comma !== null) this.edits.push({ offset: this.comma, length: 1 });
    this.comma = null;
    this.isAfterGroup = true;
    this.open.pop();
  }

  /** A value begins: an event of a log, or another. */
  private begin([, , line]: Place): void {
    this.comma = null;
    if (this.open.length === this.eventDepth()) this.lines.push(this.lineNumber(line));
  }

  /** The number of lists and objects around an event; -1 outside the list of events. */
  private eventDepth(): number {
    if (this.open[0] === null) return 1;
    return this.field === 'events' && this.open[1] === null ? 2 : -1;
  }

  private lineNumber(line: number): number {
    return this.isSequence ? line : line + 1;
  }

  private refuse(what: string, [offset, , line, column]: Place): never {
    const end = offset < this.text.length ? '' : ', and here the text ends';
    throw new Refusal(`Line ${this.lineNumber(line)}, column ${column + 1}: ${what}${end}.`);
  }
}

function describeTruncation(line: number): string {
  return (
    `Line ${line} is incomplete: the file ends in the middle of an event. ` +
    'If the file was truncated, delete that event to read the others.'
  );
}

/** Never leaves this file. */
class Refusal extends Error {}

const NO_JSON = 'this is not JSON, where names and texts stand in double quotes';
const NO_NUMBER = 'JSON has no number for this: leave it out, or write null';

/** What other languages write, and what JSON has in its place. */
const INSTEAD: Readonly<Record<string, string>> = {
  '#': 'a comment should begin with “//”, not with “#”',
  "'": 'names and texts should be in double quotes, not in single ones',
  '\0': 'there is a NUL character here: the file may be damaged',
  '\u00a0': 'there is a no-break space here, where a plain one should be',
  NaN: NO_NUMBER,
  Infinity: NO_NUMBER,
  '-Infinity': NO_NUMBER,
  None: 'None is called null here',
  undefined: 'undefined is called null here',
  True: 'True is written with a small letter here',
  False: 'False is written with a small letter here',
};

const NO_ESCAPE = 'this text has a “\\” before something that none belongs before';

/** By the parser's names. What is not among these is `NO_JSON`. */
const PROBLEMS: Readonly<Record<string, string>> = {
  PropertyNameExpected: 'the name of a field was expected, in quotes',
  ValueExpected: 'a value was expected',
  ColonExpected: '“:” was expected after the name of a field',
  CommaExpected: '“,” was expected, or the end of this list or object',
  CloseBraceExpected: '“,” or “}” was expected',
  CloseBracketExpected: '“,” or “]” was expected',
  EndOfFileExpected: 'nothing was expected after the end: a file has one list, or one object',
  UnexpectedEndOfComment: 'a comment should end with “*/”',
  UnexpectedEndOfString: 'a text should end with a quote, on the line it begins on',
  UnexpectedEndOfNumber: 'a number should end with a digit',
  InvalidUnicode: NO_ESCAPE,
  InvalidEscapeCharacter: NO_ESCAPE,
  InvalidCharacter: 'a text should have no control character in it',
};

/** Large whole numbers may lose digits, and what is larger still becomes infinite. */
function isKept(number: number, written: string): boolean {
  const isWhole = /^-?\d+$/.test(written);
  const hasDigits = !isWhole || Number.isSafeInteger(number) || String(number) === written;
  return Number.isFinite(number) && hasDigits;
}
