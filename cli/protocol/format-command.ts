/** Commands that the output suggests. They can be pasted into a shell. */
import { quoteArgument } from '../../sim-core/base/text/shell.ts';
import { PROTOCOL_ID } from '../../sim-core/spec/protocol-link.ts';
import type { ProtocolOrigin } from './load.ts';

const LAUNCHER = import.meta.url.includes('/node_modules/') ? 'npx lightcone' : 'node lightcone';

export function formatCommand(...args: readonly string[]): string {
  const isPosix = process.platform !== 'win32';
  return [LAUNCHER, ...args.map((arg) => quoteArgument(arg, isPosix))].join(' ');
}

/** Returns the argument that names this protocol: its file, or a link with its code. */
export function toArgument({ file, code }: ProtocolOrigin): string {
  return file ?? `#/${PROTOCOL_ID}?code=${code}`;
}
