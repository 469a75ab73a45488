/** A live Flux instance with its key-value store, and two clients at different brokers. */
import { ERRNO } from '../../../sim-core/base/errno.ts';
import { ms } from '../../../sim-core/base/time.ts';
import type { Claim } from '../../../sim-core/checkers/claims/claim.ts';
import { type FaultModel } from '../../../sim-core/lesson/fault-model.ts';
import { TCP_NEVER_DUPLICATES } from '../../shared/tcp-assumption.ts';
import type { Command } from '../../../sim-core/network/faults.ts';
import { fluxClient, fluxInstance } from '../protocol/flux/index.ts';
import { consoleContract } from '../protocol/claims/claims.ts';
import { chainMissesStates, watchesCatchUp } from '../protocol/claims/console-claims.ts';
import { kvsModules } from '../protocol/index.ts';
import { EVENTLOG } from '../protocol/programs/console-watches.ts';
import { CONSOLE_CONTENTS, kvsConsole } from '../protocol/programs/console.ts';
import type { ConsoleClient } from '../protocol/programs/console.ts';
import { normalizeKey, splitKey } from '../protocol/nodes/treeobj.ts';
import type { Guide } from '../../../sim-core/trace/guide.ts';
import type { NodeMoment } from '../../../sim-core/trace/moment.ts';
import { findMeaning } from '../../../sim-core/trace/words/errors.ts';
import { findMissedVersion } from '../evidence.ts';
import { FAMILY } from '../family-info.ts';
import { labelCommits, LABELS } from '../lessons/labels.ts';
import { prose, within } from '../../shared/vocabulary.ts';
import { KvsNarrator } from './captions/narrator.ts';
import { EVERY_COMMAND_ENDS, everyCommandEnds } from '../../shared/live/commands-end.ts';
import type { LiveSystem } from '../../shared/live/system.ts';
import { SUGGESTIONS } from './suggestions.ts';

const FAULT_MODEL: FaultModel = {
  mainClaims: ['latest-known'],
  assumptions: [
    TCP_NEVER_DUPLICATES,
    {
      sentence: 'The store assumes that rank0 keeps its disk, which has the only checkpoint.',
      source: 'flux_kvs_commit(3), FLUX_KVS_SYNC',
      neededFor: 'safety',
      faults: ['disk-loss'],
      nodes: ['rank0'],
      lesson: 'store/reply-means-done',
    },
    {
      sentence: 'No process takes over from a crashed broker, so each must restart.',
      source: 'Flux RFC 3, Background',
      neededFor: 'progress',
      faults: ['crash'],
      nodes: ['rank*'],
      lesson: 'kvs/broker-dies',
    },
    {
      sentence: prose`A watcher’s broker must stay connected: a broker that rejoins misses a version
        that arrives while it subscribes.`,
      source: 'flux-core, kvs.c: getroot_completion',
      neededFor: 'progress',
      claims: ['latest-known'],
      faults: ['loss', 'restart'],
      nodes: ['rank*'],
      links: ['rank*>rank*'],
      findEvidence: findMissedVersion,
      lesson: 'pubsub/slow-joiner',
    },
  ],
  progressClaims: ['each-commit-name-answered-once'],
};

const ERRORS = [
  '{error=ENODATA}watch ended',
  ...Object.keys(ERRNO).map((error) => `{error=${error}}${findMeaning(error)}`),
];
const JOB_COMMIT = ['commit {value}', '{value}'];

const GUIDE: Guide = {
  ...FAMILY.guide,
  lanes: { rank0: 'leader', brokers: 'cache' },
  claims: { ...FAMILY.guide?.claims, [EVERY_COMMAND_ENDS]: 'every commit and lookup ends' },
  words: {
    ...FAMILY.guide?.words,
    fields: { ...FAMILY.guide?.words?.fields, rootseq: 'version', matchtag: '' },
    messages: {
      ...FAMILY.guide?.words?.messages,
      'kvs.commit': 'commit',
      'kvs.relaycommit': 'commit',
      'kvs.commit response': 'commit response',
      'kvs.namespace-primary-setroot': 'announcement',
      'kvs.lookup': 'get',
      'kvs.lookup response': 'value',
      'kvs.load': 'fetch',
      'kvs.load response': 'fetch response',
      'kvs-watch.lookup': 'watch',
      'kvs-watch.lookup response': 'notification',
      'kvs-watch.cancel': 'cancel',
    },
  },
  labels: {
    messages: {
      ...LABELS.messages,
      // A job's commit ends with its state and a line of the log.
      ...labelCommits(['commit {key}={value}', 'commit {ops.-2.dirent.data}', 'commit']),
      'kvs.commit response': [...ERRORS, '{error=}ack'],
      'kvs.namespace-primary-setroot': ['announce v{rootseq}', 'announce'],
      'kvs.lookup': ['get {key}', 'get'],
      'kvs.lookup response': [...ERRORS, '{request.key} = {value}', '{value}'],
      'kvs-watch.lookup response': [
        ...ERRORS,
        '{request.key=job.latest}{value=none}no job yet',
        '{request.key=job.latest}latest job: {value}',
        '{value}',
      ],
      'kvs-watch.cancel': ['cancel watch', 'cancel'],
    },
    operations: {
      put: ['put {key} {value}', 'put {value}', 'put'],
      launch: JOB_COMMIT,
      commit: JOB_COMMIT,
      get: ['get {key} → {result}', 'get {key}', 'get'],
    },
  },
};

