/**
 * Pipes for a child's standard streams. Node uses sockets, which Linux cannot open by name, so
 * `echo > /dev/stderr` would fail in a program that works under Maelstrom.
 */
import { spawnSync } from 'node:child_process';
import { closeSync, constants, openSync, rmSync } from 'node:fs';
import { Socket } from 'node:net';
import { join } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import type { Supervisor } from './supervisor.ts';

export interface Pipes {
  /** The child's descriptors. The caller closes them once the child has started. */
  readonly childEnds: number[];
  readonly stdin: Socket;
  readonly stdout: Socket;
  readonly stderr: Socket;
}

/** Returns null if Node's own streams must do. */
export function openPipes(supervisor: Supervisor): Pipes | null {
  // A worker thread closes its descriptors at its end, even those that a socket has closed.
  if (process.platform !== 'linux' || !isMainThread) return null;
  const path = join(supervisor.getFolder(), '.pipe');
  const paths = [`${path}0`, `${path}1`, `${path}2`] as const;
  try {
    if (spawnSync('mkfifo', paths).status !== 0) return null;
    const input = openEnds(paths[0]);
    const output = openEnds(paths[1]);
    const error = openEnds(paths[2]);
    return {
      childEnds: [input.reader, output.writer, error.writer],
      stdin: new Socket({ fd: input.writer, readable: false }),
      stdout: new Socket({ fd: output.reader, writable: false }),
      stderr: new Socket({ fd: error.reader, writable: false }),
    };
  } finally {
    for (const name of paths) rmSync(name, { force: true });
  }
}

/** Opening one end waits for the other, unless the pipe is already open for both. */
function openEnds(path: string): { readonly reader: number; readonly writer: number } {
  const both = openSync(path, constants.O_RDWR);
  const ends = { reader: openSync(path, 'r'), writer: openSync(path, 'w') };
  closeSync(both);
  return ends;
}
