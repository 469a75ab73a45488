/**
 * Strands: the rows that a lane unfolds into. They are the node's threads, or its parts if all run
 * on one thread.
 */
import type { NodeInfo } from '../../../sim-core/trace/columns.ts';

/** Returns the node's strands, or none if it has only one. */
export function getStrands({ parts, threads }: NodeInfo): readonly string[] {
  const strands = [...new Set(hasThreads(threads) ? threads : parts)];
  return strands.length > 1 ? strands : [];
}

/**
 * Returns the strand of a part. An instance of a part is named `part#key` and has that part's
 * strand.
 */
export function findStrand({ parts, threads }: NodeInfo, part: string): string {
  const name = part.split('#')[0] ?? '';
  return hasThreads(threads) ? (threads[parts.indexOf(name)] ?? '') : name;
}

/** Returns the thread that runs a part or instance, or '' if the node has only one thread. */
export function findThread({ parts, threads }: NodeInfo, part: string): string {
  return threads[parts.indexOf(part.split('#')[0] ?? '')] ?? '';
}

function hasThreads(threads: readonly string[]): boolean {
  return new Set(threads).size > 1;
}
