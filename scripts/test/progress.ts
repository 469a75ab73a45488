/** A stage's progress, from the lines that start with `[12/340]` in a test runner's output. */
import { stripVTControlCharacters } from 'node:util';

export interface Progress {
  show(output: string): void;
  end(): void;
}

export const NAME_WIDTH = 22;

const PROGRESS_LINE = /^\[(\d+)\/(\d+)\].*\n?/gm;
const CLEAR_LINE = '\r\u001B[K';

/** A terminal gets one line that changes. A log gets a line for each tenth. */
export function startProgress(name: string, out: NodeJS.WriteStream = process.stdout): Progress {
  const write = (text: string): void => {
    const line = name.padEnd(NAME_WIDTH) + text;
    out.write(out.isTTY ? CLEAR_LINE + line : `${line}\n`);
  };
  let shownTenths = 0;
  write('running …');
  return {
    show(output) {
      for (const [, done, total] of stripVTControlCharacters(output).matchAll(PROGRESS_LINE)) {
        const share = Math.min(1, Number(done) / Number(total));
        const tenths = Math.floor(10 * share);
        if (out.isTTY || tenths > shownTenths) write(`${Math.floor(100 * share)}%`);
        shownTenths = tenths;
      }
    },
    end() {
      if (out.isTTY) out.write(CLEAR_LINE);
    },
  };
}

export function omitProgress(output: string): string {
  return stripVTControlCharacters(output).replace(PROGRESS_LINE, '');
}
