/**
 * A protocol's source is one text: the protocol's own file and, if that imports other code, a last
 * line that carries this code as JSON in a comment (docs/reference/run-format.md).
 */
import { utf8Length } from '../base/text/utf8-length.ts';

/** Maximum size of a protocol's own file, in bytes of UTF-8. */
const MAX_SOURCE_BYTES = 100_000;

/** Maximum size of the file together with the code that it carries. */
export const MAX_BUNDLE_BYTES = 2_000_000;

/** For each specifier in a file, the name of a file, a key of the packages' exports, or `MAIN`. */
export type Imports = Readonly<Record<string, string>>;

/** The protocol's own file, when another file imports it. */
export const MAIN = '';

export interface CarriedFile {
  /** The path from the protocol's folder, with forward slashes. */
  readonly name: string;
  readonly text: string;
  readonly imports: Imports;
}

export interface CarriedPackages {
  /** A CommonJS script. Its default export has the exports of each imported package. */
  readonly script: string;
  /** The origins of the script's lines, in order: a file, and the steps between its lines. */
  readonly origins: readonly (readonly [file: string, steps: readonly number[]])[];
}

export interface Carried {
  /** Those of the protocol's own file. */
  readonly imports: Imports;
  readonly files: readonly CarriedFile[];
  readonly packages: CarriedPackages | null;
}

/** With `code=101.`, this comment selects two wrong rules of 0.2.0. */
export const FIRST_RULES =
  '\n// As in Lightcone 0.2.0, structuredClone turns errors and typed arrays into plain objects,' +
  '\n// and BigInt.asUintN can be negative. Delete this comment to correct both.\n';

export const IMPORTS_MARK = '\n//# lightconeImports=';

/** Returns the protocol's own file, and the rest. Any other text can take the place of `main`. */
export function splitSource(source: string): { readonly main: string; readonly rest: string } {
  const start = source.indexOf(IMPORTS_MARK);
  const end = start < 0 ? source.length : start;
  return { main: source.slice(0, end), rest: source.slice(end) };
}

export function joinSource(main: string, carried: Carried): string {
  // These two characters would end the comment.
  const json = JSON.stringify(carried).replace(/[\u2028\u2029]/g, (one) => {
    return `\\u${one.charCodeAt(0).toString(16)}`;
  });
  return `${main}${IMPORTS_MARK}${json}\n`;
}

/** Returns why the source is too large, or null. */
export function findSizeError(source: string): string | null {
  if (utf8Length(splitSource(source).main.replace(FIRST_RULES, '')) > MAX_SOURCE_BYTES)
    return 'A protocol’s file can have at most 100 kB.';
  const bytes = utf8Length(source);
  if (bytes <= MAX_BUNDLE_BYTES) return null;
  return `With its imports, this protocol has ${Math.ceil(bytes / 1000)} kB. The limit is 2 MB.`;
}
