/** Claims about the query states in Redis and the processes that write them. */
import { formatEach } from '../../../../sim-core/base/text/format.ts';
import { holds, violated, type Claim } from '../../../../sim-core/checkers/claims/claim.ts';
import { firstBreach } from '../../../../sim-core/checkers/claims/first-breach.ts';
import {
  serializeState,
  projectMap,
  toKeySet,
} from '../../../../sim-core/checkers/claims/monitor-state.ts';
import { judgeMissingEvent } from '../../../../sim-core/checkers/progress/eventually.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import {
  ACCEPTED_AND_NEVER_RUN,
  FAILED_THOUGH_THERE,
  NEVER_RUN_AGAIN,
  OLD_OWNER_ENDS_NEW_RUN,
  TWO_OWNERS,
} from './claim-words.ts';

/**
 * Returns the query, its new state and the writing process, or null if the event is not a state
 * change.
 */
function parseStateChange(event: TraceEvent) {
  const committed = readFact(event, 'committed');
  const [, query] = /^(.+)-state$/.exec(committed?.key ?? '') ?? [];
  if (!committed || query === undefined) return null;
  // `A:12` is A's twelfth request.
  return { query, state: committed.value, by: event.request.split(':')[0] ?? '' };
}

interface Run {
  readonly by: string;
  readonly event: number;
}

function describeEndedByOwner(times: number): string {
  return `${formatEach(times, 'run', 'ended by the process that started it')}.`;
}

export function oldOwnerEndsNewRun(): Claim {
  return firstBreach(OLD_OWNER_ENDS_NEW_RUN, describeEndedByOwner, () => {
    const runs = new Map<string, Run>();
    return {
      eventKinds: ['committed'],
      state: () => projectMap(runs, ({ by }) => by),
      see(event) {
        const change = parseStateChange(event);
        if (!change) return null;
        const { query, state, by } = change;
        if (state === 'executing') runs.set(query, { by, event: event.index });
        const run = runs.get(query);
        if (!run || (state !== 'completed' && state !== 'errored')) return null;
        if (run.by === by) return 'fine';
        const sentence = `${by} marks ${query} as ${state}, but ${run.by} started the last run.`;
        return violated(sentence, [run.event, event.index]);
      },
    };
  });
}

function describeSingleOwner(times: number): string {
  // The same table is created again after a rollback, so a count would mislead.
  if (times > 1) return 'Each table was created by one process at a time.';
  return `${formatEach(times, 'table', 'created by one process at a time')}.`;
}

/** Returns the process in a job's name: "A" for "A: Q". */
function getProcess(by: string): string {
  return by.split(': ')[0] ?? by;
}

/** Detects a process that starts creating a table before another has finished creating it. */
export function twoOwners(): Claim {
  return firstBreach(TWO_OWNERS, describeSingleOwner, () => {
    const creators = new Map<string, string>();
    const began = new Map<string, TraceEvent>();
    return {
      eventKinds: ['wants', 'holds', 'releases', 'crash'],
      state: () => creators,
      see(event) {
        const { kind, node, part, index } = event;
        // A crash of the database ends every transaction.
        if (kind === 'crash' && [...began.values()].some((one) => one.node === node))
          creators.clear();
        const request = readFact(event, 'wants') ?? readFact(event, 'holds');
        if (kind === 'fact' && event.type === 'releases') {
          const released = readFact(event, 'releases');
          if (released && creators.get(released.resource) === released.by)
            creators.delete(released.resource);
        }
        if (!request?.resource.startsWith('table ') || request.mode === 'shared') return null;
        const { resource, by = `${node}/${part}` } = request;
        const other = creators.get(resource);
        if (other === undefined || other === by) {
          creators.set(resource, by);
          began.set(resource, event);
          return 'fine';
        }
        const [one, next] = [other, by].map(getProcess);
        const sentence = `${one} is creating ${resource}, and ${next} starts creating it too.`;
        return violated(sentence, [began.get(resource)?.index ?? index, index]);
      },
    };
  });
}

/**
 * Returns the query whose table a statement releases, or ''. The rollback after a broken connection
 * belongs to no request.
 */
function findCommittedTable(event: TraceEvent): string {
  const released = readFact(event, 'releases');
  if (released?.mode !== 'exclusive' || event.request === '') return '';
  return /^table (.+)$/.exec(released.resource)?.[1] ?? '';
}

