/** A live wrpme store: one server, and clients that race for its entries. */
import { ms } from '../../../sim-core/base/time.ts';
import { violated, type Claim } from '../../../sim-core/checkers/claims/claim.ts';
import { executedAtMostOnce } from '../../../sim-core/checkers/exactly-once.ts';
import { firstBreach, type EventCheck } from '../../../sim-core/checkers/claims/first-breach.ts';
import { onOperationEnd } from '../../../sim-core/checkers/progress/eventually.ts';
import type { Fact } from '../../../sim-core/kernel/parts/facts.ts';
import { defineNode, type Part } from '../../../sim-core/kernel/parts/part.ts';
import { TCP_NEVER_DUPLICATES } from '../../shared/tcp-assumption.ts';
import { consoleProgram } from '../../shared/program/console.ts';
import * as words from '../protocol/claims/words/claim-words.ts';
import * as claims from '../protocol/claims/claims.ts';
import { acknowledgedWriteLost } from '../protocol/claims/durability-claims.ts';
import { library, storeServer } from '../protocol/index.ts';
import { invoke } from '../protocol/programs/calls.ts';
import type { Guide } from '../../../sim-core/trace/guide.ts';
import { FAMILY } from '../family-info.ts';
import { KEEPS_ITS_DISK } from '../fault-model.ts';
import { prose, within } from '../../shared/vocabulary.ts';
import { StoreNarrator } from './captions/narrator.ts';
import { EVERY_COMMAND_ENDS, everyCommandEnds } from '../../shared/live/commands-end.ts';
import type { LiveSystem, SystemBug } from '../../shared/live/system.ts';
import { SUGGESTIONS } from './suggestions.ts';

/** The clients, with the values that their buttons write. */
const COLOURS = { A: 'red', B: 'blue', C: 'green', D: 'black', E: 'white' };

const TIMEOUT = ms(140);
/** The time for which a write stays in the write cache. */
const FLUSH = within(50, 50);

const AT_MOST_ONCE = 'at-most-once';
const REFUSED = words.CONFLICT_REFUSED.name;
const LOSSES = ['acknowledged-write-lost', words.STORE_IS_LINEARIZABLE.name];

const BUGS: readonly SystemBug[] = [
  {
    id: 'no-disk',
    title: 'no disk',
    about: 'The server keeps its entries only in memory, so a crash loses them.',
    lesson: 'store/reply-means-done',
    violates: LOSSES,
  },
  {
    id: 'write-cache',
    title: 'reply before the sync',
    about: 'The server acknowledges a write 50 ms before the write reaches its disk.',
    lesson: 'store/reply-means-done',
    violates: LOSSES,
  },
  {
    id: 'blind-retry',
    title: 'blind retries',
    about: 'After a timeout, a client sends its write again, and the server executes every copy.',
    lesson: 'store/lost-reply',
    violates: [AT_MOST_ONCE, words.STORE_IS_LINEARIZABLE.name],
  },
];

const GUIDE: Guide = {
  ...FAMILY.guide,
  words: {
    ...FAMILY.guide?.words,
    states: { ...FAMILY.guide?.words?.states, waiting: 'waiting' },
    messages: { compare_and_swap: 'cas' },
    values: {
      alias_already_exists: 'already exists',
      alias_not_found: 'not found',
      unmatched_content: 'no match',
    },
  },
  steps: { ...FAMILY.guide?.steps, calls: { compare_and_swap: 'cas' } },
  // A call's bar has the command, so its arrows need only a word.
  labels: {
    messages: {
      put: ['put'],
      update: ['update'],
      get: ['get'],
      get_update: ['get_update'],
      compare_and_swap: ['cas'],
      remove: ['remove'],
      reply: [
        '{error}',
        '{request.type=get_update}{error=}was {content}',
        '{request.type=compare_and_swap}{error=}ok',
      ],
    },
    operations: {
      put: ['put {key} {content}', 'put {content}', 'put'],
      update: ['update {key} {content}', 'update {content}', 'update'],
      get: ['get {key} → {result}', 'get {key}', 'get'],
      compare_and_swap: ['cas {key} {comparand}→{content}', 'cas {comparand}→{content}', 'cas'],
      get_update: ['get_update {key} {content}', 'get_update {content}', 'get_update'],
      remove: ['remove {key}', 'remove'],
    },
  },
  claims: {
    ...FAMILY.guide?.claims,
    [AT_MOST_ONCE]: 'no call is executed twice',
    [EVERY_COMMAND_ENDS]: 'every call gets a reply or times out',
  },
  happened: {
    ...FAMILY.guide?.happened,
    [REFUSED]: 'A write was rejected',
    [`${REFUSED} put`]: 'A put was rejected',
  },
  didNotHappen: { ...FAMILY.guide?.didNotHappen, [REFUSED]: 'no call was rejected' },
};

