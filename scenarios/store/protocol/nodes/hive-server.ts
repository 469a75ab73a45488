/**
 * Extra transitions of a server in a hive (a wrpme cluster). The server rejects calls for entries
 * that it does not own, and migrates and replicates entries. `server.machine.ts` adds these
 * transitions to the server's state machine.
 */
import {
  call,
  fact,
  persist,
  reply,
  send,
  update,
  when,
} from '../../../../sim-core/kernel/parts/machine.ts';
import * as custody from './custody.ts';
import type { OperationName } from './messages.ts';
import * as migration from './migration.ts';
import * as quorum from './quorum.ts';
import * as removing from './remove-all.ts';
import * as replicas from './replicas.ts';
import * as rules from './rules.ts';
import * as shard from './shard.ts';

export interface ShardSettings extends shard.ShardOptions {
  /** True if a new node replies `try_again` until all its entries have arrived. */
  readonly refusesMeanwhile: boolean;
  /**
   * True if a new node copies its range before it joins, and afterwards requests only the changes.
   */
  readonly copiesFirst: boolean;
  /**
   * The deliberate bug: an entry that was copied once is not sent again, even if it has changed.
   */
  readonly forgetsChanges: boolean;
  readonly readsReplicas: ReadsReplicas;
}

/** Policy for serving a `get` from a replica. */
export type ReadsReplicas = 'never' | 'once restabilised' | 'always';

/** Transitions tried before the server's normal handling of a call. The first enabled one wins. */
export function beforeCalls(settings: ShardSettings, operation: OperationName) {
  const { refusesMeanwhile, byMajority, readsReplicas } = settings;
  const notNow = { guard: when(shard.isIncomplete), actions: reply(shard.replyTryAgain) };
  return [
    ...(operation === 'get' ? fromReplicas[readsReplicas] : []),
    { guard: when(shard.isRejected), actions: reply(shard.reject) },
    ...(refusesMeanwhile ? [notNow] : []),
    ...(byMajority ? majority : replicated),
  ];
}

const readReplica = [fact(replicas.replicaRead), reply(replicas.replyFromReplica)];
const fromReplicas = {
  never: [],
  'once restabilised': [{ guard: when(replicas.hasReplica), actions: readReplica }],
  always: [{ guard: when(replicas.hasAnyReplica), actions: readReplica }],
} as const;

const replicated = [
  {
    guard: when(replicas.mustWait),
    actions: [
      fact(rules.callFacts),
      update(rules.apply),
      persist(),
      send(replicas.replicate),
      update(replicas.hold),
    ],
  },
] as const;

const majority = [
  { guard: when(quorum.isMinority), actions: reply(shard.replyUnstable) },
  { guard: when(quorum.isProposed), actions: reply(shard.replyTryAgain) },
  {
    guard: when(rules.changes),
    actions: [update(quorum.propose), persist(), send(quorum.askForVotes)],
  },
] as const;

/** Transitions for inputs from the node's own `ring` part and from other nodes' stores. */
export function betweenNodes(settings: ShardSettings) {
  const copying = settings.byMajority ? votes : copies;
  const place = [update(shard.setPosition), ...copying.placed];
  return {
    placed: [{ guard: when(shard.endsPull), actions: [...place, ...complete] }, { actions: place }],
    stabilized: {
      actions: [
        send(migration.sendMisplaced),
        update(migration.markLeaving),
        send(custody.askForRange),
        ...copying.stabilized,
      ],
    },
    ...pulling(settings),
    ...sending(settings),
    migrant: {
      actions: [
        ...copying.migrant,
        update(migration.storeMigrant),
        persist(),
        reply(migration.acknowledge),
      ],
    },
    replicate: copying.replicate,
    replicated: copying.replicated,
    remove_all: [
      { guard: when(removing.isTooEarly), actions: reply(shard.replyUnstable) },
      { actions: removeAll },
    ],
    removed: {
      guard: when(removing.isAwaited),
      actions: [send(removing.replyToCaller), update(removing.finish)],
    },
  };
}

const found = [update(migration.forgetPeer), update(removing.markReachable)] as const;
const lost = [update(migration.forgetPeer), update(removing.skipPeer)] as const;

/** Transitions of a new node that fetches its entries. */
function pulling({ copiesFirst, byMajority }: ShardSettings) {
  const reconnect = byMajority ? [...found, send(quorum.askAgain)] : found;
  const ask = send(copiesFirst ? migration.askForTheRest : migration.askForAll);
  return {
    pull: [
      { guard: when(migration.hasNoHolders), actions: call(migration.notifyRing) },
      { actions: [update(migration.startPull), ask] },
    ],
    migrated: [
      { guard: when(migration.isLast), actions: [...finish, ...complete] },
      { guard: when(custody.isHandover), actions: [...finish, persist()] },
      { actions: update(migration.finishPull) },
    ],
    'link.up': [
      { guard: when(migration.isExpected), actions: [...reconnect, ask] },
      { actions: reconnect },
    ],
  };
}

const finish = [update(custody.takeCustody), update(migration.finishPull)] as const;

/** Actions once all entries have arrived. The node can now serve postponed migrations. */
const complete = [
  call(migration.notifyRing),
  update(migration.packPostponed),
  persist(),
  reply(migration.nextForPostponed),
  update(migration.clearPostponed),
] as const;

/** Transitions of the neighbour that hands the entries over. */
function sending({ forgetsChanges }: ShardSettings) {
  const pack = forgetsChanges ? migration.packWithoutChanges : migration.pack;
  return {
    migrate: [
      { guard: when(migration.isStillPulling), actions: update(migration.postpone) },
      { actions: [update(pack), persist(), reply(migration.next)] },
    ],
    stored: { actions: [update(migration.release), persist(), reply(migration.next)] },
    'link.down': [
      { guard: when(removing.isLost), actions: [send(removing.forwardPastPeer), ...lost] },
      { actions: lost },
    ],
  };
}

const removeAll = [
  fact(removing.removalFacts),
  update(removing.removeAll),
  persist(),
  send(removing.forward),
  update(removing.awaitOthers),
] as const;

/** Replication as in the manual. All followers have a write before the client gets its reply. */
const sendDueReplies = [send(replicas.dueReplies), update(replicas.dropReplies)] as const;
const copies = {
  placed: sendDueReplies,
  stabilized: [send(replicas.replicateAll), update(replicas.markReplicated)],
  migrant: [update(replicas.forgetVersions)],
  replicate: {
    actions: [
      send(replicas.returnNewer),
      update(replicas.storeReplicas),
      persist(),
      reply(replicas.confirmStored),
    ],
  },
  replicated: { actions: [update(replicas.confirm), ...sendDueReplies] },
} as const;

const votes = {
  placed: [update(quorum.dropProposals), send(quorum.askAgain)],
  stabilized: [],
  migrant: [reply(quorum.rejectOthers)],
  replicate: {
    actions: [update(quorum.accept), update(shard.takeOver), persist(), reply(quorum.vote)],
  },
  replicated: [
    {
      guard: when(quorum.isChosen),
      actions: [
        fact(quorum.chosenFacts),
        update(quorum.choose),
        persist(),
        reply(quorum.replyChosen),
        update(quorum.closeVote),
      ],
    },
    { actions: update(quorum.countVote) },
  ],
} as const;
