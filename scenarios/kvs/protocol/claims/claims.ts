/**
 * Checks of the key-value store's contract (`CONTRACT`). The root broker (rank 0) is authoritative,
 * all other ranks are caches whose version never decreases, and a client can wait for a known
 * version.
 */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import {
  holds,
  reportFirst,
  violated,
  type BreachListener,
  type Claim,
} from '../../../../sim-core/checkers/claims/claim.ts';
import { firstBreach } from '../../../../sim-core/checkers/claims/first-breach.ts';
import { createHistoryRecorder } from '../../../../sim-core/checkers/histories/history.ts';
import { serializeState, projectMap } from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { judgeMissingEvent } from '../../../../sim-core/checkers/progress/eventually.ts';
import {
  RequestLedger,
  type RequestRecord,
} from '../../../../sim-core/checkers/histories/requests.ts';
import { sessionGuarantee } from '../../../../sim-core/checkers/sessions/claims.ts';
import { withEventFilter } from '../../../../sim-core/checkers/claims/event-filter.ts';
import {
  toWitness,
  readFact,
  type FactFields,
} from '../../../../sim-core/checkers/claims/stated.ts';
import { watchGuarantee } from '../../../../sim-core/checkers/watches/claims.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import {
  APPEND_STREAM_IS_A_PREFIX,
  EACH_COMMIT_ANSWERED_ONCE,
  MONOTONIC_READS,
  READ_YOUR_WRITES,
  ROOT_SEQ_NEVER_DECREASES,
  WAIT_VERSION_NEVER_EARLY,
  WATCH_IN_COMMIT_ORDER,
} from './words/claim-words.ts';
import { PRIMARY } from '../nodes/messages.ts';

/** Returns all claims of the contract. */
export function contract(): readonly Claim[] {
  return [
    rootSeqNeverDecreases(),
    eachCommitAnsweredOnce(),
    sessionGuarantee(READ_YOUR_WRITES, 'read your writes', 'the store'),
    sessionGuarantee(MONOTONIC_READS, 'monotonic reads', 'the store'),
    waitVersionNeverEarly(),
    watchGuarantee(WATCH_IN_COMMIT_ORDER, 'ordered'),
    appendStreamIsAPrefix(),
  ].map(restrictToPrimary);
}

/**
 * Restricts a claim to the primary namespace. Versions are per namespace, and any other namespace
 * starts counting again if it is recreated. A read at an explicit root belongs to no namespace.
 */
function restrictToPrimary(claim: Claim): Claim {
  return withEventFilter(claim, (event) => getStore(event) === PRIMARY);
}

/** An event without a store applies to all stores. */
function getStore(event: TraceEvent): string | undefined {
  const read = readFact(event, 'read');
  if (read) return read.store;
  const fact =
    readFact(event, 'committed') ?? readFact(event, 'adopted') ?? readFact(event, 'watches');
  return fact?.store ?? PRIMARY;
}

function rootSeqNeverDecreases(): Claim {
  return firstBreach(ROOT_SEQ_NEVER_DECREASES, 'A rank adopted a newer root', () => {
    const roots = new Map<NodeId, { version: number; event: number }>();
    return {
      eventKinds: ['adopted', 'crash'],
      state: () => projectMap(roots, ({ version }) => version),
      see(event) {
        // A restarted rank recovers the last version on disk.
        if (event.kind === 'crash') roots.delete(event.node);
        const adopted = readFact(event, 'adopted');
        if (!adopted) return null;
        const { version } = adopted;
        const before = roots.get(event.node);
        roots.set(event.node, { version, event: event.index });
        if (!before || before.version < version) return 'fine';
        const sentence = `${event.node} went back from version ${before.version} to ${version}.`;
        return violated(sentence, [before.event, event.index]);
      },
    };
  });
}

/**
 * Violated if a wait for a version ends before the rank has that version. The `read` fact gives the
 * rank's version at the time of the response.
 */
function waitVersionNeverEarly(): Claim {
  return firstBreach(WAIT_VERSION_NEVER_EARLY, 'A client waited for a version and got it', () => {
    const history = createHistoryRecorder();
    const versions = new Map<string, number>();
    return {
      eventKinds: ['begin', 'end', 'read'],
      state: () => [history, versions],
      see(event) {
        const read = readFact(event, 'read');
        if (read) versions.set(event.request, read.version);
        const ended = history.see(event);
        if (ended?.name !== 'wait_version' || ended.outcome !== 'ok') return null;
        const wanted = Number(ended.args['rootseq']);
        const actual = versions.get(ended.request);
        if (actual === undefined) return null;
        if (wanted <= actual) return 'fine';
        const sentence = `${ended.node} waited for version ${wanted}, but resumed at ${actual}.`;
        return violated(sentence, [ended.begun, ended.ended]);
      },
    };
  });
}

/**
 * Violated if a watcher's concatenated responses are not a prefix of the key's value in that
 * version.
 */