const BUGS: LiveSystem['bugs'] = [
  {
    id: 'no-sync',
    title: 'no checkpoints',
    about: 'Commits stay in rank0’s memory, so a restart of rank0 loses acknowledged commits.',
    lesson: 'store/reply-means-done',
    violates: ['read-your-writes', 'monotonic-reads', 'latest-known', 'append-stream-is-a-prefix'],
  },
  {
    id: 'lost-setroot',
    title: 'a lost announcement goes unnoticed',
    about: prose`Brokers ignore a broken connection between them, so a watcher never hears of a
      commit whose announcement you drop.`,
    lesson: 'kvs/lost-setroot',
    violates: ['latest-known', 'each-commit-name-answered-once', EVERY_COMMAND_ENDS],
  },
  {
    id: 'two-caches',
    title: 'a watch starts from an old version',
    about: prose`A broker that already has a watcher starts a new watch from a second cache, which
      is 100 ms behind, so a watch just after a put can report the old value.`,
    lesson: 'kvs/two-caches',
    violates: ['read-your-writes', 'monotonic-reads'],
  },
];

export const kvs: LiveSystem = {
  id: 'kvs',
  title: 'Flux KVS',
  about: prose`The broker rank0 holds a tree of keys, and the other ranks cache it. The client A
    uses rank1, and B uses the last rank.`,
  source: { document: 'Flux RFC 9', where: 'Anti-Patterns, “Watch chaining”, L38–44' },
  family: FAMILY,
  guide: GUIDE,
  faultModel: FAULT_MODEL,
  seed: 1,
  size: { of: 'brokers', least: 2, usual: 3, most: 7 },
  folds: { messages: { 'kvs.load': 'fetches' } },
  pace: ms(20),
  featured: [
    { node: 'A', command: 'chain', label: 'chain watches' },
    { node: 'B', command: 'launch', label: 'launch a job' },
  ],
  starts: ms(20),
  settles: ms(3000),
  bugs: BUGS,
  observations: ['states-missed'],
  suggestions: SUGGESTIONS,
  narrate: (bugs, size) => new KvsNarrator(bugs, size),
  build(bugs, size) {
    const program = kvsConsole(!bugs.includes('no-sync'));
    const lag = { watchesOwnRoot: true, watchBehind: within(100, 100) };
    const options = {
      contents: CONSOLE_CONTENTS,
      answersFirst: false,
      ...(bugs.includes('two-caches') && lag),
    };
    // Below rank 2, each round trip to rank 0 has two more hops.
    const createClient = (name: string, rank: number) =>
      fluxClient(name, { rank, program, timeout: ms(rank > 2 ? 220 : 140) });
    const brokers = fluxInstance({
      size,
      hasIdleBrokers: true,
      noticesBreaks: !bugs.includes('lost-setroot'),
      modules: (rank) => kvsModules(rank, options),
    });
    return {
      nodes: [createClient('A', 1), createClient('B', size - 1), ...brokers],
      network: {
        links: 'ordered',
        rules: [{ type: 'latency', latency: { shape: 'uniform', ...within(9, 13) } }],
      },
      claims: [chainMissesStates(), ...consoleContract(), watchesCatchUp(), everyRequestEnds()],
    };
  },
  connect: (size) => [
    ['B', `rank${size - 1}`],
    ['A', 'rank1'],
    ...Array.from({ length: size - 1 }, (_, n) => [`rank${n >> 1}`, `rank${n + 1}`] as const),
  ],
  read: (nodes) => ({
    offers: nodes.flatMap((node) =>
      listWatchedKeys(node).map((key) => ({
        on: node.name,
        label: `Cancel the watch of ${key}`,
        command: { node: node.name, name: 'unwatch', args: [key] },
      })),
    ),
  }),
  refuse,
};

function everyRequestEnds(): Claim {
  const sentence = 'Every commit and lookup ends, unless its client crashes.';
  return everyCommandEnds(sentence, 'Flux RFC 6', ['put', 'get', 'launch', 'commit']);
}

function refuse({ node, name, args: [key] }: Command, nodes: readonly NodeMoment[]): string | null {
  const client = nodes.find((one) => one.name === node);
  if (!client) return null;
  if (key !== undefined && splitKey(key).length === 0)
    return 'A key needs a name, such as “cpu” or “a.b”.';
  if (name === 'put' && splitKey(key ?? '')[0] === EVENTLOG)
    return `Only launch writes to ${EVENTLOG}. Choose another key.`;
  if (name === 'unwatch') {
    const isWatched = client.paused || listWatchedKeys(client).includes(normalizeKey(key ?? ''));
    return isWatched ? null : `${node} does not watch ${key}.`;
  }
  const broker = `rank${String(readContext(client, 'flux')?.['rank'])}`;
  const isDown = nodes.some((one) => one.name === broker && one.down);
  return isDown ? `${node} reaches the store only through ${broker}, which is down.` : null;
}

function listWatchedKeys(node: NodeMoment): string[] {
  // Only a client has this part, which is the console.
  const client = readContext(node, 'program') as Partial<ConsoleClient> | undefined;
  return [...new Set(client?.watches?.map(({ key }) => key))];
}

function readContext({ state, down }: NodeMoment, part: string) {
  return down ? undefined : state?.parts.find(({ name }) => name === part)?.context;
}
