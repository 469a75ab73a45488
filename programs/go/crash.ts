/** Go's crash reports: finds the telling line, and the place in the user's source. */
import type { ProcessEnd } from '../process/runtime.ts';

export interface GoExit {
  readonly code: number;
  /** What the program wrote to standard error in its last step. */
  readonly stderr: string;
}

/** Returns the runtime's own report of a panic or a fatal error, if it ended the program. */
export function findReport({ code, stderr }: GoExit): string | null {
  const start = [...stderr.matchAll(/^(?:panic|fatal error): /gm)].at(-1);
  const report = start && code === 2 ? stderr.slice(start.index) : '';
  return /^goroutine \d+ /m.test(report) ? report : null;
}

export function describeExit(exit: GoExit): ProcessEnd {
  const report = findReport(exit);
  const last = exit.code !== 0 ? exit.stderr.trimEnd().split('\n').at(-1) : '';
  const line = shorten((report?.split('\n')[0] ?? last ?? '').replace(LOG_TIME, ''));
  if (PLATFORM_LIMITS.some((limit) => limit.test(line)))
    return { kind: 'unsupported', text: `something that Go lacks on js/wasm (${line})` };
  if (report === null)
    return { kind: 'crash', text: `exited with code ${exit.code}${line && ` after “${line}”`}` };
  const text = line.replace(/^panic:/, 'panicked:').replace(/^fatal error:/, 'had a fatal error:');
  return { kind: 'crash', text };
}

/**
 * Finds the first goroutine's innermost call in the user's source. A function's line is followed by
 * its file's. Files of other modules have a version, and those of package main may have no folder.
 */
export function findLocation(traceback: string, modulePath: string): string | null {
  const stack = /^goroutine \d+ (?:.+\n)+/m.exec(traceback)?.[0] ?? '';
  for (const [, call = '', file = '', line] of stack.matchAll(/^(.+)\n\t(.+\.go):(\d+)/gm)) {
    if (modulePath !== '' && file.startsWith(`${modulePath}/`) && !file.includes('@'))
      return `${file.slice(modulePath.length + 1)}:${line}`;
    if (/^(?:created by )?main\./.test(call)) return `${file.split('/').at(-1)}:${line}`;
  }
  return null;
}

const LOG_TIME = /^\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d(?:\.\d+)? /;
/** Go's library returns these errors on js/wasm without calling the host. */
const PLATFORM_LIMITS = [
  /not (?:implemented|supported) (?:on|by|for) js\b/i,
  /user: Current requires cgo/,
  /lookup \S+: Protocol not available/,
  /executable file not found in \$PATH/,
  /^fatal error: (?:runtime: )?out of memory/,
];
const MAX_LENGTH = 200;

function shorten(line: string): string {
  return line.length > MAX_LENGTH ? `${line.slice(0, MAX_LENGTH)}…` : line.trim();
}
