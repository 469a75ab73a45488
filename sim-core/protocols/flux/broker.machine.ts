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
import { call, chartOf, exit, note, reply, send, update, when } from '../../kernel/chart.ts';
import type { PartInput } from '../../kernel/part.ts';
import * as broken from './broken.ts';
import * as events from './events.ts';
import type { Wire } from './messages.ts';
import * as overlay from './overlay.ts';
import * as registering from './registering.ts';
import * as resending from './resending.ts';
import * as rules from './rules.ts';

const { createMachine } = chartOf<rules.Broker, Wire>()('hello', 'heartbeat');

/** XState cannot type the `*` wildcard. The rules declare their own input types. */
const brokerMachine = createMachine as unknown as (chart: object) => AnyStateMachine;

const ownAnswer = [reply(rules.answer), call(rules.answerHere)];

const spread = [send(events.spread), call(events.spreadHere)];

const request = [
  {
    guard: when(events.isPublish),
    actions: [update(events.number), update(resending.keep), ...spread, ...ownAnswer],
  },
  { guard: when(resending.isResend), actions: send(resending.resend) },
  { guard: when(events.isSubscribe), actions: [update(events.subscribe), ...ownAnswer] },
  { guard: when(registering.isAdd), actions: [update(registering.add), ...ownAnswer] },
  { guard: when(rules.isForModule), actions: [update(broken.remember), call(rules.toModule)] },
  {
    guard: when(rules.goesOn),
    actions: [update(broken.remember), update(broken.track), send(rules.onward)],
  },
  { actions: ownAnswer },
];

const response = [update(broken.untrack), reply(rules.passBack), call(rules.passBackHere)];

/** Inputs from a neighbour, a client or a local module. */
const on = {
  rpc: request,
  respond: { actions: response },
  [overlay.HELLO]: { actions: [update(overlay.letIn), reply(overlay.welcome)] },
  [overlay.HEARTBEAT]: [{ guard: when(overlay.isUnknown), actions: reply(overlay.reject) }, {}],
  [overlay.DISCONNECT]: 'leaving',
  'link.down': [
    { guard: when(overlay.isUnnoticed) },
    { guard: when(overlay.isParent), target: 'unheard' },
    {
      actions: [
        reply(broken.fail),
        call(broken.failHere),
        send(broken.disconnect),
        call(broken.disconnectHere),
        update(broken.lose),
      ],
    },
  ],
  // Otherwise the first message identifies the peer.
  'link.up': [{ guard: when(overlay.isForgotten), actions: reply(overlay.rejectPeer) }, {}],
  '*': [
    { guard: when(overlay.isUnknown), actions: reply(overlay.reject) },
    {
      guard: when(resending.isEarly),
      actions: [note(events.gapWords), send(resending.askAgain)],
    },
    { guard: when(resending.isAgain) },
    // flux-core only logs a gap. No broker requests the lost events.
    {
      guard: when(events.isGap),
      actions: [note(events.gapWords), update(events.hear), ...spread],
    },
    {
      guard: when(events.isEvent),
      actions: [update(events.hear), update(resending.keep), ...spread],
    },

    { guard: when(rules.isResponse), actions: response },
    ...request,
  ],
};

/** Blocks all inputs except those about joining. */
const awaitsParent = { tags: 'blocking', meta: { awaits: overlay.isAboutJoining } };

const early = { rpc: { actions: update(overlay.holdEarly) } };

/** Startup configuration of a broker. */
export type Place = Pick<rules.Broker, 'rank' | 'tree' | 'services' | 'kept' | 'noticesBreaks'>;

/** Shared by all brokers. Each receives its position in the tree and its modules as input. */
export const brokerChart = brokerMachine({
  id: 'broker',
  context: ({ input }: { readonly input: PartInput }) => started(input),
  initial: 'starting',
  states: {
    starting: { always: [{ guard: when(overlay.hasToJoin), target: 'joining' }, 'online'] },
    // Says hello at the same instant, but after the connection is up if the parent is running.
    joining: { ...awaitsParent, after: { hello: 'greeting' }, on: early },
    greeting: {
      ...awaitsParent,
      entry: send(overlay.sayHello),
      on: {
        ...early,
        [overlay.WELCOME]: {
          target: 'online',
          actions: [call(overlay.takeEarly), update(overlay.forgetEarly)],
        },
        'link.up': { target: 'greeting', reenter: true },
      },
    },
    online: { on },
    unheard: {
      after: { heartbeat: 'leaving' },
      on: {
        ...on,
        'link.up': [{ guard: when(overlay.isParent), actions: send(overlay.beat) }, {}],
      },
    },
    leaving: {
      entry: send(overlay.dismiss),
      always: { guard: when(overlay.isAlone), target: 'gone' },
      on: {
        'link.down': { actions: update(broken.lose) },
        [overlay.HELLO]: { actions: update(overlay.spurn) },
      },
    },
    gone: { entry: exit(overlay.exitCode) },
  },
});

function started({ self, opened, lives = 0 }: PartInput): rules.Broker {
  const place = opened as Place;
  return {
    ...place,
    self: self.node,
    registered: {},
    seq: 0,
    subscriptions: [],
    lost: overlay.unknownAtFirst(place.tree, place.rank, lives),
    forwarded: [],
    used: {},
    ...(lives > 0 ? { lives } : {}),
  };
}