function appendStreamIsAPrefix(): Claim {
  return firstBreach(APPEND_STREAM_IS_A_PREFIX, 'A broker sent appended data', () => {
    const commits: (FactFields<'committed'> & { readonly event: number })[] = [];
    const received = new Map<string, string>();
    return {
      eventKinds: ['committed', 'watches', 'observed'],
      state: () => [commits.map(({ key, version, value }) => [key, version, value]), received],
      see(event) {
        const committed = readFact(event, 'committed');
        if (committed) commits.push({ ...committed, event: event.index });
        const watches = readFact(event, 'watches');
        if (watches?.pieces) received.set(watches.watcher, '');
        const observed = readFact(event, 'observed');
        const before = observed && received.get(observed.watcher);
        if (!observed || before === undefined || before === null) return null;
        const { watcher, key, version, value } = observed;
        const all = `${before}${String(value)}`;
        received.set(watcher, all);
        const last = commits.findLast(
          (entry) => entry.version <= version && `${key}.`.startsWith(`${entry.key}.`),
        );
        // A commit that replaced the key's directory does not record the key's value.
        if (last?.key !== key || String(last.value).startsWith(all)) return 'fine';
        const [got, stored] = [all, String(last.value)].map(formatLines);
        const sentence = `${watcher} was sent ${got}, but ${key} was ${stored}.`;
        return violated(sentence, [last.event, event.index]);
      },
    };
  });
}

/** Fits the lines of a log into a sentence. */
function formatLines(text: string): string {
  return text.includes('\n') ? `“${text.trimEnd().replaceAll('\n', ', ')}”` : text;
}

/**
 * Returns the contract for a user's commands. A paused client may send a commit before it learns
 * that its connection has broken, so the break counts again when the client reports it.
 */
export function consoleContract(): Claim[] {
  const used = contract().filter(({ name }) => name !== WAIT_VERSION_NEVER_EARLY.name);
  return used.map((claim) => {
    if (claim.name !== EACH_COMMIT_ANSWERED_ONCE.name) return claim;
    const monitor = (onBreach?: BreachListener) => {
      const inner = claim.monitor(onBreach);
      const see = (event: TraceEvent) => {
        inner.see(event);
        const isReset = event.kind === 'end' && getFields(event.data)['error'] === 'ECONNRESET';
        if (isReset) inner.see({ ...event, kind: 'linkDown' });
      };
      return { see, verdict: inner.verdict.bind(inner) };
    };
    return { ...EACH_COMMIT_ANSWERED_ONCE, isFinal: true, monitor };
  });
}

function eachCommitAnsweredOnce(): Claim {
  return {
    ...EACH_COMMIT_ANSWERED_ONCE,
    memory: { eventKinds: ['begin', 'send', 'duplicate', 'committed', 'crash', 'linkDown'] },
    monitor(onBreach) {
      const requests = new RequestLedger();
      const committedRequests = new Set<string>();
      const cutOff = new Map<NodeId, number>();
      // An asynchronous commit has no operation, so its `committed` fact identifies it.
      const isCommit = ({ request, operation, copies }: RequestRecord) =>
        copies.length > 0 &&
        (operation ? COMMITS.includes(operation.name) : committedRequests.has(request));
      // A client that has since crashed or lost its broker cannot get a response.
      const isWaiting = ({ client, asked }: RequestRecord) => (cutOff.get(client) ?? -1) < asked;
      return {
        see(event) {
          requests.see(event);
          const { kind, node, index, request } = event;
          if (readFact(event, 'committed')) committedRequests.add(request);
          if (kind === 'crash' || kind === 'linkDown') cutOff.set(node, index);
        },
        state: () => {
          const summaries = requests.all.map((record) => {
            const { request, client, operation, copies } = record;
            const responses = Math.min(findResponses(record).length, 2);
            return [
              request,
              [client, operation?.name, copies.length > 0, responses, isWaiting(record)],
            ] as const;
          });
          return serializeState([new Map(summaries), committedRequests]);
        },
        verdict(run) {
          const commits = requests.all.filter(isCommit);
          const premises = commits.length;
          const duplicated = commits.filter((commit) => findResponses(commit).length > 1);
          const first = reportFirst(
            duplicated,
            onBreach,
            (one) => violated(describeResponses(one), getWitness(one), premises),
            ({ request }) => request,
          );
          if (first) return first;
          const pending = commits.find(
            (entry) => findResponses(entry).length === 0 && isWaiting(entry),
          );
          if (pending)
            return judgeMissingEvent(describeResponses(pending), run, {
              witness: getWitness(pending),
              premises,
            });
          return holds(summarizeResponses(commits), premises);
        },
      };
    },
  };
}

/** A user's commit has the name of its command. */
const COMMITS: readonly string[] = ['commit', 'put', 'launch'];

function findResponses({ copies }: RequestRecord): readonly number[] {
  return copies.filter(({ direction }) => direction === 'back').map(({ event }) => event);
}

function getWitness(commit: RequestRecord): number[] {
  const done = commit.executed.map(({ event }) => event);
  return toWitness([commit.asked, ...done, ...findResponses(commit)]);
}

function describeResponses(commit: RequestRecord): string {
  const { client, operation } = commit;
  const subject = operation ? `${operation.name} of ${operation.key}` : 'commit';
  const times = findResponses(commit).length;
  return `${client}'s ${subject} got ${times === 0 ? 'no response' : `${times} responses`}.`;
}

function summarizeResponses(commits: readonly RequestRecord[]): string {
  if (commits.length === 0) return 'There was no commit.';
  const unanswered = commits.filter((commit) => findResponses(commit).length === 0).length;
  if (unanswered === 0)
    return `${count(commits.length, 'commit')}, each with exactly one response.`;
  return (
    `No commit got two responses. ${count(unanswered, 'commit')} got none, ` +
    'but the client crashed or lost a connection.'
  );
}
