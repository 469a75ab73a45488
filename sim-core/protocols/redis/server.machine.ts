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
  chartOf,
  clearTimer,
  fact,
  note,
  persist,
  reply,
  send,
  setTimer,
  update,
  when,
} from '../../kernel/chart.ts';
import { COMMANDS, isWrite } from './commands.ts';
import type { Scripts } from './database.ts';
import type {
  Acknowledged,
  Asked,
  LinkChange,
  Propagated,
  TimerOver,
  WaitCommand,
} from './messages.ts';
import * as rules from './server.ts';

type Input =
  | Asked
  | WaitCommand
  | Propagated
  | Acknowledged
  | LinkChange
  | TimerOver
  | { readonly type: 'REPLCONF GETACK' }
  | rules.FullResync;

const { createMachine } = chartOf<rules.Server, Input>()('failover');

const wait = [
  { guard: when(rules.isCopy), actions: reply(rules.refuseWait) },
  { guard: when(rules.isEnough), actions: reply(rules.tellHowMany) },
  {
    guard: when(rules.isTimed),
    actions: [update(rules.park), send(rules.askHowFar), setTimer(rules.patience)],
  },
  { actions: [update(rules.park), send(rules.askHowFar)] },
];
const expiry = [
  {
    guard: when((server: rules.Server) => rules.hasOtherDue(server) && rules.isAnyDue(server)),
    actions: [update(rules.noteDue), setTimer(rules.expiry)],
  },
  {
    guard: when(rules.hasOtherDue),
    actions: [update(rules.noteDue), clearTimer(rules.expiry)],
  },
];

/**
 * @param keeps whether each write is persisted before the reply (`appendfsync always`)
 * @param shebang whether scripts declare that they write, so that a replica rejects them all
 */
export function serverChart(scripts: Scripts, keeps: boolean, shebang = false): AnyStateMachine {
  const { carryOut, look, copy, answerAsReplica } = rules.serving(scripts);
  const file = keeps ? [persist()] : [];
  const write = [
    { guard: when(rules.isCopy), actions: reply(shebang ? rules.refuseWrite : answerAsReplica) },
    {
      actions: [
        update(carryOut),
        update(rules.recordClientOffset),
        fact(rules.committed),
        ...file,
        reply(rules.tellReply),
        send(rules.propagate),
      ],
    },
  ];
  const read = [
    { guard: when(rules.isCopy), actions: reply(answerAsReplica) },
    { actions: [update(rules.recordClientOffset), reply(look)] },
  ];
  const commands = Object.fromEntries(
    COMMANDS.map((type) => [type, isWrite({ type }) ? write : read]),
  );
  // XState infers a machine's type from its literal, but the commands are built from a list.
  return (createMachine as unknown as (chart: object) => AnyStateMachine)({
    id: 'redis',
    context: ({ input }: { readonly input: Parameters<typeof rules.initialServer>[0] }) =>
      rules.initialServer(input),
    initial: 'serving',
    on: {
      ...commands,
      WAIT: wait,
      propagate: { guard: when(rules.isCopy), actions: [update(copy), ...file] },
      'REPLCONF GETACK': { actions: reply(rules.sayHowFar) },
      'REPLCONF ACK': {
        actions: [update(rules.noteHowFar), reply(rules.answerServed), update(rules.forgetServed)],
      },
      waited: { actions: [reply(rules.answerLate), update(rules.forgetLate)] },
      expiry: {
        actions: [
          fact(rules.toldExpired),
          send(rules.propagateExpired),
          update(rules.expire),
          ...file,
        ],
      },
      'link.up': {
        guard: when(rules.isOwnCopy),
        actions: [update(rules.markOnline), send(rules.resync)],
      },
      'link.down': { actions: update(rules.forgetConnection) },
      FULLRESYNC: [
        { guard: when(rules.isCopy), actions: [update(rules.takeAll), ...file] },
        { actions: [send(rules.depose), update(rules.adopt)] },
      ],
      REPLICAOF: { actions: [update(rules.follow), ...file] },
    },
    states: {
      serving: {
        always: expiry,
        on: { 'link.down': { guard: when(rules.isMaster), target: 'deserted' } },
      },
      deserted: {
        after: {
          failover: {
            target: 'serving',
            actions: [update(rules.takeOver), note(rules.tellTakeOver)],
          },
        },
        on: { 'link.up': { guard: when(rules.isMaster), target: 'serving' } },
      },
    },
  });
}
