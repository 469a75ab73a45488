/**
 * Redis server state machine. It executes one command at a time, atomically.
 *
 *              write / execute, reply, propagate
 *   serving <------------------------------------- serving       replicas reject writes (READONLY)
 *
 *              the connection to its master breaks      failover
 *   serving --------------------------------------> deserted -------> serving, as the master
 */
import type { AnyStateMachine } from 'xstate';
import {
  defineMachine,
  clearTimer,
  fact,
  note,
  persist,
  reply,
  send,
  setTimer,
  update,
  when,
} from '../../../sim-core/kernel/parts/machine.ts';
import { COMMANDS, isWrite } from './commands.ts';
import type { Scripts } from './database.ts';
import type {
  ReplicaAck,
  CommandRequest,
  LinkChange,
  PropagatedWrite,
  TimerEvent,
  WaitCommand,
} from './messages.ts';
import * as rules from './server.ts';

type Input =
  | CommandRequest
  | WaitCommand
  | PropagatedWrite
  | ReplicaAck
  | LinkChange
  | TimerEvent
  | { readonly type: 'REPLCONF GETACK' }
  | rules.FullResync;

const { createMachine } = defineMachine<rules.Server, Input>()('failover');

const wait = [
  { guard: when(rules.isReplica), actions: reply(rules.rejectWait) },
  { guard: when(rules.hasEnoughReplicas), actions: reply(rules.replyWithReplicaCount) },
  {
    guard: when(rules.hasTimeout),
    actions: [update(rules.queueWait), send(rules.requestOffsets), setTimer(rules.waitTimer)],
  },
  { actions: [update(rules.queueWait), send(rules.requestOffsets)] },
];
const expiry = [
  {
    guard: when(
      (server: rules.Server) => rules.hasExpiryChanged(server) && rules.hasExpiringKey(server),
    ),
    actions: [update(rules.recordNextExpiry), setTimer(rules.expiry)],
  },
  {
    guard: when(rules.hasExpiryChanged),
    actions: [update(rules.recordNextExpiry), clearTimer(rules.expiry)],
  },
];

const onReplicaAck = {
  actions: [
    update(rules.recordOffset),
    reply(rules.replyToSatisfied),
    update(rules.removeSatisfied),
  ],
};

const states = {
  serving: {
    always: expiry,
    on: { 'link.down': { guard: when(rules.isMaster), target: 'deserted' } },
  },
  deserted: {
    after: {
      failover: {
        target: 'serving',
        actions: [update(rules.takeOver), note(rules.describeTakeover)],
      },
    },
    on: { 'link.up': { guard: when(rules.isMaster), target: 'serving' } },
  },
};

/**
 * @param isPersistent whether each write is persisted before the reply (`appendfsync always`)
 * @param shebang whether scripts declare that they write, so that a replica rejects them all
 */
export function createServerMachine(
  scripts: Scripts,
  isPersistent: boolean,
  shebang = false,
): AnyStateMachine {
  const { execute, executeRead, applyReplicated, replyAsReplica } =
    rules.createCommandRules(scripts);
  const persistence = isPersistent ? [persist()] : [];
  const write = [
    { guard: when(rules.isReplica), actions: reply(shebang ? rules.rejectWrite : replyAsReplica) },
    {
      actions: [
        update(execute),
        update(rules.recordClientOffset),
        fact(rules.committed),
        ...persistence,
        reply(rules.sendReply),
        send(rules.propagate),
      ],
    },
  ];
  const read = [
    { guard: when(rules.isReplica), actions: reply(replyAsReplica) },
    { actions: [update(rules.recordClientOffset), reply(executeRead)] },
  ];
  const commands = Object.fromEntries(
    COMMANDS.map((type) => [type, isWrite({ type }) ? write : read]),
  );
  // XState infers a machine's type from its literal, but the commands are built from a list.
  return (createMachine as unknown as (config: object) => AnyStateMachine)({
    id: 'redis',
    context: ({ input }: { readonly input: Parameters<typeof rules.initialServer>[0] }) =>
      rules.initialServer(input),
    initial: 'serving',
    on: {
      ...commands,
      WAIT: wait,
      propagate: {
        guard: when(rules.isReplica),
        actions: [update(applyReplicated), ...persistence],
      },
      'REPLCONF GETACK': { actions: reply(rules.replyWithOffset) },
      'REPLCONF ACK': onReplicaAck,
      waited: { actions: [reply(rules.replyToTimedOut), update(rules.removeTimedOut)] },
      expiry: {
        actions: [
          fact(rules.expiryFacts),
          send(rules.propagateExpired),
          update(rules.expire),
          ...persistence,
        ],
      },
      'link.up': {
        guard: when(rules.isOwnReplica),
        actions: [update(rules.markOnline), send(rules.resync)],
      },
      'link.down': { actions: update(rules.forgetConnection) },
      FULLRESYNC: [
        { guard: when(rules.isReplica), actions: [update(rules.loadSnapshot), ...persistence] },
        { actions: [send(rules.demoteOldMaster), update(rules.addReplica)] },
      ],
      REPLICAOF: { actions: [update(rules.becomeReplica), ...persistence] },
    },
    states,
  });
}
