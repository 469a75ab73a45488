/**
 * The order of test files. Vitest starts the largest files first, but the sweeps are the smallest
 * and take longest. They go first, so that no worker is left to finish one alone.
 */
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { isSweep } from './deep-files.ts';

export class SweepsFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => (isSweep(moduleId) ? 0 : 1);
    return (await super.sort(files)).toSorted((a, b) => rank(a) - rank(b));
  }
}
