/** Wide models of leases and fencing: several processes take many turns under random faults. */
import { ms, type Micros } from '../../../sim-core/base/time.ts';
import type { FaultDrawer } from '../../../sim-core/kernel/schedule/script.ts';
import type { MinimalModel } from '../../../sim-core/lesson/scenario.ts';
import type { Network, Rule } from '../../../sim-core/network/rules.ts';
import {
  olderTokenAfterNewer,
  tokenGrows,
  updateLost,
} from '../../locks/protocol/lease/claims/claims.ts';
import {
  leaseHolder,
  storageServer,
  type HolderConfig,
  type TokenChecks,
} from '../../locks/protocol/lease/index.ts';
import { redisServer } from '../../shared/redis/index.ts';
import { REDIS_LOCKS } from '../../locks/lessons/documents.ts';
import { within } from '../../shared/vocabulary.ts';
import type { Model } from '../define/model.ts';
import {
  leasesOverlap,
  staleTokenAccepted,
  unreplicatedLease,
  wrongCount,
} from './lease-claims.ts';
import {
  drawEpisodes,
  drawFailover,
  drawOldReplies,
  listClockSteps,
  listReboots,
  listStalls,
  pauseHolders,
  resetAfter,
  UNRELIABLE_REDIS,
} from './lease-faults.ts';
import { leaseRenewer, type Renewer } from './lease-renewer.ts';
import { defineWideModel } from './wide-model.ts';

/** Leases in milliseconds. Some names start with another, as real names do. */
const LEASES = { P1: 20, P2: 35, P10: 50, P11: 105 };

const RENEWERS: readonly Renewer[] = [
  { name: 'P1', key: 'lock', lease: 30, takesWith: 'EVAL' },
  { name: 'P10', key: 'lock', lease: 105, takesWith: 'EVAL' },
  { name: 'P11', key: 'lock', lease: 45, takesWith: 'SETNX' },
  { name: 'P2', key: 'lock2', lease: 20, takesWith: 'EVAL' },
  { name: 'P20', key: 'lock2', lease: 150, takesWith: 'SET' },
];

const NETWORK: Network = {
  links: 'ordered',
  rules: [
    { type: 'latency', latency: { shape: 'exponential', least: 200, mean: ms(2) } },
    { type: 'connection', connect: within(1, 10), patience: ms(100) },
  ],
};

const LAG: Rule = {
  type: 'latency',
  from: 'Redis',
  to: 'Replica',
  latency: { shape: 'uniform', ...within(0, 10) },
};

export const locksFencing: Model = defineWideModel(
  {
    id: 'models/locks-fencing',
    title: 'Fencing under faults',
    about: 'Four lease holders update a file under random pauses, restarts and partitions.',
    source: REDIS_LOCKS,
    isSampled: true,
  },
  {
    'all-checked': {
      about: 'The file checks reads and writes, and Redis restarts from a slow disk.',
      build: () => buildFencing({}),
    },
    'writes-checked': {
      about: 'The file checks only writes. Updates can be lost, but no write is stale.',
      build: () => buildFencing({ checks: 'writes' }),
    },
    'second-command': {
      about: 'A second command fetches the token. Tokens can be out of order, but are unique.',
      build: () => buildFencing({ numbered: 'in a second command' }),
    },
    'clock-jumps': {
      about: 'Redis’s clock jumps, so only the tokens protect the file. They pass 256.',
      build: () => buildFencing({ hasClockJumps: true, ends: ms(20_000) }),
    },
  },
);

export const locksLeases: Model = defineWideModel(
  {
    id: 'models/locks-leases',
    title: 'Leases under faults',
    about: 'Five processes take, renew and release two Redis locks under random faults.',
    source: REDIS_LOCKS,
    isSampled: true,
  },
  {
    restarts: { about: 'Redis restarts from a slow disk.', build: buildRestarts },
    failover: {
      about: 'A lagging replica takes over. A process relies on a lease only after `WAIT`.',
      build: buildFailover,
    },
  },
);

