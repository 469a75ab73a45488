/**
 * The end of a process. JavaScript cannot stop a running function, so the platform throws. A
 * program that catches the error runs until it is idle, but has no further effect.
 */
import { host } from './host.ts';

let isEnded = false;

export function hasEnded(): boolean {
  return isEnded;
}

export function end(kind: 'crash' | 'unsupported', text: string, stack: string): void {
  if (!isEnded) host.end(kind, text, stack);
  isEnded = true;
}

/** Ends the process at the program's current line. */
export function stop(kind: 'crash' | 'unsupported', text: string): never {
  Error.stackTraceLimit = 100;
  Error.prepareStackTrace = formatStack;
  const error = new Error('The process has ended.');
  end(kind, text, error.stack ?? '');
  throw error;
}

/** @param feature follows "The program uses" */
export function refuse(feature: string): never {
  return stop('unsupported', feature);
}

export function write(descriptor: 1 | 2, text: string): void {
  if (isEnded || !host.write(descriptor, text)) stop('crash', 'wrote too much output');
}

export function formatStack(error: Error, frames: NodeJS.CallSite[]): string {
  return Error.prototype.toString.call(error) + host.formatFrames(frames);
}
