/** Syntax errors in a protocol's files: their line, and the advice for syntax that is refused. */
import { parser } from '@lezer/javascript';

/** Valid TypeScript that Node and browsers cannot all run. */
const UNSUPPORTED: readonly (readonly [RegExp, string])[] = [
  [/(?:^|[\s({;])@[\p{L}_$(]/u, 'A protocol cannot use decorators. Call the function instead.'],
  [/\baccessor\s+[\p{L}_$#]/u, 'A protocol cannot use “accessor”. Use a plain field.'],
  [/\busing\s+[\w$]+\s*[:=]/, 'A protocol cannot use “using”. Use try and finally.'],
];

/** Sucrase blames an error on the start of the enclosing arrow function, so Lezer locates it. */
export function describeSyntaxError(
  source: string,
  error: unknown,
): [message: string, line: number] {
  // Both parsers throw a SyntaxError with a location.
  const { message, loc } = error as Error & { readonly loc?: { readonly line: number } };
  const text = source.split('\n')[(loc?.line ?? 0) - 1]?.replace(/\/\/.*|(['"`]).*?\1/g, '') ?? '';
  const [, unsupported] = UNSUPPORTED.find(([pattern]) => pattern.test(text)) ?? [];
  if (unsupported) return [unsupported, loc?.line ?? 0];
  const cursor = parser.configure({ dialect: 'ts' }).parse(source).cursor();
  while (!cursor.type.isError && cursor.next());
  const before = cursor.type.isError ? source.slice(0, cursor.from).trimEnd() : '';
  const line = before.split('\n').length;
  if (loc && line <= loc.line)
    return [`Syntax error. ${message.replace(/ \(\d+:\d+\)$/, '')}.`, loc.line];
  return [`Syntax error after “${before.split('\n').at(-1)?.trim().slice(-40)}”.`, line];
}
