/**
 * Source analysis with Oxc, the parser that Vite exports. It separates code from comments and
 * strings, so that a rule which looks for `async` in code ignores a comment that mentions it.
 *
 * Loading a syntax tree costs more than parsing does, so most rules use only the comments and the
 * module record, which the parser reports separately.
 */
import { parseSync, Visitor, type ParseResult, type VisitorObject } from 'vite';

interface Span {
  readonly start: number;
  readonly end: number;
}

interface ParsedFile extends Pick<ParseResult, 'comments' | 'module'> {
  readonly source: string;
  code?: string;
}

const cache = new Map<string, ParsedFile>();

/** Parses a file once for all rules. Throws on a syntax error, which would hide findings. */
export function parseFile(path: string, source: string): ParsedFile {
  const cached = cache.get(path);
  if (cached?.source === source) return cached;
  const { comments, module, errors } = parseSync(path, source);
  if (errors[0]) throw new SyntaxError(`${path}: ${errors[0].message}`);
  const parsed = { source, comments, module };
  cache.set(path, parsed);
  return parsed;
}

export function visit(path: string, source: string, visitor: VisitorObject): void {
  new Visitor(visitor).visit(parseSync(path, source).program);
}

export function isInComment(path: string, source: string, index: number): boolean {
  return parseFile(path, source).comments.some(({ start, end }) => start <= index && index < end);
}

/** Replaces comments, strings and regular expressions with spaces. Offsets are preserved. */
export function extractCode(path: string, source: string): string {
  const parsed = parseFile(path, source);
  if (parsed.code !== undefined) return parsed.code;
  const characters = source.split('');
  const erase = ({ start, end }: Span): void => {
    for (let i = start; i < end; i++) if (characters[i] !== '\n') characters[i] = ' ';
  };
  parsed.comments.forEach(erase);
  visit(path, source, {
    Literal: (node) => (typeof node.value === 'string' || 'regex' in node) && erase(node),
    TemplateElement: erase,
    JSXText: erase,
  });
  return (parsed.code = characters.join(''));
}

export function lineAt(source: string, index: number): number {
  return source.slice(0, index).split('\n').length;
}