export function failedThoughThere(): Claim {
  return {
    ...FAILED_THOUGH_THERE,
    memory: { eventKinds: ['committed', 'executed', 'releases'], isAboutTheEnd: true },
    monitor() {
      const states = new Map<string, { readonly state: unknown; readonly event: number }>();
      const computed = new Map<string, number>();
      const done = new Map<string, number>();
      return {
        see(event) {
          const change = parseStateChange(event);
          if (change) states.set(change.query, { state: change.state, event: event.index });
          const request = readFact(event, 'executed')?.request;
          if (request !== undefined) computed.set(request, event.index);
          const table = findCommittedTable(event);
          const result = computed.get(table);
          if (result !== undefined) done.set(table, result);
        },
        state: () =>
          serializeState([
            projectMap(states, ({ state }) => state === 'errored' || undefined),
            toKeySet(computed),
            toKeySet(done),
          ]),
        verdict() {
          const failed = [...states].find(([query, { state }]) => {
            return state === 'errored' && done.has(query);
          });
          if (!failed) {
            const sentence = `${formatEach(states.size, 'query', 'not wrongly marked as failed')}.`;
            return holds(states.size === 0 ? 'The registry is empty.' : sentence, states.size);
          }
          const [query, { event }] = failed;
          const witness = [done.get(query) ?? event, event].toSorted((a, b) => a - b);
          return violated(`${query} has a result, but is marked as failed.`, witness);
        },
      };
    },
  };
}

/** @param operation the operation that submits a query */
export function acceptedAndNeverRun(operation = 'store'): Claim {
  return {
    ...ACCEPTED_AND_NEVER_RUN,
    memory: { eventKinds: ['begin', 'end', 'executed'], isAboutTheEnd: true },
    monitor() {
      const accepted = new Map<string, number>();
      const keys = new Map<string, string>();
      const done = new Set<string>();
      return {
        see(event) {
          const { kind, type, node, n, why, index, data } = event;
          const id = `${node} ${n}`;
          const { key = '' } = (data ?? {}) as { readonly key?: string };
          if (kind === 'begin' && type === operation) keys.set(id, key);
          const query = kind === 'end' && why === 'ok' ? keys.get(id) : undefined;
          if (query !== undefined) accepted.set(query, index);
          const request = readFact(event, 'executed')?.request;
          if (request !== undefined) done.add(request);
        },
        state: () => serializeState([keys, toKeySet(accepted), done]),
        verdict(run) {
          const neverRun = [...accepted].find(([query]) => !done.has(query));
          if (!neverRun) {
            const sentence = `${formatEach(accepted.size, 'query', 'accepted and computed')}.`;
            return holds(accepted.size === 0 ? 'No query was accepted.' : sentence, accepted.size);
          }
          const [query, event] = neverRun;
          return judgeMissingEvent(`${query} was accepted but never computed.`, run, {
            witness: [event],
          });
        },
      };
    },
  };
}

/** Violated if a submission that follows a failure is accepted, but starts no run. */
export function neverRunAgain(): Claim {
  return {
    ...NEVER_RUN_AGAIN,
    memory: { eventKinds: ['begin', 'end', 'committed'], isAboutTheEnd: true },
    monitor() {
      /** The failed queries that have not run since, and their submissions and acceptances. */
      const failed = new Set<string>();
      const submitted = new Map<string, string>();
      const accepted = new Map<string, number>();
      let reruns = 0;
      return {
        see(event) {
          const { kind, type, node, why, index, data } = event;
          const change = parseStateChange(event);
          if (change?.state === 'errored') failed.add(change.query);
          if (change?.state === 'executing' && failed.delete(change.query)) {
            accepted.delete(change.query);
            for (const [client, query] of submitted)
              if (query === change.query) submitted.delete(client);
            reruns++;
          }
          if (type !== 'run') return;
          const { key = '' } = (data ?? {}) as { readonly key?: string };
          if (kind === 'begin' && failed.has(key)) submitted.set(node, key);
          const query = kind === 'end' && why === 'ok' ? submitted.get(node) : undefined;
          if (query !== undefined) accepted.set(query, index);
        },
        state: () => serializeState([failed, submitted, toKeySet(accepted)]),
        verdict(run) {
          const [[query, event] = ['', -1]] = accepted;
          if (accepted.size > 0) {
            return judgeMissingEvent(`${query} was accepted again, but not rerun.`, run, {
              witness: [event],
            });
          }
          return holds(
            reruns === 0 ? 'No failed query was accepted again.' : 'The failed query ran again.',
            reruns,
          );
        },
      };
    },
  };
}
