/**
 * Claims about a hive (a wrpme cluster), whose entries migrate between nodes. They are checked
 * against the clients' requests and replies only, never against a node's internal state.
 */
import type { Json } from '../../../../sim-core/base/json.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { count, formatList } from '../../../../sim-core/base/text/format.ts';
import { ms, formatRoundedTime } from '../../../../sim-core/base/time.ts';
import { historyClaim } from '../../../../sim-core/checkers/histories/history-claim.ts';
import {
  holds,
  keepFirst,
  unknown,
  violated,
  type Claim,
  type ClaimInfo,
  type Judgement,
  type Monitor,
} from '../../../../sim-core/checkers/claims/claim.ts';
import {
  createHistoryRecorder,
  type HistoryOperation,
} from '../../../../sim-core/checkers/histories/history.ts';
import { stateUntilDecided } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { linearizableMemory } from '../../../../sim-core/checkers/linearizability/linearizable-memory.ts';
import { judgeHistory } from '../../../../sim-core/checkers/linearizability/linearizable.ts';
import { NEEDS_TIME } from '../../../../sim-core/checkers/claims/memory.ts';
import { toAnyModel } from '../../../../sim-core/checkers/models/all.ts';
import { entryStore } from '../../../../sim-core/checkers/models/entry-store.ts';
import {
  eachEventually,
  eventually,
  onOperationEnd,
} from '../../../../sim-core/checkers/progress/eventually.ts';
import { markVacuity } from '../../../../sim-core/checkers/linearizability/vacuity.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { getSession } from './authors.ts';
import { getField } from './claims.ts';
import {
  A_PUT_SUCCEEDS,
  ACKNOWLEDGED_PUT_OVERWRITTEN,
  ACKNOWLEDGED_UPDATE_LOST,
  EVERYONE_IS_ANSWERED,
  FOUND,
  HALF_DONE,
  NEVER_TWO_SUCCESSFUL_PUTS,
  OK_AND_NOT_DONE,
  PRESENT_ENTRY_NOT_FOUND,
  RIGHT_NODE_OR_ERROR,
  GET_GIVES_UP,
  WRITES_DO_NOT_WAIT,
} from './words/hive-claim-words.ts';
import type { Contents } from '../nodes/rules.ts';
import { nameError } from '../../../../sim-core/trace/words/errors.ts';

/** Errors that mean the hive did not execute the call. */
const RING_ERRORS = ['unstable_hive', 'wrong_peer', 'try_again'];

/**
 * Checks that the calls are linearizable. A call that fails with a ring error says nothing about
 * its entry.
 */
export function rightNodeOrError(contents: Contents): Claim {
  const model = toAnyModel(entryStore);
  const words = { ...RIGHT_NODE_OR_ERROR, historyModel: { model: model.name, initial: contents } };
  const check = (operations: readonly HistoryOperation[]) => {
    const multiEntryCall = operations.find(isMultiEntry);
    if (multiEntryCall)
      return unknown(`${multiEntryCall.name} is not atomic, so it fits no sequential order.`);
    return markVacuity(judgeHistory(model, operations, { initial: contents }), model, operations);
  };
  const memory = linearizableMemory(model, { initial: contents });
  return historyClaim(words, check, {
    ...memory,
    monitor: () => unlessMultiEntry(memory.monitor()),
  });
}

/** Makes the verdict unknown once a multi-entry call has begun. */
function unlessMultiEntry(monitor: Monitor): Monitor {
  let isKnown = true;
  return {
    see(event) {
      if (event.kind === 'begin' && isMultiEntry({ name: event.type })) isKnown = false;
      if (isKnown) monitor.see(event);
    },
    state: () => (isKnown ? (monitor.state?.() ?? null) : 'unknown'),
    verdict: (run) => (isKnown ? monitor.verdict(run) : unknown('A call is not atomic.')),
  };
}

