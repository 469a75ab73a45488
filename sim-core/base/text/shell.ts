/** Arguments of a command that a user can paste into a shell. */
import { printable } from './quoted.ts';

/** Every shell knows double quotes, but a POSIX shell still expands some characters in them. */
export function quoteArgument(arg: string, isPosix = true): string {
  if (/^[\w./:=-]+$/.test(arg)) return arg;
  const needsSingleQuotes = isPosix && /["$`\\!]/.test(arg);
  return printable(needsSingleQuotes ? `'${arg.replaceAll("'", `'\\''`)}'` : `"${arg}"`);
}
