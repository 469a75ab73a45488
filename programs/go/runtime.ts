/**
 * The Go runtime: runs Go's WebAssembly in virtual time. Go is single-threaded there, and gets its
 * clocks and its randomness from the host. Goroutines, `select` and map order therefore repeat.
 */
import type { VirtualRuntime } from '../process/runtime.ts';
import type { GoProgram } from './build.ts';
import { GoProcess } from './process.ts';

export function createGoRuntime(program: GoProgram, args: readonly string[]): VirtualRuntime {
  return {
    time: 'virtual',
    spawn: (start) => new GoProcess(program, args, start),
    enter: (steps) => steps(),
  };
}
