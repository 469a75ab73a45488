/**
 * Finds code that reads what an earlier step has left in a package. Lightcone undoes such a change
 * after each call, so that calls are pure, but plain TypeScript keeps it. The calls of a build are
 * therefore repeated in a copy that keeps its changes, and the replies must be the same.
 */
import type { Problem } from '../../../base/result.ts';
import type { Cluster } from '../../../lesson/scenario.ts';
import type { Build, ClaimSource, KeepingCopy } from '../../program/program.ts';
import { repeatRun, repeatSearch, type Call, type Repeater } from './repeat-calls.ts';

/** A sandbox is slow to switch between two copies, so calls are repeated in batches. */
const MAX_BATCH_LENGTH = { run: 10_000_000, search: 40_000_000 };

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
  private readonly kind: keyof typeof MAX_BATCH_LENGTH;
  private readonly repeater: Repeater;
  private readonly batch = new Map<string | number, Call>();
  private length = 0;
  private isCompared = true;
  private problem: Problem | null = null;

  constructor(createCopy: () => KeepingCopy, kind: keyof typeof MAX_BATCH_LENGTH) {
    this.kind = kind;
    this.repeater = (kind === 'run' ? repeatRun : repeatSearch)(createCopy);
  }

  add(call: Call): void {
    const id = this.kind === 'run' ? this.batch.size : call.key;
    if (this.problem || this.batch.has(id)) return;
    this.batch.set(id, call);
    this.isCompared = false;
    this.length += call.key.length + call.reply.length;
    if (this.length > MAX_BATCH_LENGTH[this.kind]) this.findProblem(true);
  }

  /** Returns the first call so far whose reply depends on the others. */
  findProblem(endsBatch = this.kind === 'run'): Problem | null {
    if (!this.isCompared) this.problem = this.repeater([...this.batch.values()], endsBatch);
    this.isCompared = true;
    if (endsBatch) {
      this.batch.clear();
      this.length = 0;
    }
    return this.problem;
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
