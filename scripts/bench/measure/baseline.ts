/** The baseline of the benchmark: the engine and the lessons of an earlier commit. */
import { spawnSync } from 'node:child_process';
import { cpSync, globSync } from 'node:fs';
import { join } from 'node:path';
import { err, ok, type Result } from '../../../sim-core/base/result.ts';
import { ROOT } from '../../tools/command.ts';
import { linkPackages } from '../../tools/source-copy.ts';
import { assert } from '../../../sim-core/base/assert.ts';
import { bundle } from '../../build/bundle.ts';

/** A commit with the current runs and state counts. Move it on if a correction changes either. */
export const BASELINE_COMMIT = '5e8f24e55';

export function bundleTaskProgram(root: string): Promise<string> {
  const path = findTaskProgram(root);
  assert(path !== undefined, 'a checkout has a task runner');
  return bundle(path, 'es', root);
}

/** Returns the path of a checkout's task runner, whose folder differs between commits. */
function findTaskProgram(root: string): string | undefined {
  return globSync('scripts/bench/**/task-program.ts', { cwd: root })[0];
}

/**
 * Extracts a commit into an empty folder. The dependencies come from this checkout. The commit
 * keeps its own task runner, which fits its engine; only a commit without one gets ours.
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
  if (findTaskProgram(folder) === undefined) {
    cpSync(join(ROOT, 'scripts/bench'), join(folder, 'scripts/bench'), { recursive: true });
  }
  linkPackages(folder);
  return ok(null);
}
