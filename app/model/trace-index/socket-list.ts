/** The sockets of a run. They are recognised by their context fields. */
import type { ZmqSocket } from '../../../scenarios/shared/zeromq/shown-data.ts';
import { parseSlotName } from '../../../sim-core/trace/states.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { memoize } from '../../ui/page/memoize.ts';
import { read, type Shape } from '../shapes/shape.ts';
import { getFieldChanges } from './field-steps.ts';

const SOCKET = {
  options: { connects: ['string'], identity: 'string', sndhwm: 'number?', rcvhwm: 'number?' },
} satisfies Shape<ZmqSocket>;

/** The constant properties of a socket. */
export interface Socket {
  /** `node/part`. */
  readonly address: string;
  readonly lane: number;
  readonly node: string;
  readonly part: string;
  /** `REQ`, `PUB`. */
  readonly type: string;
  /** Addresses that the socket connects to. Empty if it binds. */
  readonly connects: readonly string[];
  readonly identity: string;
  /** Queue capacity per connection, in messages. 0 means no limit. */
  readonly places: Readonly<Record<'sending' | 'reading', number>>;
}

const cache = new WeakMap<Trace, readonly Socket[]>();

/** Returns the sockets in node order. */
export function getSockets(trace: Trace): readonly Socket[] {
  return memoize(cache, trace, () => {
    const { fields, node } = trace.data.states;
    const sockets = fields.flatMap((name, slot): Socket[] => {
      const { part, what, field } = parseSlotName(name);
      if (what !== 'context' || field !== 'pipes') return [];
      return [createSocket(trace, node[slot] ?? 0, part)];
    });
    return sockets.sort((a, b) => a.lane - b.lane);
  });
}

/** Default high-water marks (ZeroMQ's `SNDHWM` and `RCVHWM`). */
const DEFAULT_CAPACITY = 1000;

function createSocket(trace: Trace, lane: number, part: string): Socket {
  const first = (field: keyof ZmqSocket) =>
    getFieldChanges(trace, { lane, part }, field).find(({ value }) => value)?.value;
  const { connects, identity, sndhwm, rcvhwm } = read(SOCKET.options, first('options'));
  const node = trace.nodes[lane]?.name ?? '';
  return {
    address: `${node}/${part}`,
    lane,
    node,
    part,
    type: read('string', first('type')),
    connects,
    identity,
    places: {
      sending: sndhwm ?? DEFAULT_CAPACITY,
      reading: rcvhwm ?? DEFAULT_CAPACITY,
    },
  };
}
