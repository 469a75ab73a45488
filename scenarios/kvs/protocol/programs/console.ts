/**
 * A KVS client that follows a user's commands. Commits and lookups wait in a queue. Watches start
 * at once, and start again after a reconnect. The watches' rules are in `console-watches.ts`.
 */
import type { CommandInput, CommandSpecs } from '../../../../sim-core/kernel/parts/command-spec.ts';
import type { Effect } from '../../../../sim-core/kernel/parts/effects.ts';
import {
  defineMachine,
  handle,
  type HandlerResult,
} from '../../../../sim-core/kernel/parts/machine.ts';
import { definePart, type Part } from '../../../../sim-core/kernel/parts/part.ts';
import { COMMS_ERROR, invoke, reconnect, type HandleResult } from '../flux/index.ts';
import * as kvs from '../nodes/calls.ts';
import type { Op } from '../nodes/transaction.ts';
import { normalizeKey } from '../nodes/treeobj.ts';
import * as watching from './console-watches.ts';
import { EVENTLOG, JOB_STATES, LATEST_JOB, note, toStateKey } from './console-watches.ts';

export type ConsoleClient = watching.Watches & {
  readonly self: string;
  /** The first request is in progress. */
  readonly queue: readonly QueuedRequest[];
  /** Number of the last job. It starts at 1000 after a restart, so that no name is used twice. */
  readonly jobs: number;
};

type QueuedRequest = {
  /** The first operation of a command has the command's name. */
  readonly operation: 'put' | 'get' | 'launch' | 'commit';
  readonly key: string;
  readonly value?: string;
  /** Set for the commits of `launch`. */
  readonly job?: string;
};

type Input = CommandInput | HandleResult | watching.WatchResponse | { type: typeof COMMS_ERROR };

const KEY = { name: 'key', example: 'cpu' };

export const CONSOLE_CONTENTS = { [KEY.example]: '0', [LATEST_JOB]: 'none' };

const COMMANDS: CommandSpecs = {
  put: { about: 'Commits a value', args: [KEY, { name: 'value', example: '#' }] },
  get: { about: 'Looks up a key', args: [KEY] },
  watch: { about: 'Watches a key', args: [KEY] },
  unwatch: { about: 'Cancels the watch of a key', args: [KEY] },
  chain: { about: 'Watches for new jobs, and then chains a watch of each job’s state', args: [] },
  launch: { about: 'Creates a job and commits its three states', args: [] },
  follow: { about: 'Watches the log to which every job’s states are appended', args: [] },
};

/** @param syncs true if rank 0 writes a checkpoint before it acknowledges a commit */
export function kvsConsole(syncs: boolean): Part {
  const options = { syncs };
  return definePart({
    name: 'program',
    machine,
    options,
    timers: {},
    durable: [],
    commands: COMMANDS,
  });
}

type Client = ConsoleClient & { readonly syncs: boolean };

const machine = defineMachine<Client, Input>()().createMachine({
  id: 'program',
  context: ({ input: { self, opened, lives = 0 } }) => ({
    self: self.node,
    syncs: opened['syncs'] === true,
    queue: [],
    jobs: 1000 * lives,
    watches: [],
    futures: 0,
  }),
  initial: 'waiting',
  states: { waiting: {} },
  on: {
    command: { actions: handle(runCommand) },
    result: { actions: handle(finishRequest) },
    response: { actions: handle(watching.receiveNotification) },
    [COMMS_ERROR]: { actions: [handle(recover), handle(watching.restartWatches)] },
  },
});

function runCommand(client: Client, { name, args }: CommandInput): HandlerResult {
  const key = normalizeKey(args[0] ?? '');
  const value = args[1] ?? '';
  switch (name) {
    case 'put':
      return enqueue(client, [{ operation: name, key, value }]);
    case 'get':
      return enqueue(client, [{ operation: name, key }]);
    case 'launch':
      return launchJob(client);
    case 'watch':
      return watching.addWatch(client, { role: 'key', key });
    case 'chain':
      return watching.addWatch(client, { role: 'jobs', key: LATEST_JOB });
    case 'follow':
      return watching.addWatch(client, { role: 'log', key: EVENTLOG });
    default:
      return watching.cancelWatches(client, key);
  }
}

function launchJob(client: Client): HandlerResult {
  const jobs = client.jobs + 1;
  const job = `${client.self}${jobs}`;
  const requests = JOB_STATES.map((value, index): QueuedRequest => {
    return { operation: index === 0 ? 'launch' : 'commit', key: toStateKey(job), value, job };
  });
  const { changes, effects } = enqueue(client, requests);
  return { changes: { ...changes, jobs }, effects };
}

function enqueue(client: Client, requests: readonly QueuedRequest[]): HandlerResult {
  const queue = [...client.queue, ...requests];
  return { changes: { queue }, effects: client.queue.length === 0 ? sendFirst(client, queue) : [] };
}

function sendFirst({ syncs }: Client, [request]: readonly QueuedRequest[]): Effect[] {
  if (!request) return [];
  const { operation, key, value } = request;
  const rpc =
    operation === 'get'
      ? { ...kvs.lookupRpc(key), returns: 'val.data' }
      : { ...kvs.commitRpc(listOps(request), syncs ? ['SYNC'] : []), returns: '' };
  const args = { key, ...(value !== undefined && { value }) };
  return [{ type: 'call', params: invoke({ ...rpc, operation, key, args }) }];
}

/** A job's state replaces the last one in the job's key, and is also appended to the log. */
function listOps({ operation, key, value = '', job }: QueuedRequest): Op[] {
  if (job === undefined) return [kvs.put(key, value)];
  const ops = [kvs.put(key, value), kvs.append(EVENTLOG, `${job} ${value}\n`)];
  return operation === 'launch' ? [kvs.put(LATEST_JOB, job), ...ops] : ops;
}

/** A job stops at a commit that is not acknowledged, so it never skips a state. */
function finishRequest(client: Client, { outcome }: Pick<HandleResult, 'outcome'>): HandlerResult {
  const [finished, ...others] = client.queue;
  const failed = outcome === 'ok' ? undefined : finished?.job;
  const queue = others.filter(({ job }) => job === undefined || job !== failed);
  const notes = queue.length < others.length ? [note(`abandoned job ${failed}`)] : [];
  return { changes: { queue }, effects: [...notes, ...sendFirst(client, queue)] };
}

/** The request in progress has ended with an unknown outcome. The user may repeat it. */
function recover(client: Client): HandlerResult {
  const { changes, effects } = finishRequest(client, { outcome: 'info' });
  const lost = note('lost the connection to its broker; reconnecting');
  return { changes, effects: [lost, { type: 'call', params: reconnect() }, ...effects] };
}
