/** Watch lifetimes in a run of Flux's KVS: the start and the end of each watch. */
import { errorName } from '../../../../sim-core/base/errno.ts';
import type { Json } from '../../../../sim-core/base/json.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { FluxResponse, Watcher } from '../../../../scenarios/kvs/protocol/shown-data.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import { read, type Shape } from '../../../model/shapes/shape.ts';

/**
 * Lifetime of one watcher, from its `open` event to its end. A watcher is a part instance on a node
 * (rank).
 */
export interface WatchLifetime {
  /** The name used by facts and checkers. `JSC.2` is the client and its request number. */
  readonly name: string;
  readonly key: string;
  readonly flags: readonly string[];
  /** The event that opened the watcher. */
  readonly opened: number;
  /** The fact that started the notifications, or -1 if there is none. */
  readonly begun: number;
  /** The event that ended the watch, or -1 if it lasts until the end of the run. */
  readonly ended: number;
  /** An error such as `ENOENT`, or ''. */
  readonly error: string;
}

export function findWatchLifetimes(trace: Trace): readonly WatchLifetime[] {
  return memoize(cache, trace, () => {
    const reader = new Reader();
    for (let event = 0; event < trace.length; event++) {
      if (KINDS.has(trace.kind(event))) reader.see(trace.event(event));
    }
    return reader.found;
  });
}

const cache = new WeakMap<Trace, readonly WatchLifetime[]>();
const KINDS = new Set<TraceEvent['kind']>(['open', 'close', 'call', 'fact', 'crash']);

type MutableLifetime = { -readonly [Field in keyof WatchLifetime]: WatchLifetime[Field] };

class Reader {
  readonly found: MutableLifetime[] = [];
  /** Keyed by node and instance. A restarted rank numbers its watchers from 1 again. */
  private readonly standing = new Map<string, MutableLifetime>();

  see(event: TraceEvent): void {
    const { kind, node, part, peerPart, type, index, data } = event;
    if (kind === 'open' && type === 'watcher') {
      const lifetime = createLifetime(index, data);
      this.found.push(lifetime);
      this.standing.set(`${node}/${peerPart}`, lifetime);
    } else if (kind === 'close') this.end(`${node}/${peerPart}`, index, '');
    else if (kind === 'crash') this.endAll(node, index);
    else if (kind === 'fact' && type === 'watches') this.begin(`${node}/${part}`, index);
    else if (kind === 'call' && type === 'respond') {
      const { errnum } = read({ errnum: 'number' } satisfies Shape<FluxResponse>, data);
      if (errnum !== 0) this.end(`${node}/${part}`, index, errorName(errnum));
    }
  }

  private begin(address: string, event: number): void {
    const lifetime = this.standing.get(address);
    if (lifetime) lifetime.begun = event;
  }

  private end(address: string, event: number, error: string): void {
    const lifetime = this.standing.get(address);
    if (lifetime) Object.assign(lifetime, { ended: event, error });
    this.standing.delete(address);
  }

  private endAll(node: string, event: number): void {
    for (const address of this.standing.keys()) {
      if (address.startsWith(`${node}/`)) this.end(address, event, '');
    }
  }
}

const WATCHER = {
  key: 'string',
  flags: ['string'],
  msg: { route: ['string'], matchtag: 'number' },
} satisfies Shape<Watcher>;

/** Reads the client's request, which the module passes to a new watcher. */
function createLifetime(opened: number, data: Json): MutableLifetime {
  const { key, flags, msg } = read(WATCHER, data);
  const [client = ''] = msg.route;
  return {
    opened,
    name: `${client}.${msg.matchtag}`,
    key,
    flags,
    begun: -1,
    ended: -1,
    error: '',
  };
}
