/**
 * A server: one node of the program, through all its restarts. Each new process first gets `init`
 * and the workload's set-up, which bypass the network. One kernel timer stands for all its timers.
 */
import type { Micros } from '../../sim-core/base/time.ts';
import type { Effect } from '../../sim-core/kernel/parts/effects.ts';
import type { Input } from '../../sim-core/kernel/parts/stepper.ts';
import type { Draw } from '../workloads/draw.ts';
import { ProcessOutput } from '../process/output.ts';
import type { ProcessEnd, RealProcess, Runtime, VirtualProcess } from '../process/runtime.ts';
import type { Body } from '../workloads/workload.ts';
import { setTimer, START, type Actor } from './cluster.ts';
import { isClient, type Activity, type RunState } from './run-state.ts';
import { addId, quoteLine, readMessage, writeMessage, type WrittenMessage } from './wire.ts';

export const TIMER = 'timer';
/** The input that tells a server in real time to collect its process's output. */
export const OUTPUT = 'output';
export const SET_UP_CLIENT = 'c0';

/** The timer at which a process reads the lines that have piled up in its pipe. */
export const READ = 'chunk';
/** After a read, the pipe collects lines for this long, as it does while a real process works. */
const READ_INTERVAL: Micros = 1000;

export interface ServerContext {
  readonly state: RunState;
  readonly runtime: Runtime;
  readonly nodes: readonly string[];
  /** The names of all nodes, clients and services. */
  readonly names: ReadonlySet<string>;
  readonly setUp: Body | null;
  /** True if standard error goes into the run's events. */
  readonly keepsLog: boolean;
  readonly joinsLines: boolean;
  readWallClock(node: string): Micros;
  onLog(node: string, lines: readonly string[]): void;
  /** Is called before each step in virtual time. It returns false to skip the step. */
  beforeStep(server: Server): boolean;
  /** Is called in real time when a process has output. */
  onOutput(server: Server): void;
}

export class Server {
  output = new ProcessOutput();
  real: RealProcess | null = null;
  /** The latest input, or null for a timer. In real time, it is the first that got no output. */
  lastInput: string | null = null;
  /** When the process got a client's request, if it has sent nothing since. */
  silentSince: Micros | null = null;
  /** True from a client's request until the next message to a client. */
  owesReply = false;
  private virtual: VirtualProcess | null = null;
  /** The set-up requests without a reply. The first has been sent. */
  private setUp: Body[] = [];
  /** Lines for the process, and the clients' lines that wait for the set-up. */
  private readonly inbox: (string | null)[] = [];
  private held: string[] = [];
  /** Lines that the process will read as one chunk, at `nextRead`. */
  private piped: string[] = [];
  private nextRead: Micros = 0;
  private armed: Micros | null = null;
  private effects: Effect[] = [];
  private readonly activity: Activity = { messages: 0, timers: 0, logLines: 0, characters: 0 };

  constructor(
    readonly name: string,
    private readonly context: ServerContext,
    private readonly draw: Draw,
  ) {
    context.state.activities.set(name, this.activity);
  }

  /** The type of the set-up request that has no reply yet, or null. */
  get awaited(): string | null {
    const [request] = this.setUp;
    return request ? String(request['type']) : null;
  }

  get hasTimer(): boolean {
    return (this.virtual?.wakeAt ?? null) !== null || this.piped.length > 0;
  }

  readonly act: Actor = (input) => {
    const { state } = this.context;
    this.effects = [];
    if (state.error) return this.effects;
    this.accept(input);
    for (let n = 0; n < this.inbox.length && !state.error; n++) this.feed(this.inbox[n] ?? null);
    this.inbox.length = 0;
    if (this.real && input.type === OUTPUT) this.collect(this.real.end);
    this.arm();
    return this.effects;
  };

  private accept(input: Input): void {
    const { type, from, line } = input;
    if (from !== undefined) {
      const isRequest = isClient(from);
      this.context.state.lives?.hear(this.name, input);
      this.owesReply ||= isRequest;
      if (isRequest && this.silentSince === null) {
        this.silentSince = this.context.state.readClock();
        this.lastInput = String(line);
      }
      if (isRequest && this.setUp.length > 0) this.held.push(String(line));
      else this.pipe(String(line));
    } else if (type === START) this.spawn();
    else if (type === READ) this.read(this.piped.splice(0).join('\n'));
    else if (type === TIMER) {
      this.armed = null;
      const { state } = this.context;
      if ((this.virtual?.wakeAt ?? Infinity) > state.readClock()) return;
      state.charge(this.activity, 'timers', 1);
      this.inbox.push(null);
    }
  }

  private pipe(line: string): void {
    const { state, joinsLines } = this.context;
    const wait = this.nextRead - state.readClock();
    if (this.piped.length === 0) {
      if (wait <= 0 || !this.virtual) return this.read(line);
      if (!this.virtual.readsChunks && !(joinsLines && this.virtual.defersWork)) {
        state.couldJoin ||= this.virtual.defersWork === true;
        return this.read(line);
      }
      this.effects.push(setTimer(READ, wait));
    }
    this.piped.push(line);
  }

  private read(lines: string): void {
    this.nextRead = this.context.state.readClock() + READ_INTERVAL;
    this.inbox.push(lines);
  }

