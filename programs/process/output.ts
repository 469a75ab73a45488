/** The standard output and standard error of one process, as lines, with a limit on floods. */
import { shorten } from '../../sim-core/conventions/packed.ts';

/** Limits on the output that nobody has taken yet. In virtual time, that is one step's. */
const MAX_LINES = 200_000;
const MAX_CHARACTERS = 64_000_000;

const TAIL_LINES = 8;
const TAIL_WIDTH = 300;
const KEPT_LINES = 40;
/** The first line of an error in JavaScript, Go, Rust and Java, and a frame of Node's own. */
const HEADLINE = /^(?:\w*Error\b|panic:|fatal error:|thread '.*panicked|Exception in thread)/;
const INTERNAL_FRAME = /^\s+at .*\bnode:\w/;

export interface LastOutput {
  readonly stdout: readonly string[];
  readonly stderr: readonly string[];
}

export class ProcessOutput {
  /** Once this is true, further output is dropped, and the run ends. */
  isFlooded = false;
  readonly stdout = new LineBuffer();
  readonly stderr = new LineBuffer();

  /** Returns false after a flood. The runtime should then stop the program. */
  write(descriptor: 1 | 2, text: string): boolean {
    if (this.isFlooded) return false;
    const buffer = descriptor === 1 ? this.stdout : this.stderr;
    buffer.append(text);
    this.isFlooded = buffer.isOverLimit();
    return !this.isFlooded;
  }

  readLast(): LastOutput {
    return { stdout: this.stdout.readLast(), stderr: this.stderr.readLast() };
  }
}

const NO_LINES: readonly string[] = [];

class LineBuffer {
  /** The text after the last line break. */
  unfinished = '';
  private lines: string[] = [];
  private characters = 0;
  private taken: string[] = [];

  append(text: string): void {
    this.characters += text.length;
    let start = 0;
    for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
      this.lines.push(this.unfinished + text.slice(start, end));
      this.unfinished = '';
      start = end + 1;
    }
    if (start < text.length) this.unfinished += text.slice(start);
  }

  /** Removes and returns the complete lines. */
  take(): readonly string[] {
    const { lines } = this;
    if (lines.length === 0) return NO_LINES;
    this.lines = [];
    this.characters = this.unfinished.length;
    if (this.taken.length >= 2 * KEPT_LINES) this.taken = this.taken.slice(-KEPT_LINES);
    for (let n = Math.max(0, lines.length - KEPT_LINES); n < lines.length; n++)
      this.taken.push(lines[n] ?? '');
    return lines;
  }

  isOverLimit(): boolean {
    return this.lines.length > MAX_LINES || this.characters > MAX_CHARACTERS;
  }

  readLast(): string[] {
    const all = [...this.taken, ...this.lines.slice(-KEPT_LINES), this.unfinished]
      .map((line) => shorten(line, TAIL_WIDTH).trimEnd())
      .filter((line) => line !== '' && !INTERNAL_FRAME.test(line));
    const start = Math.max(0, all.length - TAIL_LINES);
    const headline = all.findLastIndex((line) => HEADLINE.test(line));
    // A long stack trace would hide its own error.
    if (headline < 0 || headline >= start) return all.slice(start);
    return [...all.slice(headline, headline + 3), '…', ...all.slice(start + 4)];
  }
}
