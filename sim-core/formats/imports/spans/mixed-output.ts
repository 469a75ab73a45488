/**
 * Spans among other output, as in a program's standard output. A document is one line, or runs from
 * an opening bracket in the first column to the next closing bracket there. All other lines are
 * emptied, so the line numbers stay.
 */

export interface Documents {
  /** The documents, as JSON. */
  readonly text: string;
  /** The lines of other output, and the first lines of the documents that cannot be parsed. */
  readonly skipped: readonly number[];
  readonly damaged: readonly number[];
}

/** Returns null if the text is better explained as one document with an error. */
export function extractDocuments(text: string): Documents | null {
  const lines = text.split('\n').map((line) => line.replace(COMPOSE_PREFIX, '').trimEnd());
  const kept: string[] = [];
  const skipped: number[] = [];
  const damaged: number[] = [];
  let documents = 0;
  for (let first = 0; first < lines.length; first = kept.length) {
    const block = lines.slice(first, findEnd(lines, first));
    const written = block.join('\n');
    const isOurs = SPAN_FIELD.test(written);
    const json = isOurs ? toJson(written, block.length > 1) : null;
    if (json !== null) documents++;
    else if (isOurs && isListItem(written)) return null;
    else if (isOurs && /^[[{]/.test(written)) damaged.push(first + 1);
    else block.forEach((line, index) => line && skipped.push(first + index + 1));
    // The document's own line breaks stand for its other lines.
    kept.push(`${json ?? '\n'.repeat(block.length - 1)}\n`);
    for (let more = 1; more < block.length; more++) kept.push('');
  }
  return documents >= Math.max(1, damaged.length)
    ? { text: kept.join(''), skipped, damaged }
    : null;
}

/** Docker Compose puts the container's name before each line. */
const COMPOSE_PREFIX = /^[\w.-]+ +\|(?: |$)/;
const SPAN_FIELD =
  /"(?:resource[A-Z]\w+|scopeSpans|spans|span_id|SpanContext|trace(?:Id|ID))"|traceId:/;

/** Returns the index after the last line of the document or line that starts here. */
function findEnd(lines: readonly string[], first: number): number {
  if (!OPENING.test(lines[first]!)) return first + 1;
  let last = first + 1;
  while (last < lines.length && !OPENING.test(lines[last]!) && !BATCH.test(lines[last]!)) {
    if (/^[}\]]+$/.test(lines[last++]!)) break;
  }
  return last;
}

const OPENING = /^[[{]+(?:\s*".*[[{])?$/;
/** The start of a document on one line, in OTLP or Zipkin's format. */
const BATCH = /^(?:\{\s*"resource|\[\{\s*")/;

function isListItem(written: string): boolean {
  return /^\s*[[{]/.test(written) && written.endsWith('},') && !written.startsWith('{"resource');
}

function toJson(written: string, isBlock: boolean): string | null {
  // A logger may put a time and a level before a document.
  const json = isBlock ? written : written.slice(Math.max(0, written.search(/\[{0,2}\{\s*"/)));
  if (isJson(json)) return json;
  const converted = isBlock ? written.replace(INSPECTED, convertToken) : '';
  return isJson(converted) ? converted : null;
}

function isJson(text: string): boolean {
  try {
    return typeof JSON.parse(text) === 'object';
  } catch {
    return false;
  }
}

const STRING = ["'", '"', '`']
  .map((quote) => String.raw`${quote}[^${quote}\\\n]*(?:\\.[^${quote}\\\n]*)*${quote}`)
  .join('|');
const STRINGS = new RegExp(STRING, 'g');

/** The tokens of Node's `util.inspect` that differ from JSON. */
const INSPECTED = new RegExp(
  [
    String.raw`(?<text>(?:${STRING})(?: \+\n *(?:${STRING}))*)(?:\.{3} \d+ more characters?)?`,
    String.raw`(?<type>\[Object: null prototype\] |\b[A-Z]\w*(?:\(\d+\))? )(?=[[{])`,
    String.raw`\[(?:Object|Array|Map|Getter|Function|Circular)\b[^\]\n]{0,80}\]`,
    String.raw`\.{3} \d+ more items?|=>|-?[\w$][\w$.+-]*`,
  ].join('|'),
  'g',
);

function convertToken(token: string, text: string | undefined, type: string | undefined): string {
  if (type !== undefined) return '';
  if (text !== undefined) {
    const parts = text.match(STRINGS)!.map((part) => unescape(part.slice(1, -1)));
    return JSON.stringify(parts.join('')) + '\n'.repeat(parts.length - 1);
  }
  if (token === '=>') return ':';
  if (token === 'undefined') return 'null';
  return /^(?:true|false|null|-?\d[\d.e+-]*)$/.test(token) ? token : JSON.stringify(token);
}

const ESCAPES: { readonly [letter: string]: string } = {
  n: '\n',
  t: '\t',
  r: '\r',
  b: '\b',
  f: '\f',
};

function unescape(text: string): string {
  return text.replace(/\\(x[\da-fA-F]{2}|u[\da-fA-F]{4}|.)/g, (_, code: string) =>
    code.length > 1 ? String.fromCharCode(parseInt(code.slice(1), 16)) : (ESCAPES[code] ?? code),
  );
}
