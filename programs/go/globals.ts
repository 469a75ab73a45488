/** The JavaScript globals that Go's standard library uses, for one process. */
import type { GoFiles } from './files.ts';
import { ByteArray } from './memory.ts';
import type { RandomStream } from './random.ts';

export function createGlobals(files: GoFiles, random: RandomStream): object {
  const getId = () => USER_ID;
  return {
    Object,
    Array,
    Uint8Array: ByteArray,
    Date: UtcDate,
    fs: files.createModule(),
    path: { resolve: (path: string) => path },
    process: {
      pid: 1000 + (random.next() % MAX_PID),
      ppid: 1,
      argv0: 'node',
      getuid: getId,
      geteuid: getId,
      getgid: getId,
      getegid: getId,
      cwd: () => '/',
      umask: () => 0o22,
    },
    // Older versions of `crypto/rand` call this. Newer ones call the runtime's import.
    crypto: {
      getRandomValues(target: ByteArray) {
        target.content = new Uint8Array(target.length);
        random.fill(target.content);
      },
    },
  };
}

const USER_ID = 1000;
const MAX_PID = 4_000_000;

class UtcDate {
  getTimezoneOffset(): number {
    return 0;
  }
}
