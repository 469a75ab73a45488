/** Positions of events in a history or a recording, for errors and notices. */
import { err, type Result } from '../../base/result.ts';

export type FindLine = (event: number) => number;

export function describePosition(event: number, findLine: FindLine): string {
  return `Event ${event}, on line ${findLine(event)}`;
}

export function refuseEvent(event: number, findLine: FindLine, problem: string): Result<never> {
  return err(`${describePosition(event, findLine)}: ${problem}`, { line: findLine(event) });
}
