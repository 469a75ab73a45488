/** One node as a child process: its standard streams, its signals and its end. */
import type { ChildProcess } from 'node:child_process';
import { closeSync } from 'node:fs';
import type { Readable } from 'node:stream';
import type { ProcessOutput } from '../process/output.ts';
import type { ProcessEnd, RealProcess } from '../process/runtime.ts';
import { openPipes } from './pipes.ts';
import type { Supervisor } from './supervisor.ts';

export interface Command {
  readonly path: string;
  readonly args: readonly string[];
}

export class ChildNode implements RealProcess {
  end: ProcessEnd | null = null;
  /** True after the end, and after `kill`. */
  isOver = false;
  private readonly supervisor: Supervisor;
  private readonly output: ProcessOutput;
  private readonly onChange: () => void;
  private readonly child: ChildProcess;
  private readonly streams: Pick<ChildProcess, 'stdin' | 'stdout' | 'stderr'>;

  constructor(
    supervisor: Supervisor,
    command: Command,
    output: ProcessOutput,
    onChange: () => void,
  ) {
    this.supervisor = supervisor;
    this.output = output;
    this.onChange = onChange;
    const pipes = openPipes(supervisor);
    this.child = supervisor.start(command.path, command.args, {
      stdio: pipes?.childEnds ?? 'pipe',
    });
    for (const descriptor of pipes?.childEnds ?? []) closeSync(descriptor);
    this.streams = pipes ?? this.child;
    // A node may close its input. The simulator then notices its exit or its silence.
    this.streams.stdin?.on('error', () => {});
    const closed = Promise.all([
      this.collect(1, this.streams.stdout),
      this.collect(2, this.streams.stderr),
    ]);
    this.child.on('error', (error) => this.finish(`could not start: ${error.message}`));
    this.child.once('exit', (code, signal) => {
      const finish = () =>
        this.finish(signal === null ? `exited with code ${code}` : `was ended by ${signal}`);
      // After a busy spell, timers fire before the pipes are read, so one more turn follows.
      const timer = setTimeout(() => setImmediate(finish), LAST_OUTPUT_MILLIS);
      void closed.then(() => {
        clearTimeout(timer);
        finish();
      });
    });
  }

  write(line: string): void {
    if (!this.isOver) this.streams.stdin?.write(`${line}\n`);
  }

  pause(): void {
    this.supervisor.signal(this.child, 'SIGSTOP');
  }

  resume(): void {
    this.supervisor.signal(this.child, 'SIGCONT');
  }

  kill(): void {
    if (this.isOver) return;
    this.supervisor.kill(this.child);
    this.disconnect();
  }

  readCpuMillis(): number | null {
    const family = this.supervisor.listFamily(this.child);
    return family.length === 0 ? null : family.reduce((sum, row) => sum + row.cpuMillis, 0);
  }

  /** The result settles when the stream closes. */
  private collect(descriptor: 1 | 2, stream: Readable | null): Promise<void> {
    stream?.setEncoding('utf8');
    stream?.on('error', () => {});
    stream?.on('data', (text: string) => {
      if (this.isOver) return;
      if (!this.output.write(descriptor, text)) stream.pause();
      this.onChange();
    });
    return new Promise((resolve) => stream?.once('close', () => resolve()));
  }

  private finish(text: string): void {
    if (this.isOver) return;
    this.disconnect();
    this.end = { kind: 'crash', text };
    this.onChange();
  }

  private disconnect(): void {
    this.isOver = true;
    const { stdin, stdout, stderr } = this.streams;
    for (const stream of [stdin, stdout, stderr]) stream?.destroy();
  }
}

/** How long to wait for the pipes to close, which an escaped descendant can prevent. */
const LAST_OUTPUT_MILLIS = 200;
