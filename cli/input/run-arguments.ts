/** Links, run files and live clusters, given to commands that usually take something else. */
import { loadLiveScenarios } from '../../scenarios/load.ts';
import { ok, type Result } from '../../sim-core/base/result.ts';
import { isLiveId, isLiveSpec, LIVE_ID } from '../../sim-core/lesson/live.ts';
import { NOT_SEARCHABLE } from '../../sim-core/run/live/not-searchable.ts';
import { findScenario } from '../../sim-core/run/prepare.ts';
import type { RunFile } from '../../sim-core/spec/run-file.ts';
import { readLinkArgument } from './link-argument.ts';
import { isFile } from './input.ts';
import { repairLink } from '../../sim-core/spec/repair-link.ts';

/** Returns null unless the argument is a link, or a file that is a valid run file. */
export function findRunArgument(name: string): Result<RunFile> | null {
  const isLink = repairLink(name).includes('#/') && !isFile(name);
  if (!isLink && !/\.json$/i.test(name)) return null;
  const read = readLinkArgument([name]);
  if (read.ok) return ok(read.value.link);
  return isLink ? read : null;
}

/** Returns the error for `check` or `explore`, if an argument names a live cluster or run. */
export async function findLiveRefusal(args: readonly string[]): Promise<string | null> {
  for (const [index, arg] of args.entries()) {
    if (args[index - 1] === '--out') continue;
    if (arg === LIVE_ID && index === 0) return NOT_SEARCHABLE;
    const run = findRunArgument(arg);
    if (run?.ok && isLiveSpec(run.value.spec)) return NOT_SEARCHABLE;
    if (!isLiveId(arg) || isFile(arg)) continue;
    const found = findScenario(arg, await loadLiveScenarios());
    return found.ok ? NOT_SEARCHABLE : found.error;
  }
  return null;
}
