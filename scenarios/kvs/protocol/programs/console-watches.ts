/**
 * The watches of a client that follows a user's commands. Each notification becomes a note for the
 * user, and a `believes` fact for the claims in `console-claims.ts`.
 */
import { formatList } from '../../../../sim-core/base/text/format.ts';
import type { Effect } from '../../../../sim-core/kernel/parts/effects.ts';
import type { Fact } from '../../../../sim-core/kernel/parts/facts.ts';
import type { HandlerResult } from '../../../../sim-core/kernel/parts/machine.ts';
import { cancel, errorName, type Response } from '../flux/index.ts';
import * as kvs from '../nodes/calls.ts';
import { normalizeKey } from '../nodes/treeobj.ts';
import { nameError } from '../../../../sim-core/trace/words/errors.ts';

export const LATEST_JOB = 'job.latest';
export const EVENTLOG = 'eventlog';
export const JOB_STATES: readonly string[] = ['reserved', 'running', 'complete'];

/** Prefixes of `about` in this client's facts. */
export const ABOUT = { key: 'watch of ', state: 'state in ' } as const;

export type Watches = {
  readonly watches: readonly Watch[];
  /** Number of futures so far. Each watch request gets a new one. */
  readonly futures: number;
};

type Watch = {
  readonly key: string;
  /** `jobs` is the first watch of a chain. It starts a `state` watch for each new job. */
  readonly role: 'key' | 'jobs' | 'state' | 'log';
  readonly future: string;
  /** The last value received, or null. */
  readonly last: string | null;
};

export type WatchResponse = Response & { readonly future: string };

export function toStateKey(job: string): string {
  return `job.${job}.state`;
}

export function note(text: string): Effect {
  return { type: 'note', params: text };
}

export function addWatch(client: Watches, wanted: Pick<Watch, 'key' | 'role'>): HandlerResult {
  const { key, role } = wanted;
  if (client.watches.some((one) => one.key === key && one.role === role))
    return { changes: null, effects: [note(`already watching ${key}`)] };
  const futures = client.futures + 1;
  const watch = { ...wanted, future: `watch ${futures}`, last: null };
  const text = role === 'state' ? `chained a watch of ${key}` : `watching ${key}`;
  return {
    changes: { futures, watches: [...client.watches, watch] },
    effects: [note(text), ...reportValue(watch, null), sendWatch(watch)],
  };
}

/** Cancelling the first watch of a chain cancels the whole chain. */
export function cancelWatches({ watches }: Watches, key: string): HandlerResult {
  const isChain = watches.some((one) => one.key === key && one.role === 'jobs');
  const ended = watches.filter((one) => one.key === key || (isChain && one.role === 'state'));
  const text = ended.length === 0 ? `not watching ${key}` : `cancelled its watch of ${key}`;
  return {
    changes: { watches: watches.filter((one) => !ended.includes(one)) },
    effects: [note(text), ...ended.flatMap((one) => [...reportEnd(one), sendCancel(one.future)])],
  };
}

/** A broker forgets a client's watches when their connection breaks. */
export function restartWatches(client: Watches): HandlerResult {
  const watches = client.watches.map((one, index) => {
    return { ...one, future: `watch ${client.futures + index + 1}` };
  });
  const futures = client.futures + watches.length;
  return { changes: { watches, futures }, effects: watches.map(sendWatch) };
}

export function receiveNotification(client: Watches, response: WatchResponse): HandlerResult {
  const { future, errnum } = response;
  const watch = client.watches.find((one) => one.future === future);
  // A handle that is reconnecting drops a cancel, so a cancelled watch may still be running.
  if (!watch) return { changes: null, effects: errnum === 0 ? [sendCancel(future)] : [] };
  const others = client.watches.filter((one) => one !== watch);
  if (errnum !== 0) {
    const text = `lost its watch of ${watch.key}: ${nameError(errorName(errnum))}`;
    return { changes: { watches: others }, effects: [note(text), ...reportEnd(watch)] };
  }
  const last = kvs.getText(response);
  const watches = client.watches.map((one) => (one === watch ? { ...one, last } : one));
  const verb = watch.role === 'log' ? 'has the line' : 'is';
  const notified = [
    note(`notified that ${watch.key} ${verb} ${last}`),
    ...reportValue(watch, last),
  ];
  // The first response names a job that is older than the chain.
  if (watch.role === 'jobs' && watch.last !== null && watch.last !== last) {
    const key = normalizeKey(toStateKey(last));
    const { changes, effects } = addWatch({ ...client, watches }, { role: 'state', key });
    return { changes: { watches, ...changes }, effects: [...notified, ...effects] };
  }
  if (watch.role !== 'state') return { changes: { watches }, effects: notified };
  const effects = [...notified, ...noteMissedStates(watch, last)];
  if (last !== JOB_STATES.at(-1)) return { changes: { watches }, effects };
  return { changes: { watches: others }, effects: [...effects, sendCancel(future)] };
}

function noteMissedStates({ key, last }: Watch, state: string): Effect[] {
  const reached = Math.max(0, JOB_STATES.indexOf(state));
  const missed = JOB_STATES.slice(JOB_STATES.indexOf(last ?? '') + 1, reached);
  if (missed.length === 0) return [];
  const why = last === null ? 'its chained watch started too late' : 'its watch skipped ahead';
  return [note(`never saw that ${key} was ${formatList(missed)}: ${why}`)];
}

function sendWatch({ future, key, role }: Watch): Effect {
  const flags = role === 'log' ? (['WATCH_APPEND'] as const) : [];
  return { type: 'call', params: kvs.watch(future, key, ['WAITCREATE', ...flags]) };
}

function sendCancel(future: string): Effect {
  return { type: 'call', params: cancel(future) };
}

/** @param value null before the first notification */
function reportValue({ key, role }: Watch, value: string | null): Effect[] {
  if (role !== 'key' && role !== 'state') return [];
  return [report({ fact: 'believes', about: `${ABOUT[role]}${key}`, value })];
}

function reportEnd({ key, role }: Watch): Effect[] {
  if (role !== 'key') return [];
  return [report({ fact: 'noticed', about: `${ABOUT.key}${key}`, value: 'ended' })];
}

function report(fact: Fact): Effect {
  return { type: 'fact', params: [fact] };
}
