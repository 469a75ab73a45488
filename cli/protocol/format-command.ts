/** Commands that the output suggests. They can be pasted into a shell. */
import { printable } from '../../sim-core/base/quoted.ts';
import { PROTOCOL_ID } from '../../sim-core/spec/protocol-code.ts';
import type { ProtocolOrigin } from './load.ts';

const LAUNCHER = import.meta.url.includes('/node_modules/') ? 'npx lightcone' : 'node lightcone';

export function formatCommand(...args: readonly string[]): string {
  return [LAUNCHER, ...args.map(quote)].join(' ');
}

/** Returns the argument that names this protocol: its file, or a link with its code. */
export function toArgument({ file, code }: ProtocolOrigin): string {
  return file ?? `#/${PROTOCOL_ID}?code=${code}`;
}

/** Every shell knows double quotes, but a POSIX shell still expands some characters in them. */
function quote(arg: string): string {
  if (/^[\w./:=-]+$/.test(arg)) return arg;
  const needsSingleQuotes = process.platform !== 'win32' && /["$`\\!]/.test(arg);
  return printable(needsSingleQuotes ? `'${arg.replaceAll("'", `'\\''`)}'` : `"${arg}"`);
}
