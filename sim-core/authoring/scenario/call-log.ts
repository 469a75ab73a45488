/**
 * Finds code that reads what an earlier step has left in a package. Lightcone undoes such a change
 * after each call, so that calls are pure, but plain TypeScript keeps it. The calls of a build are
 * therefore repeated in a copy that keeps its changes, and the replies must be the same.
 */
import { withLine, type Problem } from '../../base/result.ts';
import type { Cluster } from '../../lesson/scenario.ts';
import type { Build, ClaimSource, Code, KeepingCopy } from '../program/program.ts';

const UNDONE =
  'Unlike plain TypeScript, Lightcone undoes that change after each step. Keep that data in a ' +
  'role’s state.';

const ERRORS = {
  run: `This code reads data that an earlier step has left in a package. ${UNDONE}`,
  search: `This code gives another result if another step has changed a package. ${UNDONE}`,
};

/** A sandbox is slow to switch between two copies, so calls are repeated in batches. */
const MAX_BATCH_LENGTH = 10_000_000;

/** The numbers of calls up to which all pairs are tried: in any search, and where it is needed. */
const [ALWAYS_PAIRED, MAX_PAIRED] = [45, 200];

const TOO_MANY = withLine(
  0,
  'The steps keep changing a package’s memory, and they are too many to show that none reads ' +
    `what another has left there. ${UNDONE}`,
  'api-misuse',
);

interface Call {
  /** Tells the calls of a search apart. */
  readonly key: string;
  readonly reply: string;
  repeat(copy: Code): unknown;
  findLine(): number;
}

/** Returns the build, and a function that compares its calls during one run. */
export function watchRuns(build: Build): { build: Build; findUndone?: Cluster['findUndone'] } {
  const { createKeepingCopy, declaration } = build;
  if (!createKeepingCopy || declaration.hasOldRules) return { build };
  let log: CallLog | null = null;
  return {
    build: logCalls(build, () => log),
    findUndone(run) {
      const own = (log = new CallLog(createKeepingCopy, 'run'));
      try {
        run();
      } finally {
        log = null;
      }
      return own.findProblem();
    },
  };
}

/** Returns the build, and a function that compares all its calls so far. */
export function watchSearch(build: Build): { build: Build; findUndone?: () => Problem | null } {
  const { createKeepingCopy, declaration } = build;
  if (!createKeepingCopy || declaration.hasOldRules) return { build };
  const log = new CallLog(createKeepingCopy, 'search');
  return { build: logCalls(build, () => log), findUndone: () => log.findProblem() };
}

class CallLog {
  private readonly createCopy: () => KeepingCopy;
  private readonly kind: keyof typeof ERRORS;
  private readonly batch = new Map<string | number, Call>();
  private length = 0;
  /** The calls of the batch that the copy has not seen. */
  private readonly fresh: Call[] = [];
  private isFirstBatch = true;
  private copy: KeepingCopy | null = null;
  /** True once a call has changed a package although the copy had already seen that call. */
  private isRewritten = false;
  private problem: Problem | null = null;

  constructor(createCopy: () => KeepingCopy, kind: keyof typeof ERRORS) {
    [this.createCopy, this.kind] = [createCopy, kind];
  }

  add(call: Call): void {
    const id = this.kind === 'run' ? this.batch.size : call.key;
    if (this.problem || this.batch.has(id)) return;
    this.batch.set(id, call);
    this.fresh.push(call);
    this.length += call.key.length + call.reply.length;
    if (this.length <= MAX_BATCH_LENGTH) return;
    this.findProblem();
    this.batch.clear();
    [this.length, this.isFirstBatch] = [0, false];
  }

  /** Returns the first call so far whose reply depends on the others. */
  findProblem(): Problem | null {
    const fresh = this.fresh.splice(0);
    if (fresh.length === 0) return this.problem;
    const copy = (this.copy ??= this.createCopy());
    this.problem = this.kind === 'run' ? this.repeat(copy, fresh) : this.compare(copy, fresh);
    return this.problem;
  }