  private spawn(): void {
    const { runtime, nodes, setUp, state } = this.context;
    state.lives?.begin(this.name, state.readClock());
    const init = { type: 'init', node_id: this.name, node_ids: nodes, msg_id: 1 };
    this.setUp = setUp ? [init, { ...setUp, msg_id: 2 }] : [init];
    this.held = [];
    this.armed = null;
    this.silentSince = null;
    this.piped = [];
    this.output = new ProcessOutput();
    const seed = this.draw(0x10000) * 0x10000 + this.draw(0x10000);
    const start = { node: this.name, seed, output: this.output };
    if (runtime.time === 'virtual') this.virtual = runtime.spawn(start);
    else this.real = runtime.spawn(start, () => this.context.onOutput(this));
    this.continueSetUp();
  }

  private continueSetUp(): void {
    const [request] = this.setUp;
    const lines = request
      ? [addId(writeMessage(SET_UP_CLIENT, this.name, request).text, 0)]
      : this.held.splice(0);
    if (!this.real) this.inbox.push(...lines);
    else for (const line of lines) this.feed(line);
  }

  private feed(line: string | null): void {
    const { virtual, real, context } = this;
    if (!real || this.silentSince === null) this.lastInput = line;
    if (real && line !== null) return real.write(line);
    if (!virtual || !context.beforeStep(this)) return;
    virtual.step(line, context.state.readClock(), context.readWallClock(this.name));
    this.collect(virtual.end);
  }

  private collect(end: ProcessEnd | null): void {
    const { name, output, activity } = this;
    const { state, keepsLog } = this.context;
    // What a program does after a refused call says nothing about the program.
    if (end?.kind === 'unsupported') return state.fail('unsupported', name, describeEnd(name, end));
    const log = output.stderr.take();
    if (log.length > 0) {
      state.charge(activity, 'logLines', log.length);
      for (const line of log) state.charge(activity, 'characters', line.length);
      if (keepsLog) this.effects.push({ type: 'note', params: log.join('\n') });
      this.context.onLog(name, log);
    }
    for (const line of output.stdout.take()) {
      if (state.error) return;
      this.route(line);
      // The first lines of a flood may show a plainer mistake.
      if (output.isFlooded) break;
    }
    if (output.isFlooded)
      state.fail('flood', name, `${name} floods its output without end${this.describeInput()}.`);
    else if (end && !state.error) {
      // The numbers in the program's own message may change when the run shrinks.
      const cause = end.location ?? end.text.replace(/\d+/g, '');
      state.fail('crash', name, describeEnd(name, end), cause);
      this.effects.push({ type: 'exit', params: 1 });
    }
  }

  private route(line: string): void {
    const { name, activity } = this;
    const { state, names } = this.context;
    state.charge(activity, 'messages', 1);
    state.charge(activity, 'characters', line.length);
    if (line.trim() === '')
      return state.warn('blank', () => `${name} printed an empty line, which Maelstrom rejects.`);
    const read = readMessage(line);
    if (!read.ok) {
      const advice = 'Standard output is only for messages, one per line. Log to standard error.';
      const type = read.code === 'syntax-error' ? 'not-json' : 'invalid-message';
      const sentence = `${name} ${read.error}: ${quoteLine(line)}`;
      return state.fail(
        type,
        name,
        type === 'not-json' ? `${sentence}\n${advice}` : sentence,
        read.error,
      );
    }
    const message = read.value;
    this.silentSince = null;
    if (isClient(message.dest)) this.owesReply = false;
    for (const field of ['src', 'dest'] as const) {
      if (names.has(message[field]) || message[field] === SET_UP_CLIENT) continue;
      const sentence = `${name} sent a message with an unknown "${field}": ${quoteLine(line)}`;
      return state.fail('invalid-message', name, sentence, field);
    }
    if (message.dest === SET_UP_CLIENT) this.readSetUpReply(message);
    else this.effects.push(state.send(name, message));
  }

  private readSetUpReply({ body, text }: WrittenMessage): void {
    const { name, awaited } = this;
    if (awaited === null || body['in_reply_to'] !== this.setUp[0]?.['msg_id']) return;
    if (body['type'] !== `${awaited}_ok`) {
      const sentence = `${name} answered ${awaited} without ${awaited}_ok: ${quoteLine(text)}`;
      return this.context.state.fail('invalid-reply', name, sentence, awaited);
    }
    this.setUp.shift();
    this.continueSetUp();
  }

  /** A timer that is too early stays, because most deadlines are cancelled before they are due. */
  private arm(): void {
    const { state } = this.context;
    const wakeAt = this.virtual?.wakeAt ?? Infinity;
    if (wakeAt >= (this.armed ?? Infinity) || state.error) return;
    this.armed = wakeAt;
    this.effects.push(setTimer(TIMER, Math.max(0, wakeAt - state.readClock())));
  }

  /** Completes a sentence about the current step. */
  describeInput(): string {
    if (this.lastInput === null) return ' after a timer fired';
    const [first = '', ...others] = this.lastInput.split('\n');
    const joined = others.length > 0 ? ` and ${others.length} more in one chunk of input` : '';
    return ` after it received ${quoteLine(first.replace(/"id":\d+,/, ''))}${joined}`;
  }
}

function describeEnd(node: string, { kind, text, location }: ProcessEnd): string {
  const place = location ? ` (${location})` : '';
  if (kind === 'crash') return `${node} ${text.replace(/\.$/, '')}${place}.`;
  return `The program uses ${text}${place}, which virtual time does not have.`;
}