export const store: LiveSystem = {
  id: 'store',
  title: 'Key-value store',
  about: prose`One wrpme server stores the entries, and executes the clients’ calls in the order of
    their arrival. A put fails if its key exists, and an update always succeeds.`,
  source: { document: 'wrpme manual, “Concurrency” (2012)', where: 'Conflicts resolution' },
  family: FAMILY,
  guide: GUIDE,
  faultModel: { assumptions: [TCP_NEVER_DUPLICATES, KEEPS_ITS_DISK] },
  // In this seed, the first race rejects the put, whether A or B gives it.
  seed: 2,
  size: { of: 'clients', least: 2, usual: 2, most: 5 },
  pace: ms(20),
  featured: [{ node: 'B', command: 'update' }],
  connect: (size) =>
    Object.keys(COLOURS)
      .slice(0, size)
      .map((name) => [name, 'server']),
  starts: ms(10),
  settles: ms(500),
  bugs: BUGS,
  observations: [words.SILENT_CONFLICT.name, REFUSED],
  suggestions: SUGGESTIONS,
  narrate: (bugs, size) => new StoreNarrator(bugs, size),
  build(bugs, size) {
    const isTransient = bugs.includes('no-disk');
    const isCached = bugs.includes('write-cache');
    const disk = isTransient ? 'transient' : isCached ? 'write cache' : 'sync';
    const handle = library('server', TIMEOUT, bugs.includes('blind-retry'));
    const clients = Object.entries(COLOURS)
      .slice(0, size)
      .map(([name, colour]) => defineNode(name, 'clients', [createProgram(colour), handle]));
    return {
      nodes: clients.toSpliced(1, 0, storeServer('server', {}, { disk })),
      network: {
        links: 'ordered',
        rules: [{ type: 'latency', latency: { shape: 'uniform', ...within(8, 16) } }],
      },
      ...(isCached && { disks: FLUSH }),
      claims: createClaims(),
    };
  },
};

function createProgram(colour: string): Part {
  const key = { name: 'key', example: 'car' };
  const value = { name: 'value', example: colour };
  const expected = { name: 'expected', example: colour === COLOURS.A ? COLOURS.B : COLOURS.A };
  const swap = (alias: string, content: string, comparand: string) =>
    invoke({ type: 'compare_and_swap', alias, content, comparand });
  return consoleProgram({
    put: {
      about: 'Creates an entry, unless it exists',
      args: [key, value],
      call: (alias, content) => invoke({ type: 'put', alias, content }),
      facts: conclude,
    },
    update: {
      about: 'Creates or overwrites an entry',
      args: [key, value],
      call: (alias, content) => invoke({ type: 'update', alias, content }),
      facts: conclude,
    },
    get: { about: 'Reads an entry', args: [key], call: (alias) => invoke({ type: 'get', alias }) },
    cas: {
      about: 'Overwrites an entry if it has the expected value',
      args: [key, expected, value],
      call: (alias, comparand, content) => swap(alias, content, comparand),
      facts: (outcome, alias, _, content) => conclude(outcome, alias, content),
    },
    remove: {
      about: 'Removes an entry',
      args: [key],
      call: (alias) => invoke({ type: 'remove', alias }),
      facts: conclude,
    },
    get_update: {
      about: 'Overwrites an existing entry, and returns its old value',
      args: [key, value],
      call: (alias, content) => invoke({ type: 'get_update', alias, content }),
      facts: conclude,
    },
    compare_and_swap: {
      about: 'Does a cas, with the expected value last, as in the manual',
      args: [key, value, expected],
      call: swap,
      facts: conclude,
    },
  });
}

/** A client believes that its value is stored only if its last write of the key succeeded. */
function conclude(outcome: string, about: string, value?: string): Fact[] {
  if (outcome === 'ok' && value !== undefined) return [{ fact: 'believes', about, value }];
  return [{ fact: 'noticed', about, value: null }];
}

function createClaims(): Claim[] {
  const once = {
    ...words.EXACTLY_ONCE,
    name: AT_MOST_ONCE,
    sentence: 'No call is executed twice.',
  };
  const ends = 'Every call gets a reply or times out, unless its client crashes.';
  return [
    claims.storeIsLinearizable({}),
    acknowledgedWriteLost(),
    executedAtMostOnce(once, 'anywhere'),
    everyCommandEnds(ends, 'wrpme manual, Network protocol'),
    claims.silentConflict(),
    conflictRefused(),
  ];
}

/** A lesson expects its conflict. Here a conflict need never happen, so nothing waits for one. */
function conflictRefused(): Claim {
  const info = {
    ...words.CONFLICT_REFUSED,
    kind: 'never',
    sentence: 'A put or a swap is rejected because another write was first.',
    conflict: { is: 'refused', when: 'violated' },
  } as const;
  const check = onOperationEnd<EventCheck>(({ error, node, name, key, ended }) => {
    if (error === 'alias_already_exists' || error === 'unmatched_content') {
      const call = name === 'put' ? 'put' : 'cas';
      const found = name === 'put' ? 'already exists' : 'has another value';
      const sentence = `${node}’s ${call} was rejected, because ${key} ${found}.`;
      return { ...violated(sentence, [ended]), subjects: [call] };
    }
    return name === 'put' || name === 'compare_and_swap' ? 'fine' : null;
  });
  return { ...firstBreach(info, () => 'No put or swap was rejected.', check), isFinal: true };
}
