/** The separators of CSV files, for histories and for the tables that `grade` takes. */

export const SEPARATORS: readonly string[] = ['\t', ';', ',', '|'];

/** Excel's first line `sep=;` states the separator. `body` starts at that line's end. */
export function readDirective(text: string): { stated: string | undefined; body: string } {
  const [directive = '', stated] = /^"?sep=(.)"?[^\r\n]*/i.exec(text) ?? [];
  return { stated, body: text.slice(directive.length) };
}
