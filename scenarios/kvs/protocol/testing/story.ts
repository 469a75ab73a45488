/**
 * Data-driven KVS tests. Each command is followed by its effects. A message takes one millisecond
 * between brokers and no time to a client. Every command gets its own second.
 *
 *     ranks 3 test=1            rank count and initial contents
 *     ranks 1 busy=10           time that rank 0 takes per commit
 *     ranks 2 namespaces=x,y    besides the primary one
 *     ranks 1 behind=5          kvs-watch lags by this time, and starts from its own root
 *     ranks 2 breaks=unnoticed  a connection breaks, and no broker restarts
 *     client A 2                a client of rank 2
 *     A put test 2              append, unlink, get; version, wait 3; dropcache
 *     A put test 2 SYNC         with this flag
 *     A create x                remove, list; A put test 2 namespace=x
 *     A watch test WATCH_UNIQ   with these flags; cancel test
 *     A stream test             chunk by chunk, once; also takes flags
 *     A reconnect               after its broker was down
 *     A link test a             a symlink to `a`, in a directory that is put as a whole
 *     A put a 1 & B put a 2 @4  two in one second, the second 4 ms later
 *     A start one test          a named asynchronous lookup
 *
 * The commands of `story-faults.ts` are also available.
 */
import { assert } from '../../../../sim-core/base/assert.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import type { PartCall } from '../../../../sim-core/kernel/parts/effects.ts';
import {
  runStoryBySecond,
  type Chapter,
  type StoryWorld,
} from '../../../../sim-core/testing/chapters.ts';
import { parseOffset } from '../../../../sim-core/testing/story-faults.ts';
import { timedProgram } from '../../../../sim-core/testing/timed.ts';
import {
  cancel,
  fluxClient,
  fluxInstance,
  invoke,
  reconnect,
  start,
  type Invocation,
} from '../flux/index.ts';
import * as kvs from '../nodes/calls.ts';
import { kvsModules, type KvsOptions, type WatchFlag } from '../index.ts';
import { PRIMARY } from '../nodes/messages.ts';
import type { CommitFlag } from '../nodes/transaction.ts';
import type { TreeObj } from '../nodes/treeobj.ts';
import { formatLine } from './transcript.ts';

/** Runs a story and returns the expected text of its file. */
export function runStory(story: string): string {
  return runStoryBySecond(story, buildWorld, formatLine);
}

function buildWorld(chapters: readonly Chapter[]): StoryWorld {
  const commands = chapters.map(({ command }) => command);
  const instance = commands.find((command) => command.startsWith('ranks ')) ?? 'ranks 1';
  const clients = commands.filter((command) => command.startsWith('client '));
  const [, size, ...settings] = instance.split(' ');
  const options = parseOptions(settings.filter((one) => one !== UNNOTICED));
  const noticesBreaks = !settings.includes(UNNOTICED);
  const names = clients.map((command) => command.split(' ')[1] ?? '');
  return {
    nodes: [
      ...fluxInstance({
        size: Number(size),
        noticesBreaks,
        modules: (rank) => kvsModules(rank, options),
      }),
      ...clients.map((command) => {
        const [, name = '', rank] = command.split(' ');
        const program = timedProgram(chapters.flatMap((chapter) => parseCalls(name, chapter)));
        return fluxClient(name, { rank: Number(rank), program });
      }),
    ],
    links: 'ordered',
    rules: names.flatMap((name) => [instant({ from: name }), instant({ to: name })]),
  };
}

const UNNOTICED = 'breaks=unnoticed';

function instant(between: { readonly from?: string; readonly to?: string }) {
  return { type: 'latency', latency: { shape: 'fixed', micros: 0 }, ...between } as const;
}

function parseOptions(settings: readonly string[]): KvsOptions {
  const pairs = settings.map((setting) => setting.split('=') as [string, string]);
  const { busy, behind, namespaces, ...contents } = Object.fromEntries(pairs);
  const exactly = (time: string) => ({ low: ms(Number(time)), high: ms(Number(time)) });
  return {
    contents,
    ...(busy === undefined ? {} : { busy: exactly(busy) }),
    ...(behind === undefined ? {} : { watchesOwnRoot: true, watchBehind: exactly(behind) }),
    ...(namespaces === undefined ? {} : { namespaces: namespaces.split(',') }),
  };
}

function parseCalls(client: string, { command, from }: Chapter) {
  return command.split(' & ').flatMap((one) => {
    const [name, verb = '', ...words] = one.split(' ').filter((word) => !word.startsWith('@'));
    if (name !== client) return [];
    return [{ at: from + parseOffset(one), call: parseCall(verb, words) }];
  });
}

const CALLS: Readonly<Record<string, (...words: string[]) => PartCall>> = {
  put: (key = '', value = '', ...flags) => kvs.commit([kvs.put(key, value)], flags as CommitFlag[]),
  append: (key = '', value = '') => kvs.commit([kvs.append(key, value)]),
  link: (key = '', target = '') => kvs.commit([{ key, flags: [], dirent: dirWithSymlink(target) }]),
  unlink: (key = '') => kvs.commit([kvs.unlink(key)]),
  get: (key = '') => kvs.lookup(key),
  start: (future = '', key = '') => kvs.startLookup(future, key),
  version: () => kvs.getVersion(),
  wait: (rootseq) => kvs.waitVersion(Number(rootseq)),
  dropcache: () => invoke({ topic: 'kvs.dropcache', operation: 'dropcache', key: '.' }),
  create: (namespace = '') => namespaceCall('create', namespace),
  remove: (namespace = '') => namespaceCall('remove', namespace),
  list: () => namespaceCall('list', '.'),
  watch: (key = '', ...flags) => kvs.watch(key, key, flags as WatchFlag[]),
  stream: (key = '', ...flags) =>
    start(key, {
      topic: 'kvs-watch.lookup',
      flags: ['streaming'],
      payload: { key, flags: ['STREAM', ...flags], namespace: PRIMARY },
    }),
  cancel: (key = '') => cancel(key),
  reconnect,
};

function namespaceCall(operation: string, namespace: string): PartCall {
  const payload = { namespace };
  return invoke({ topic: `kvs.namespace-${operation}`, payload, operation, key: namespace });
}

/** RFC 11 has symlink objects, but `TreeObj` does not. */
function dirWithSymlink(target: string): TreeObj {
  const symlink = { type: 'symlink', data: { target } } as unknown as TreeObj;
  return { type: 'dir', data: { link: symlink } };
}

const NAMESPACE_PREFIX = 'namespace=';

function parseCall(verb: string, words: readonly string[]): PartCall {
  const call = CALLS[verb];
  assert(call !== undefined, `the story call ${verb} exists`);
  const partCall = call(...words.filter((word) => !word.startsWith(NAMESPACE_PREFIX)));
  const where = words.find((word) => word.startsWith(NAMESPACE_PREFIX));
  return where === undefined
    ? partCall
    : inNamespace(where.slice(NAMESPACE_PREFIX.length), partCall);
}

/** Returns the same call for another namespace. */
function inNamespace(namespace: string, { payload }: PartCall): PartCall {
  const { invocation } = payload as unknown as { readonly invocation: Invocation };
  return invoke({ ...invocation, payload: { ...invocation.payload, namespace } });
}
