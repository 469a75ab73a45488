/** Claims about the batches that handlers receive. They are checked on the handlers' operations. */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { formatList, count, formatTimes } from '../../../../sim-core/base/text/format.ts';
import {
  holds,
  keepFirst,
  violated,
  type Claim,
  type ClaimInfo,
  type Judgement,
} from '../../../../sim-core/checkers/claims/claim.ts';
import {
  serializeState,
  stateUntilDecided,
} from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { judgeMissingEvent } from '../../../../sim-core/checkers/progress/eventually.ts';
import { toWitness, readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { readCrash, type TraceEvent } from '../../../../sim-core/trace/event.ts';
import * as words from './batch-claim-words.ts';
import { CallLog, listWork } from './call-log.ts';
import { TABLE_ERROR } from '../nodes/errors.ts';
import { getHandlerCall, formatSenders, type HandlerCall } from '../nodes/batches.ts';

/** Creates a claim that checks every handler call. The first bad call violates it. */
function checkEachCall(words: ClaimInfo, findProblem: (call: HandlerCall) => string | null): Claim {
  return {
    ...words,
    memory: { eventKinds: ['begin'] },
    monitor(onBreach) {
      let calls = 0;
      let broken: Judgement | null = null;
      return {
        see(event) {
          const call = getHandlerCall(event);
          if (!call) return;
          calls++;
          const problem = findProblem(call);
          if (problem !== null)
            broken = keepFirst(broken, violated(problem, [call.event]), onBreach);
        },
        state: () => stateUntilDecided(broken, null),
        verdict() {
          if (broken) return { ...broken, premises: calls };
          const times =
            calls === 1 ? 'The handler was called once' : `Handlers were called ${calls} times`;
          const sentence = `${times}, with the right messages.`;
          return holds(calls === 0 ? 'No handler was called.' : sentence, calls);
        },
      };
    },
  };
}

export function firedWithoutEveryone(workers: readonly NodeId[]): Claim {
  return checkEachCall(words.FIRED_WITHOUT_EVERYONE, ({ messages }) => {
    const missing = workers.filter((name) => !messages.some(({ source }) => source === name));
    if (missing.length === 0) return null;
    const are = missing.length === 1 ? 'is' : 'are';
    return `The batch is from ${formatSenders(messages)}: ${formatList(missing)} ${are} missing.`;
  });
}

export function handlerIsCalled(): Claim {
  return {
    ...words.HANDLER_IS_CALLED,
    memory: { eventKinds: ['begin'] },
    monitor() {
      const error = new TableErrorTracker();
      let called: Judgement | null = null;
      return {
        see(event) {
          error.see(event);
          const call = called ? null : getHandlerCall(event);
          if (!call) return;
          const got = count(call.messages.length, 'message');
          called = holds(`${call.handler} was called with ${got}.`, 1, [call.event]);
        },
        state: () => stateUntilDecided(called, null),
        verdict: (run) =>
          called ?? judgeMissingEvent(error.why('No handler was called'), run, error),
      };
    },
  };
}

/** Records the first exception that a table raises, to explain why no handler was called. */
class TableErrorTracker {
  /** Index of the event at which the program noticed the exception. */
  witness: readonly number[] = [];
  private name = '';

  see(event: TraceEvent): void {
    const noticed = readFact(event, 'noticed');
    if (noticed?.about !== TABLE_ERROR || this.name !== '') return;
    this.name = String(noticed.value);
    this.witness = [event.index];
  }

  why(sentence: string): string {
    return this.name === '' ? `${sentence}.` : `${sentence}: the table raised ${this.name}.`;
  }
}

/** Violated if a batch has replies from two rounds. A reply's payload is its round number. */
export function batchMixesRounds(): Claim {
  return checkEachCall(words.BATCH_MIXES_ROUNDS, ({ messages }) => {
    const [first, ...others] = messages;
    const other = others.find(({ payload }) => payload !== first?.payload);
    if (!first || !other) return null;
    const [one, two] = [first, other].map(({ source, payload }) => {
      return `${source}’s reply from round ${String(payload)}`;
    });
    return `The batch has ${one ?? ''} and ${two ?? ''}.`;
  });
}

/** @param required the number of messages that the condition requires, taken literally */
export function firesTooEarly(required: number): Claim {
  return checkEachCall(words.FIRES_TOO_EARLY, ({ messages }) => {
    if (messages.length >= required) return null;
    return `The handler got ${count(messages.length, 'message')} instead of ${required}.`;
  });
}

/** @param handler the handler for the workers' messages */
export function strangerCounted(handler: string, workers: readonly NodeId[]): Claim {
  return checkEachCall(words.STRANGER_COUNTED, ({ handler: called, messages }) => {
    const nonWorker = messages.find(({ source }) => !workers.includes(source));
    if (called !== handler || !nonWorker) return null;
    const senders = formatSenders(messages);
    return `${handler} got messages from ${senders}, but ${nonWorker.source} is not a worker.`;
  });
}

/**
 * Creates a claim that is violated if all workers have replied but no handler was called by the end
 * of the run. A worker counts as having replied once the table has its reply.
 */
function neverCalled(claim: ClaimInfo, workers: readonly NodeId[], why: string): Claim {
  return {
    ...claim,
    memory: { eventKinds: ['begin', 'end', 'crash', 'call', 'noticed'], isAboutTheEnd: true },
    monitor() {
      const callLog = new CallLog();
      const error = new TableErrorTracker();
      const replied = new Set<NodeId>();
      const haveAllReplied = () => workers.every((name) => replied.has(name));
      let calls = 0;
      let pushedAt = -1;
      return {
        see(event) {
          const isTableLost = event.kind === 'crash' && !workers.includes(event.node);
          // A crash in mid-step can come between the last reply and its handler.
          const isCutShort = isTableLost && event.at === pushedAt && readCrash(event.data).after;
          if (isTableLost && (isCutShort || !haveAllReplied())) replied.clear();
          if (event.kind === 'call' && event.type === 'push') {
            replied.add(getSender(event));
            pushedAt = event.at;
          }
          callLog.see(event);
          error.see(event);
          if (getHandlerCall(event)) calls++;
        },
        state: () =>
          calls > 0 ? 'holds' : serializeState([callLog, error.witness.length > 0, replied]),
        verdict(run) {
          if (calls > 0) return holds(`A handler was called ${formatTimes(calls)}.`, 1);
          const done = workers.flatMap((name) => listWork(callLog, name).slice(0, 1));
          const answered = done.filter(({ ended }) => ended >= 0);
          if (error.witness.length > 0)
            return judgeMissingEvent(error.why('No handler was called'), run, error);
          if (!haveAllReplied()) return holds('The table lacks the replies of some workers.', 0);
          return judgeMissingEvent(why, run, {
            witness: toWitness(answered.map(({ ended }) => ended)),
            premises: 1,
          });
        },
      };
    },
  };
}

/** Returns the sender of the message that a program pushes into its table. */
function getSender({ data }: TraceEvent): NodeId {
  return (data as { readonly message: { readonly source: NodeId } }).message.source;
}

export function neverFires(workers: readonly NodeId[]): Claim {
  return neverCalled(
    words.NEVER_FIRES,
    workers,
    'All workers have replied, but no handler was called.',
  );
}

export function hidesWhatStandsAfterIt(workers: readonly NodeId[]): Claim {
  const why = 'All workers have replied, but the part of the OR that waits for them is ignored.';
  return neverCalled(words.HIDES_WHAT_STANDS_AFTER_IT, workers, why);
}

/**
 * Violated if the table raises an exception for a message. The program must catch the exception and
 * report it with a `noticed` fact.
 */
export function everyMessageFails(): Claim {
  return {
    ...words.EVERY_MESSAGE_FAILS,
    memory: { eventKinds: ['call', 'noticed'] },
    monitor() {
      const failures: TraceEvent[] = [];
      let pushes = 0;
      return {
        see(event) {
          if (event.kind === 'call' && event.type === 'push') pushes++;
          // An error before the first message means that a rule was rejected.
          const isError = readFact(event, 'noticed')?.about === TABLE_ERROR;
          if (isError && pushes > 0) failures.push(event);
        },
        state: () => [pushes > 0, failures.length > 0],
        verdict() {
          const [first] = failures;
          if (!first) {
            const sentence = 'The table accepted every message.';
            return holds(pushes === 0 ? 'There was no message.' : sentence, pushes);
          }
          const error = String(readFact(first, 'noticed')?.value);
          const sentence = `${count(failures.length, 'message')} failed with a ${error}.`;
          return violated(sentence, [first.index], failures.length);
        },
      };
    },
  };
}
