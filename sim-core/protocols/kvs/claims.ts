/**
 * Checks of the KVS contract (`CONTRACT`). Rank 0 is authoritative, all other ranks are caches
 * whose version never decreases, and a client can wait for a known version.
 */
import type { NodeId } from '../../base/names.ts';
import { count } from '../../base/numbers-in-words.ts';
import { holds, violated, type Claim } from '../../checkers/claim.ts';
import { firstBreach } from '../../checkers/first-breach.ts';
import { gatherHistory } from '../../checkers/history.ts';
import { asData, byKey } from '../../checkers/kept.ts';
import { notYet } from '../../checkers/progress/eventually.ts';
import { Requests, type RequestRecord } from '../../checkers/requests.ts';
import { sessionGuarantee } from '../../checkers/sessions/guaranteed.ts';
import { shownOnly } from '../../checkers/shown-only.ts';
import { inOrder, stated, type Stated } from '../../checkers/stated.ts';
import { watchGuarantee } from '../../checkers/watches/faithful.ts';
import type { TraceEvent } from '../../trace/event.ts';
import {
  APPEND_STREAM_IS_A_PREFIX,
  EACH_COMMIT_ANSWERED_ONCE,
  MONOTONIC_READS,
  READ_YOUR_WRITES,
  ROOT_SEQ_NEVER_DECREASES,
  WAIT_VERSION_NEVER_EARLY,
  WATCH_IN_COMMIT_ORDER,
} from './claim-words.ts';
import { PRIMARY } from './messages.ts';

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
  ].map(ofPrimary);
}

/**
 * Restricts a claim to the primary namespace. Versions are per namespace, and any other namespace
 * starts counting again if it is recreated. A read at an explicit root belongs to no namespace.
 */
function ofPrimary(claim: Claim): Claim {
  return shownOnly(claim, (event) => storeOf(event) === PRIMARY);
}

/** An event without a store applies to all stores. */
function storeOf(event: TraceEvent): string | undefined {
  const read = stated(event, 'read');
  if (read) return read.store;
  const said = stated(event, 'committed') ?? stated(event, 'adopted') ?? stated(event, 'watches');
  return said?.store ?? PRIMARY;
}

function rootSeqNeverDecreases(): Claim {
  return firstBreach(ROOT_SEQ_NEVER_DECREASES, 'A rank adopted a newer root', () => {
    const roots = new Map<NodeId, { version: number; event: number }>();
    return {
      eventKinds: ['adopted', 'crash'],
      state: () => byKey(roots, ({ version }) => version),
      see(event) {
        // A restarted rank recovers the last version on disk.
        if (event.kind === 'crash') roots.delete(event.node);
        const adopted = stated(event, 'adopted');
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

/** The `read` fact has the rank's version at the time of the response. */
function waitVersionNeverEarly(): Claim {
  return firstBreach(WAIT_VERSION_NEVER_EARLY, 'A client waited for a version and got it', () => {
    const history = gatherHistory();
    const versions = new Map<string, number>();
    return {
      eventKinds: ['begin', 'end', 'read'],
      state: () => [history, versions],
      see(event) {
        const read = stated(event, 'read');
        if (read) versions.set(event.request, read.version);
        const ended = history.see(event);
        if (ended?.name !== 'wait_version' || ended.outcome !== 'ok') return null;
        const [wanted, had] = [Number(ended.args['rootseq']), versions.get(ended.request)];
        if (had === undefined) return null;
        if (wanted <= had) return 'fine';
        const sentence = `${ended.node} waited for version ${wanted}, but resumed at ${had}.`;
        return violated(sentence, [ended.begun, ended.ended]);
      },
    };
  });
}

/** Compares a watcher's responses so far with the key's value in that version. */
function appendStreamIsAPrefix(): Claim {
  return firstBreach(APPEND_STREAM_IS_A_PREFIX, 'A watcher received appended data', () => {
    const commits: (Stated<'committed'> & { readonly event: number })[] = [];
    const told = new Map<string, string>();
    return {
      eventKinds: ['committed', 'watches', 'observed'],
      state: () => [commits.map(({ key, version, value }) => [key, version, value]), told],
      see(event) {
        const committed = stated(event, 'committed');
        if (committed) commits.push({ ...committed, event: event.index });
        const watches = stated(event, 'watches');
        if (watches?.pieces) told.set(watches.watcher, '');
        const observed = stated(event, 'observed');
        const before = observed && told.get(observed.watcher);
        if (!observed || before === undefined || before === null) return null;
        const { watcher, key, version, value } = observed;
        const all = `${before}${String(value)}`;
        told.set(watcher, all);
        const last = commits.findLast(
          (one) => one.version <= version && `${key}.`.startsWith(`${one.key}.`),
        );
        // A commit that replaced the key's directory does not record the key's value.
        if (last?.key !== key || String(last.value).startsWith(all)) return 'fine';
        const sentence = `${watcher} received ${all}, but ${key} was ${String(last.value)}.`;
        return violated(sentence, [last.event, event.index]);
      },
    };
  });
}

function eachCommitAnsweredOnce(): Claim {
  return {
    ...EACH_COMMIT_ANSWERED_ONCE,
    memory: { eventKinds: ['begin', 'send', 'duplicate', 'committed', 'crash', 'linkDown'] },
    monitor() {
      const requests = new Requests();
      const made = new Set<string>();
      const cutOff = new Map<NodeId, number>();
      // An asynchronous commit has no operation, so its `committed` fact identifies it.
      const isCommit = ({ request, operation, copies }: RequestRecord) =>
        copies.length > 0 && (operation ? COMMITS.includes(operation.name) : made.has(request));
      // A client that has since crashed or lost its broker cannot get a response.
      const isWaiting = ({ client, asked }: RequestRecord) => (cutOff.get(client) ?? -1) < asked;
      return {
        see(event) {
          requests.see(event);
          const { kind, node, index, request } = event;
          if (stated(event, 'committed')) made.add(request);
          if (kind === 'crash' || kind === 'linkDown') cutOff.set(node, index);
        },
        state: () => {
          const kept = requests.all.map((record) => {
            const { request, client, operation, copies } = record;
            const answers = Math.min(answersTo(record).length, 2);
            return [
              request,
              [client, operation?.name, copies.length > 0, answers, isWaiting(record)],
            ] as const;
          });
          return asData([new Map(kept), made]);
        },
        verdict(run) {
          const commits = requests.all.filter(isCommit);
          const premises = commits.length;
          const again = commits.find((commit) => answersTo(commit).length > 1);
          if (again) return violated(answeredWords(again), witnessOf(again), premises);
          const left = commits.find((one) => answersTo(one).length === 0 && isWaiting(one));
          if (left) return notYet(answeredWords(left), run, { witness: witnessOf(left), premises });
          const all = `${count(premises, 'commit')}, each with exactly one response.`;
          return holds(premises === 0 ? 'There was no commit.' : all, premises);
        },
      };
    },
  };
}

const COMMITS: readonly string[] = ['commit', 'fence'];

function answersTo({ copies }: RequestRecord): readonly number[] {
  return copies.filter(({ direction }) => direction === 'back').map(({ event }) => event);
}

function witnessOf(commit: RequestRecord): number[] {
  const done = commit.executed.map(({ event }) => event);
  return inOrder([commit.asked, ...done, ...answersTo(commit)]);
}

function answeredWords(commit: RequestRecord): string {
  const { client, operation } = commit;
  const what = operation ? `${operation.name} of ${operation.key}` : 'commit';
  const times = answersTo(commit).length;
  return `${client}'s ${what} got ${times === 0 ? 'no response' : `${times} responses`}.`;
}