export function getGivesUp(contents: Contents): Claim {
  const words = { fine: 'none failed because the ring changed', none: NONE_EXISTED };
  return checkEachCall(GET_GIVES_UP, words, (call, before) => {
    if (!findEarlierWrite(call, before, contents)) return null;
    if (!RING_ERRORS.includes(call.error)) return 'fine';
    const failed = `${call.node}'s ${call.name} of ${call.key} failed: ${nameError(call.error)}`;
    return { sentence: `${failed}. The entry had not been removed.`, witness: [] };
  });
}

export function presentEntryNotFound(contents: Contents): Claim {
  const words = { fine: 'none got “not found” for an existing entry', none: NONE_EXISTED };
  return checkEachCall(PRESENT_ENTRY_NOT_FOUND, words, (call, before) => {
    const existing = findEarlierWrite(call, before, contents);
    if (!existing) return null;
    if (call.error !== 'alias_not_found') return 'fine';
    const description = `${call.node} got “not found” for ${call.key}`;
    const sentence = `${description}, although it existed and had not been removed.`;
    return { sentence, witness: getWitness(existing) };
  });
}

export function neverTwoSuccessfulPuts(contents: Contents): Claim {
  const words = {
    fine: 'no put of an existing entry succeeded',
    none: 'No client put an existing entry.',
  };
  return checkEachCall(NEVER_TWO_SUCCESSFUL_PUTS, words, (call, before) => {
    const existing = call.name === 'put' && findEarlierWrite(call, before, contents);
    if (!existing) return null;
    if (call.outcome !== 'ok') return 'fine';
    const put = `${call.node}'s put of ${call.key} succeeded`;
    const sentence = `${put}, although it had held ${existing.value} and had not been removed.`;
    return { sentence, witness: getWitness(existing) };
  });
}

/**
 * Violated if a get returns a value that an acknowledged write had already overwritten. Writes are
 * identified by their values. If a value was written several times, for example by a restarted
 * client, its last write counts.
 */
export function acknowledgedUpdateLost(contents: Contents): Claim {
  const words = {
    fine: 'no overwritten value was read',
    none: 'No client read an entry after it had been written.',
  };
  return checkEachCall(ACKNOWLEDGED_UPDATE_LOST, words, (call, before) => {
    if (!isRead(call)) return null;
    const writes = findWrites(call.key, before, contents);
    const done = writes.filter(({ begun, ended }) => begun >= 0 && ended < call.begun);
    if (done.length === 0) return null;
    const read = writes.filter(({ value }) => value === call.value);
    const newer = done.find(({ begun }) => read.every((write) => write.ended < begun));
    if (read.length === 0 || !newer) return 'fine';
    const got = `${call.node} read ${String(call.value)}`;
    const sentence = `${got}, but a later write of ${newer.value} had been acknowledged.`;
    return { sentence, witness: getWitness(newer) };
  });
}

/**
 * Violated if a get returns a value other than that of an earlier acknowledged put. Only valid for
 * entries that are written by `put` alone.
 */
export function acknowledgedPutOverwritten(): Claim {
  const words = {
    fine: 'every value that was put was still there',
    none: 'No client read an entry after it had been put.',
  };
  return checkEachCall(ACKNOWLEDGED_PUT_OVERWRITTEN, words, (call, before) => {
    if (call.name !== 'get' || call.outcome !== 'ok' || isRemoved(call.key, before)) return null;
    const puts = before.filter(({ name, key, outcome, ended }) => {
      return name === 'put' && key === call.key && outcome === 'ok' && ended < call.begun;
    });
    if (puts.length === 0) return null;
    const overwrittenPut = puts.find(({ args }) => args['content'] !== call.value);
    if (!overwrittenPut) return 'fine';
    const put =
      `${overwrittenPut.node}'s put of ` + `${String(overwrittenPut.args['content'])} succeeded`;
    const sentence = `${put} and was never removed, but ${call.node} read ${String(call.value)}.`;
    return { sentence, witness: [overwrittenPut.ended] };
  });
}

/**
 * Violated if a read returns an old value after an earlier read returned a changed entry. Only
 * valid for a call that changes all entries.
 * @param name that call. Unless it removes entries, “not found” shows only that a node is missing.
 */
