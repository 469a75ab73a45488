/**
 * LamportMutex. A process sends a request to all others. It enters the critical section once all
 * have replied and it knows of no older request. The algorithm requires FIFO links.
 *
 *            Request             all have replied,           Enter
 *     idle ----------> waiting ---------------------> ready --------> crit
 *      ^                          and it beats all                     |
 *      +---------------------------- Exit -----------------------------+
 */
import {
  broadcast,
  defineMachine,
  fact,
  reply,
  update,
  when,
} from '../../sim-core/kernel/parts/machine.ts';
import { defineNode, definePart, type NodeSpec } from '../../sim-core/kernel/parts/part.ts';
import { PORTED_FAULT_MODEL } from './define/fault-model.ts';
import { becomes, invariant } from './define/invariant.ts';
import {
  EXAMPLES,
  numberedNames,
  MODEL_DEFAULTS,
  spontaneous,
  type Model,
  type NodeSet,
} from './define/model.ts';
import { isNotEnabled, NOT_ENABLED } from './define/not-enabled.ts';

type Process = {
  readonly clock: number;
  /** The clock of each process's request, including this process's. 0 means no request. */
  readonly req: { readonly [process: string]: number };
  readonly ack: NodeSet;
};

type Req = { readonly type: 'req'; readonly from: string; readonly clock: number };
type Ack = { readonly type: 'ack'; readonly from: string };
type Rel = { readonly type: 'rel'; readonly from: string };

/** State constraint from MCLamportMutex.cfg. States with a larger clock are not counted. */
const MAX_CLOCK = 6;

export const lamportMutex: Model = {
  id: 'models/lamport-mutex',
  title: 'Mutual exclusion (LamportMutex)',
  seed: 5,
  about: `LamportMutex: mutual exclusion with logical clocks, bounded at ${MAX_CLOCK}.`,
  source: `Lamport, CACM 21(7), 1978; LamportMutex.tla in ${EXAMPLES}`,
  faultModel: PORTED_FAULT_MODEL,
  variants: [
    { id: 'as-published', about: 'Each link delivers messages in order.' },
    { id: 'overtaking', about: 'Messages may be reordered.', violates: 'mutex', percent: 2 },
  ],
  guide: {
    steps: {
      facts: {
        'believes itself yes': 'enters the critical section',
        'believes itself': 'leaves the critical section',
      },
    },
  },
  size: { of: 'processes', usual: 3 },
  published: { states: 724_274, depth: 60, by: `TLC, MCLamportMutex.cfg in ${EXAMPLES}` },
  build(variant, size = 3) {
    const processes = numberedNames('p', size);
    return {
      ...MODEL_DEFAULTS,
      network: {
        ...MODEL_DEFAULTS.network,
        links: variant === 'overtaking' ? 'unordered' : 'ordered',
      },
      nodes: processes.map((name) => node(name, processes)),
      claims: [mutex],
      messages: 'queued',
      stateConstraint: isNotEnabled,
    };
  },
};

const mutex = invariant<true>(
  {
    name: 'mutex',
    sentence: 'At most one process is in the critical section.',
    source: 'Mutex in LamportMutex.tla',
  },
  (crit) => {
    const inside = Object.keys(crit);
    return inside.length > 1 ? `${inside.join(' and ')} are both in the critical section.` : null;
  },
);

function node(p: string, processes: readonly string[]): NodeSpec {
  const others = processes.filter((q) => q !== p);
  const to = others.map((q) => `${q}/process`);
  const beats = ({ req }: Process, q: string) => {
    const ownClock = req[p] ?? 0;
    const otherClock = req[q] ?? 0;
    return (
      otherClock === 0 ||
      ownClock < otherClock ||
      (ownClock === otherClock && processes.indexOf(p) < processes.indexOf(q))
    );
  };
  const mayEnter = (me: Process) => others.every((q) => q in me.ack && beats(me, q));
  const mustWait = (me: Process) => !mayEnter(me);
  const request = ({ req, clock }: Process): Partial<Process> => {
    return { req: { ...req, [p]: clock }, ack: { [p]: true } };
  };
  const askAll = ({ clock }: Process) => ({ to, type: 'req', payload: { clock } });
  const leave = ({ req }: Process): Partial<Process> => ({ req: { ...req, [p]: 0 }, ack: {} });
  const machine = defineMachine<Process, Req | Ack | Rel>()(
    'Request',
    'Enter',
    'Exit',
  ).createMachine({
    context: { clock: 1, req: Object.fromEntries(processes.map((q) => [q, 0])), ack: {} },
    on: {
      req: [
        { guard: when(keepsConstraint), actions: [update(receiveRequest), reply(acknowledge)] },
        NOT_ENABLED,
      ],
      ack: { actions: update(receiveAck) },
      rel: { actions: update(receiveRelease) },
    },
    initial: 'idle',
    states: {
      idle: {
        after: { Request: { target: 'waiting', actions: [update(request), broadcast(askAll)] } },
      },
      waiting: { always: { guard: when(mayEnter), target: 'ready' } },
      ready: { after: { Enter: 'crit' }, always: { guard: when(mustWait), target: 'waiting' } },
      crit: {
        entry: fact(() => becomes(p, true)),
        after: { Exit: 'idle' },
        exit: [update(leave), fact(() => becomes(p, null)), broadcast(() => ({ to, type: 'rel' }))],
      },
    },
  });
  const timers = spontaneous('Request', 'Enter', 'Exit');
  const part = definePart({ name: 'process', machine, timers, durable: [] });
  return defineNode(p, 'processes', [part]);
}

function receiveRequest({ clock, req }: Process, message: Req): Pick<Process, 'clock' | 'req'> {
  return {
    req: { ...req, [message.from]: message.clock },
    clock: Math.max(clock, message.clock) + 1,
  };
}

function keepsConstraint(me: Process, message: Req): boolean {
  return receiveRequest(me, message).clock <= MAX_CLOCK;
}

function acknowledge() {
  return { type: 'ack' };
}

function receiveAck({ ack }: Process, { from }: Ack): Partial<Process> {
  return { ack: { ...ack, [from]: true } };
}

function receiveRelease({ req }: Process, { from }: Rel): Partial<Process> {
  return { req: { ...req, [from]: 0 } };
}
