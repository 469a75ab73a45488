/** The tokens of a protocol's source. */
import { unpackCode } from '../../spec/protocol-code.ts';
import { IMPORTS_MARK, splitSource, type Carried } from '../../spec/protocol-source.ts';
import { tokenize, type Tokens } from '../program/tokens.ts';

/** Includes the imported code, and omits comments. Returns null if the source is not known. */
export function readTokens(code: string | null): Tokens | null {
  const source = code === null ? null : unpackCode(code);
  if (!source?.ok) return null;
  const { main, rest } = splitSource(source.value);
  // The protocol has loaded, so its imports are valid.
  const carried = rest === '' ? null : (JSON.parse(rest.slice(IMPORTS_MARK.length)) as Carried);
  const files = (carried?.files ?? []).map(({ text }) => text);
  return [main, ...files, carried?.packages?.script ?? ''].flatMap(tokenize);
}