export function halfDone(contents: Contents, name = 'remove_all'): Claim {
  const words = {
    fine: 'no old value was read after a changed one',
    none: 'No client read an entry after seeing a changed one.',
  };
  return checkEachCall(HALF_DONE, words, (call, before) => {
    const changed = before.find((other) => {
      if (other.outcome !== 'ok' && name !== 'remove_all') return false;
      return isRead(other) && other.ended < call.begun && !readsInitialValue(other, contents);
    });
    if (!isRead(call) || !changed) return null;
    if (!readsInitialValue(call, contents)) return 'fine';
    const other = `${changed.node} saw ${changed.key} changed`;
    const sentence = `${call.node} read the old value ${String(call.value)} after ${other}.`;
    return { sentence, witness: [changed.ended] };
  });
}

/** @param name the call that should change all entries */
export function okAndNotDone(contents: Contents, name: string): Claim {
  const words = {
    fine: 'every acknowledged change was visible',
    none: `No client read an entry after ${name} returned ok.`,
  };
  return checkEachCall(OK_AND_NOT_DONE, words, (call, before) => {
    const done = before.find((other) => {
      return other.name === name && isOkAsAWhole(other) && other.ended < call.begun;
    });
    if (!isRead(call) || !done) return null;
    if (!readsInitialValue(call, contents)) return 'fine';
    const description = `${done.node}'s ${name} returned ok`;
    const sentence =
      `${call.node} read the old ${call.key}, ` + `${String(call.value)}, after ${description}.`;
    return { sentence, witness: [done.ended] };
  });
}

/** True if the call returned ok and, for a batch, none of its operations failed. */
function isOkAsAWhole({ outcome, value }: HistoryOperation): boolean {
  const results = Array.isArray(value) ? (value as readonly { readonly error?: Json }[]) : [];
  return outcome === 'ok' && results.every(({ error = null }) => error === null);
}

function isRead({ name, outcome, error }: HistoryOperation): boolean {
  return name === 'get' && (outcome === 'ok' || error === 'alias_not_found');
}

function readsInitialValue(call: HistoryOperation, contents: Contents): boolean {
  return isRead(call) && call.value === contents[call.key];
}

const MAX_WAIT = ms(100);

export function writesDoNotWait(): Claim {
  return {
    ...WRITES_DO_NOT_WAIT,
    memory: NEEDS_TIME,
    monitor(onBreach) {
      const begun = new Map<string, TraceEvent>();
      let writes = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          if (event.type === 'get') return;
          const id = `${event.node}#${event.n}`;
          if (event.kind === 'begin') begun.set(id, event);
          const start = event.kind === 'end' ? begun.get(id) : undefined;
          if (!start) return;
          if (event.why !== 'info') writes++;
          const took = event.at - start.at;
          if (took <= MAX_WAIT) return;
          const isUnanswered = event.why === 'info' || getField(event, 'error') === 'timeout';
          const replyText = isUnanswered ? 'had no reply' : 'got its reply';
          const time = formatRoundedTime(took);
          const sentence = `${event.node}'s ${event.type} ${replyText} after ${time}.`;
          violation = keepFirst(
            violation,
            violated(sentence, [start.index, event.index]),
            onBreach,
          );
        },
        verdict: () =>
          violation ?? holds(`${count(writes, 'write')} completed, and none waited long.`, writes),
      };
    },
  };
}

export function aPutSucceeds(): Claim {
  const evidence = onOperationEnd(({ name, outcome, node, key, ended }) =>
    name === 'put' && outcome === 'ok' ? holds(`${node} has put ${key}.`, 1, [ended]) : null,
  );
  return eventually(A_PUT_SUCCEEDS, evidence, 'No put returned ok.');
}

/** @param clients the clients that must eventually read the entry */
export function found(clients: readonly NodeId[]): Claim {
  return eachEventually(FOUND, clients, () => ({
    shows: ({ name, outcome }) => name === 'get' && outcome === 'ok',
    fine: () => `${formatList(clients)} read the entry.`,
    otherwise: (who) => `${who} never got the entry’s value.`,
  }));
}

