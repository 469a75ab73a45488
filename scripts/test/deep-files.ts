/** The test files that have two depths: the sweeps, and the files that import `depth.ts`. */
import { findFamilies } from '../../sim-core/testing/repository.ts';
import { readRepository, type File } from '../tidy/repository.ts';

export function isSweep(path: string): boolean {
  return path.endsWith('/sweep.slow.test.ts');
}

/**
 * A family has the files in folders of its name, the loops over all lessons, models, challenges
 * and live clusters, and the other unit tests that mention it.
 */
export function findDeepFiles(family?: string): string[] {
  const families = findFamilies();
  const isOfFamily = ({ path, source }: File): boolean => {
    const owner = families.find((name) => path.split(/[/.]/).includes(name));
    if (owner !== undefined) return owner === family;
    if (
      /\b(?:chooseLessons|isDeep)\(/.test(source) ||
      /^scenarios\/(?:models|shared\/live|challenges|rates)\b/.test(path)
    )
      return true;
    return !path.startsWith('e2e/') && new RegExp(`\\b${family}[/:-]`).test(source);
  };
  return readRepository()
    .filter(({ path }) => /\.test\.tsx?$/.test(path))
    .filter(({ path, source }) => isSweep(path) || /testing\/depth\.ts';$/m.test(source))
    .filter((file) => family === undefined || isOfFamily(file))
    .map(({ path }) => path);
}
