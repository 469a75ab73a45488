/**
 * Request threads. A thread lists every event that carries a request's id. Threads are computed
 * once per trace.
 */
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { memoize } from '../../../ui/page/memoize.ts';
import { getFields } from '../../../model/text/format-data.ts';

export interface RequestThread {
  /** Send events, including retries. */
  readonly sends: readonly number[];
  /** Duplicates made by the network. */
  readonly copies: readonly number[];
  /** Facts that report an execution or a cached reply. */
  readonly executed: readonly number[];
  readonly recalled: readonly number[];
  /** The begin event of the request's operation, or -1. */
  readonly begun: number;
}

export function findThread(trace: Trace, request: string): RequestThread | null {
  if (request === '') return null;
  return memoize(cache, trace, () => collectThreads(trace)).get(request) ?? null;
}

type MutableThread = {
  -readonly [Field in keyof RequestThread]: RequestThread[Field] extends number ? number : number[];
};

const cache = new WeakMap<Trace, ReadonlyMap<string, RequestThread>>();

function collectThreads(trace: Trace): ReadonlyMap<string, RequestThread> {
  const threads = new Map<string, MutableThread>();
  const getThread = (request: string): MutableThread => memoize(threads, request, newThread);
  for (let index = 0; index < trace.length; index++) {
    const kind = trace.kind(index);
    if (kind === 'fact') {
      const type = trace.type(index);
      if (type !== 'executed' && type !== 'recalled') continue;
      getThread(String(getFields(trace.event(index).data)['request'] ?? ''))[type].push(index);
    } else if (kind === 'send' || kind === 'duplicate' || kind === 'begin') {
      const { request } = trace.event(index);
      if (request === '') continue;
      if (kind === 'begin') getThread(request).begun = index;
      else getThread(request)[kind === 'send' ? 'sends' : 'copies'].push(index);
    }
  }
  return threads;
}

function newThread(): MutableThread {
  return { sends: [], copies: [], executed: [], recalled: [], begun: -1 };
}