/** @param calls number of calls that each client makes */
export function everyoneIsAnswered(calls: Readonly<Record<NodeId, number>>): Claim {
  return eachEventually(EVERYONE_IS_ANSWERED, Object.keys(calls), () => {
    const replies = new Map<string, number>();
    return {
      shows({ node, outcome, error, request }) {
        // A call whose lookup times out fails without a reply.
        if (outcome === 'info' || error === 'timeout') return false;
        const session = getSession({ node, request });
        replies.set(session, (replies.get(session) ?? 0) + 1);
        return replies.get(session) === calls[node];
      },
      state: () => replies,
      fine: () => `Every planned call of ${formatList(Object.keys(calls))} got a reply.`,
      otherwise: (who) => `Not every planned call of ${who} got a reply.`,
    };
  });
}

// A violation found by a per-call check.

interface Violation {
  readonly sentence: string;
  /** Witness events other than the end of the call. */
  readonly witness: readonly number[];
}

interface VerdictTexts {
  /** Verdict text if every relevant call passes. It follows a prefix such as "4 calls: ". */
  readonly fine: string;
  /** Verdict text if no call is relevant. */
  readonly none: string;
}

const NONE_EXISTED = 'No call accessed an existing entry.';

/**
 * Checks a call that just ended against all calls that began earlier. Returns null if the claim
 * does not apply to the call.
 */
type CallCheck = (
  call: HistoryOperation,
  before: readonly HistoryOperation[],
) => Violation | 'fine' | null;

function checkEachCall(words: ClaimInfo, { fine, none }: VerdictTexts, check: CallCheck): Claim {
  return {
    ...words,
    memory: { eventKinds: ['begin', 'end'] },
    monitor(onBreach) {
      const history = createHistoryRecorder();
      let calls = 0;
      let violation: Judgement | null = null;
      return {
        see(event) {
          const call = history.see(event);
          const found = call && check(call, history.operations);
          if (!found) return;
          calls++;
          if (found === 'fine') return;
          violation = keepFirst(
            violation,
            violated(found.sentence, [...found.witness, event.index]),
            onBreach,
          );
        },
        state: () => stateUntilDecided(violation, history.fullState()),
        verdict() {
          if (violation) return { ...violation, premises: calls };
          return holds(calls === 0 ? none : `${count(calls, 'call')}: ${fine}.`, calls);
        },
      };
    },
  };
}

interface EntryWrite {
  readonly value: string;
  readonly begun: number;
  readonly ended: number;
}

/**
 * Returns the last write that ended before the call began, unless the entry may have been removed.
 */
function findEarlierWrite(
  call: HistoryOperation,
  history: readonly HistoryOperation[],
  contents: Contents,
): EntryWrite | undefined {
  if (isRemoved(call.key, history)) return undefined;
  return findWrites(call.key, history, contents).findLast(({ ended }) => ended < call.begun);
}

/** True if any call may have removed the entry, including a removal that arrived too late. */
function isRemoved(alias: string, history: readonly HistoryOperation[]): boolean {
  return history.some((call) => {
    const isRemovalOfAlias = call.key === alias && REMOVALS.includes(call.name);
    return isRemovalOfAlias || isMultiEntry(call);
  });
}

const REMOVALS = ['remove', 'remove_if', 'get_remove'];

/** True for `remove_all` and for a batch, which can change any entry. */
function isMultiEntry({ name }: Pick<HistoryOperation, 'name'>): boolean {
  return name === 'remove_all' || name === 'run_batch';
}

/** Returns an entry's initial value followed by its writes. */
function findWrites(
  alias: string,
  history: readonly HistoryOperation[],
  contents: Contents,
): EntryWrite[] {
  const initial = contents[alias];
  const first = initial === undefined ? [] : [{ value: initial, begun: -1, ended: -1 }];
  const writes = history.filter(({ key, args, outcome }) => {
    return key === alias && 'content' in args && outcome !== 'fail';
  });
  const written = writes.map(({ args, begun, ended }) => {
    return { value: String(args['content']), begun, ended };
  });
  return [...first, ...written];
}

function getWitness({ ended }: EntryWrite): number[] {
  return ended < 0 ? [] : [ended];
}
