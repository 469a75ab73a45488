/** The baseline of the benchmark: the engine and the lessons of an earlier commit. */
import { spawnSync } from 'node:child_process';
import { cpSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { err, ok, type Result } from '../../sim-core/base/result.ts';
import { ROOT } from '../command.ts';

/** The last commit before runs and searches with faults were optimised. */
export const BASELINE_COMMIT = '5236de6d';

/**
 * Extracts a commit into an empty folder. The benchmark's own files and the dependencies come from
 * this checkout, so that both builds run the same tasks.
 */
export function extractCommit(commit: string, folder: string): Result<null> {
  const git = (...args: string[]) => spawnSync('git', args, { cwd: ROOT, encoding: 'utf8' });
  const found = git('rev-parse', '--verify', '--quiet', '--end-of-options', `${commit}^{commit}`);
  if (found.error) return err('git is not installed');
  if (found.status !== 0) return err(`this checkout has no commit ${commit}`);
  const archived = git('archive', '--output', join(folder, 'commit.tar'), found.stdout.trim());
  if (archived.status !== 0) return err(`git archive failed: ${archived.stderr.trim()}`);
  const unpacked = spawnSync('tar', ['-xf', 'commit.tar'], { cwd: folder });
  if (unpacked.status !== 0) return err('tar could not unpack the commit');
  cpSync(join(ROOT, 'scripts/bench'), join(folder, 'scripts/bench'), { recursive: true });
  symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'), 'junction');
  return ok(null);
}
