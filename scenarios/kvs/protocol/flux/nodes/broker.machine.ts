/**
 * Broker state machine. A broker routes messages between its neighbours in the tree, its modules
 * and its clients, following RFC 3.
 *
 *               a request, from any sender
 *   online ----> to a module of this rank, or a neighbour, or back with an error
 *          ----> a response: back along the route of its request
 *          ----> an event from the parent: to all children, and to subscribed modules and clients
 *
 * A broker that loses its parent exits and is restarted (`state_machine.c`, `parent-fail`):
 *
 *   online --link.down--> unheard --disconnect, or no heartbeat--> leaving --no child left--> gone
 *     ^                                                                                       |
 *     +------------- overlay.hello response -- joining <------------ systemd -----------------+
 *
 * The broker does not need to know message topics. Any input that is not named here is a network
 * message.
 */
import type { AnyStateMachine } from 'xstate';
import {
  call,
  defineMachine,
  exit,
  note,
  reply,
  send,
  update,
  when,
} from '../../../../../sim-core/kernel/parts/machine.ts';
import type { PartInput } from '../../../../../sim-core/kernel/parts/part.ts';
import * as broken from './disconnects.ts';
import * as events from './events.ts';
import type { WireMessage } from './messages.ts';
import * as overlay from './overlay.ts';
import * as registering from './registering.ts';
import * as resending from './resending.ts';
import * as rules from './rules.ts';

const { createMachine } = defineMachine<rules.Broker, WireMessage>()('hello', 'heartbeat');

/** XState cannot type the `*` wildcard. The rules declare their own input types. */
const createBrokerMachine = createMachine as unknown as (definition: object) => AnyStateMachine;

const brokerResponse = [reply(rules.respondAsBroker), call(rules.respondLocally)];

const broadcast = [send(events.broadcast), call(events.broadcastLocally)];

const request = [
  {
    guard: when(events.isPublish),
    actions: [
      update(events.incrementSeq),
      update(resending.storeEvent),
      ...broadcast,
      ...brokerResponse,
    ],
  },
  { guard: when(resending.isResend), actions: send(resending.resend) },
  { guard: when(events.isSubscribe), actions: [update(events.subscribe), ...brokerResponse] },
  {
    guard: when(registering.isServiceAdd),
    actions: [update(registering.addService), ...brokerResponse],
  },
  {
    guard: when(rules.isForModule),
    actions: [update(broken.recordServiceUse), call(rules.dispatchToModule)],
  },
  {
    guard: when(rules.isForwarded),
    actions: [update(broken.recordServiceUse), update(broken.track), send(rules.forwardRequest)],
  },
  { actions: brokerResponse },
];

const response = [
  update(broken.untrack),
  reply(rules.forwardResponse),
  call(rules.forwardLocalResponse),
];

/** Inputs from a neighbour, a client or a local module. */
const on = {
  rpc: request,
  respond: { actions: response },
  [overlay.HELLO]: { actions: [update(overlay.admitChild), reply(overlay.welcome)] },
  [overlay.HEARTBEAT]: [{ guard: when(overlay.isUnknown), actions: reply(overlay.reject) }, {}],
  [overlay.DISCONNECT]: 'leaving',
  'link.down': [
    { guard: when(overlay.isUnnoticed) },
    { guard: when(overlay.isParent), target: 'unheard' },
    {
      actions: [
        reply(broken.failRequests),
        call(broken.failLocalRequests),
        send(broken.sendDisconnects),
        call(broken.sendLocalDisconnects),
        update(broken.removePeer),
      ],
    },
  ],
  // Rejects a forgotten child as soon as it reconnects. Any other peer is identified by its first
  // message.
  'link.up': [{ guard: when(overlay.isForgotten), actions: reply(overlay.rejectPeer) }, {}],
  '*': [
    { guard: when(overlay.isUnknown), actions: reply(overlay.reject) },
    {
      guard: when(resending.isEarly),
      actions: [note(events.describeGap), send(resending.requestResend)],
    },
    { guard: when(resending.isDuplicate) },
    // flux-core only logs a gap. No broker requests the lost events.
    {
      guard: when(events.isGap),
      actions: [note(events.describeGap), update(events.recordSeq), ...broadcast],
    },
    {
      guard: when(events.isEvent),
      actions: [update(events.recordSeq), update(resending.storeEvent), ...broadcast],
    },

    { guard: when(rules.isResponse), actions: response },
    ...request,
  ],
};

/** Blocks all inputs except those about joining. */
const awaitsParent = { tags: 'blocking', meta: { awaits: overlay.isAboutJoining } };

const early = { rpc: { actions: update(overlay.queueEarlyRpc) } };

/** Startup configuration of a broker. */
export type BrokerConfig = Pick<
  rules.Broker,
  'rank' | 'tree' | 'services' | 'kept' | 'noticesBreaks' | 'hasIdleBrokers'
>;

/** Shared by all brokers. Each receives its position in the tree and its modules as input. */
export const brokerMachine = createBrokerMachine({
  id: 'broker',
  context: ({ input }: { readonly input: PartInput }) => createContext(input),
  initial: 'starting',
  states: {
    starting: {
      entry: send(overlay.rejectIdleChildren),
      always: [{ guard: when(overlay.hasToJoin), target: 'joining' }, 'online'],
    },
    // Sends hello after a zero delay, so that the connection to a running parent comes up first.
    joining: { ...awaitsParent, after: { hello: 'greeting' }, on: early },
    greeting: {
      ...awaitsParent,
      entry: send(overlay.sayHello),
      on: {
        ...early,
        [overlay.WELCOME]: {
          target: 'online',
          actions: [call(overlay.replayEarlyRpcs), update(overlay.clearEarlyRpcs)],
        },
        'link.up': { target: 'greeting', reenter: true },
      },
    },
    online: { on },
    unheard: {
      after: { heartbeat: 'leaving' },
      on: {
        ...on,
        'link.up': [{ guard: when(overlay.isParent), actions: send(overlay.sendHeartbeat) }, {}],
      },
    },
    leaving: {
      entry: send(overlay.disconnectChildren),
      always: { guard: when(overlay.hasNoChildrenOnline), target: 'gone' },
      on: {
        'link.down': { actions: update(broken.removePeer) },
        [overlay.HELLO]: { actions: update(overlay.spurnHello) },
      },
    },
    gone: { entry: exit(overlay.exitCode) },
  },
});

function createContext({ self, opened, lives = 0 }: PartInput): rules.Broker {
  const config = opened as BrokerConfig;
  return {
    ...config,
    self: self.node,
    registered: {},
    seq: 0,
    subscriptions: [],
    lost: overlay.getInitiallyOffline(config.tree, config.rank, lives),
    forwarded: [],
    used: {},
    ...(lives > 0 ? { lives } : {}),
  };
}
