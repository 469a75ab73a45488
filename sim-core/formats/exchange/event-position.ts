/** Positions of events in a history or a recording, for errors and notices. */
import { err, type Result } from '../../base/result.ts';

/** Returns 0 if the input has no lines. */
export type FindLine = (event: number) => number;

export function describePosition(event: number, findLine: FindLine): string {
  const line = findLine(event);
  return line === 0 ? `Event ${event}` : `Event ${event}, on line ${line}`;
}

export function refuseEvent(event: number, findLine: FindLine, problem: string): Result<never> {
  return err(`${describePosition(event, findLine)}: ${problem}`, { line: findLine(event) });
}