interface FencingSetup {
  readonly checks?: TokenChecks;
  readonly numbered?: HolderConfig['numbered'];
  readonly hasClockJumps?: true;
  readonly ends?: Micros;
}

function buildFencing(setup: FencingSetup): MinimalModel {
  const {
    checks = 'reads and writes',
    numbered = 'with the lock',
    hasClockJumps,
    ends = ms(3000),
  } = setup;
  const options = { redis: 'Redis', storage: 'file', turns: 1000, numbered };
  // The work often outlasts the shorter leases.
  const timings = {
    rest: within(0, 30),
    again: within(5, 40),
    work: within(0, 70),
    moment: within(0, 5),
  };
  const nodes = [
    ...Object.entries(LEASES).map(([name, lease]) =>
      leaseHolder(name, { ...options, lease }, timings),
    ),
    redisServer('Redis', { keeps: true }),
    storageServer('file', checks),
  ];
  const episodes = [
    ...listProcessFaults(nodes),
    ...['Redis', 'file'].flatMap(listReboots),
    ...(hasClockJumps ? listClockSteps('Redis') : []),
  ];
  return {
    nodes,
    network: NETWORK,
    script: [...UNRELIABLE_REDIS, resetAfter({ kind: 'send' }, 40)],
    drawFaults: combine(
      drawEpisodes(episodes, ends),
      drawOldReplies(Object.keys(LEASES), ['Redis', 'file']),
      pauseHolders,
    ),
    claims: [
      ...(checks === 'writes' ? [] : [updateLost(), wrongCount()]),
      ...(numbered === 'with the lock' ? [olderTokenAfterNewer(), tokenGrows()] : []),
      ...(hasClockJumps ? [] : [leasesOverlap(LEASES)]),
      staleTokenAccepted(checks),
    ],
    ends,
    disabled: [],
  };
}

function buildRestarts(): MinimalModel {
  const ends = ms(2000);
  const server = redisServer('Redis', { keeps: true });
  const episodes = listProcessFaults([...RENEWERS, server, server, server]);
  return {
    nodes: [...RENEWERS.map((one) => leaseRenewer(one, ['Redis'])), server],
    network: NETWORK,
    script: [...UNRELIABLE_REDIS, resetAfter({ kind: 'send' }, 40)],
    drawFaults: combine(
      drawEpisodes(episodes, ends),
      drawOldReplies(
        RENEWERS.map(({ name }) => name),
        ['Redis'],
      ),
    ),
    claims: listRenewerClaims(),
    ends,
    disabled: [],
  };
}

function buildFailover(): MinimalModel {
  const ends = ms(1500);
  const servers = ['Redis', 'Replica'];
  return {
    nodes: [
      // The last process asks the replica first, which must refuse until it takes over.
      ...RENEWERS.map((one) =>
        leaseRenewer(one, one === RENEWERS.at(-1) ? servers.toReversed() : servers),
      ),
      redisServer('Redis', { copies: ['Replica'] }),
      redisServer('Replica', { master: 'Redis', failover: within(15, 25) }),
    ],
    network: { ...NETWORK, rules: [LAG, ...NETWORK.rules] },
    script: [],
    drawFaults: drawFailover('Redis', 'Replica'),
    claims: [...listRenewerClaims(), unreplicatedLease()],
    ends,
    disabled: [],
  };
}

function listProcessFaults(nodes: readonly { readonly name: string }[]) {
  return nodes.flatMap(({ name }) => [...listStalls(name), ...listReboots(name)]);
}

function listRenewerClaims() {
  const leases = Object.fromEntries(RENEWERS.map(({ name, lease }) => [name, lease]));
  return [leasesOverlap(leases), tokenGrows()];
}

function combine(...drawers: readonly FaultDrawer[]): FaultDrawer {
  return (choices) => drawers.flatMap((draw) => draw(choices));
}