  /**
   * The calls of a search belong to many runs. A cache is full after one pass, so a second pass
   * shows each call all that the others leave. If that pass still changes a package, a third call
   * can erase what one has left for another, so each call must directly follow each other.
   */
  private compare(copy: KeepingCopy, fresh: readonly Call[]): Problem | null {
    const all = [...this.batch.values()];
    copy.takeChanges();
    const first = this.repeat(copy, fresh);
    if (first) return first;
    if (copy.takeChanges()) {
      if (!this.isFirstBatch) return TOO_MANY;
      const second = this.repeat(copy, all.toReversed());
      if (second) return second;
      this.isRewritten ||= copy.takeChanges();
    }
    if (this.isRewritten && (all.length > MAX_PAIRED || !this.isFirstBatch)) return TOO_MANY;
    return this.isRewritten || all.length <= ALWAYS_PAIRED ? this.repeat(copy, pair(all)) : null;
  }

  private repeat(copy: KeepingCopy, calls: Iterable<Call>): Problem | null {
    for (const call of calls)
      if (JSON.stringify(call.repeat(copy)) !== call.reply)
        return withLine(call.findLine(), ERRORS[this.kind], 'api-misuse');
    return null;
  }
}

/**
 * Returns the build, whose calls go into the current log, if there is one. A call that fails is
 * left out, because it is an error already.
 */
function logCalls(build: Build, getLog: () => CallLog | null): Build {
  const { claims, roles } = build.declaration;
  const add = (asked: unknown, reply: unknown, call: Pick<Call, 'repeat' | 'findLine'>): void =>
    getLog()?.add({ key: JSON.stringify(asked), reply: JSON.stringify(reply), ...call });
  return {
    ...build,
    step(request) {
      const reply = build.step(request);
      if (reply.effects.some(({ type }) => type === 'exit')) return reply;
      const findLine = () => build.step({ ...request, tracesLines: true }).lines?.[0] ?? 0;
      add(request, reply, { repeat: (copy) => copy.step(request), findLine });
      return reply;
    },
    callMachine(request) {
      const reply = build.callMachine(request);
      if ('error' in reply) return reply;
      const findLine = () => roles.find(({ nodes }) => nodes.includes(request.node))?.line ?? 0;
      add(request, reply, { repeat: (copy) => copy.callMachine(request), findLine });
      return reply;
    },
    evaluate(claim, source, explains) {
      if (getLog() === null) return build.evaluate(claim, source, explains);
      const reads = new Map<string, string>();
      const recording = toSource((key, read) => {
        const value = read(source);
        if (!reads.has(key)) reads.set(key, JSON.stringify(value));
        return value;
      });
      const reply = build.evaluate(claim, recording, explains);
      if (reply.type === 'error') return reply;
      // A claim that now reads something else gets null, and fails.
      const recorded = toSource((key) => JSON.parse(reads.get(key) ?? 'null'));
      add([claim, explains, ...reads], reply, {
        repeat: (copy) => copy.evaluate(claim, recorded, explains),
        findLine: () => claims[claim]?.line ?? 0,
      });
      return reply;
    },
  };
}

function toSource(get: <Value>(key: string, read: (from: ClaimSource) => Value) => Value) {
  return {
    getNode: (name) => get(`/${name}`, (from) => from.getNode(name)),
    listMessages: () => get('messages', (from) => from.listMessages()),
    getHistory: () => get('history', (from) => from.getHistory()),
    getTime: () => get('time', (from) => from.getTime()),
    getChange: () => get('change', (from) => from.getChange()),
  } satisfies ClaimSource;
}

/** Puts every call directly after every other: it steps round a circle of prime length. */
function* pair(calls: readonly Call[]): Generator<Call> {
  let length = Math.max(3, calls.length);
  while (!isPrime(length)) length++;
  for (let size = 1; size < length; size++) {
    for (let index = 0; index <= length; index++) {
      const call = calls[(index * size) % length];
      if (call) yield call;
    }
  }
}

function isPrime(number: number): boolean {
  for (let factor = 2; factor * factor <= number; factor++) if (number % factor === 0) return false;
  return true;
}
