/** Transcript format of the KVS stories: requests, responses and each rank's version. */
import type { Json } from '../../../../sim-core/base/json.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { TraceEvent } from '../../../../sim-core/kernel/events/event.ts';
import { errorName, type Response } from '../flux/index.ts';
import { getText } from '../nodes/calls.ts';
import { PRIMARY } from '../nodes/messages.ts';

/** @param since start time of the chapter */
export function formatLine(event: TraceEvent, since: number): string[] {
  const text = describeEvent(event);
  if (text === null) return [];
  const time = ((event.at - since) / 1000).toFixed(1).padStart(6);
  return [`${time}  ${event.node.padEnd(6)} ${text}`];
}

function describeEvent(event: TraceEvent): string | null {
  const { kind, type, peer, why, data } = event;
  switch (kind) {
    case 'send':
      return describeSend(event);
    case 'lose':
      return `<- ${peer}  ${type} is lost`;
    case 'begin':
      return `${type}${formatArgument(data)} ...`;
    case 'end':
      return `... ${type} ${why}${formatResult(data)}`;
    case 'note':
      return `# ${String(data)}`;
    case 'call':
      return event.peerPart === 'program' ? describeFuture(data) : null;
    case 'fact':
      return describeFact(event);
    default:
      return null;
  }
}

// Describes a send. Local messages are instant and only their effects are shown, except for watch
// responses without a value.
function describeSend({ node, peer, type, data }: TraceEvent): string | null {
  if (!node.startsWith('rank')) return null;
  if (peer.startsWith('rank')) return `-> ${peer}  ${type}`;
  if (type !== 'kvs-watch.lookup response') return null;
  const { msg, val } = data as { readonly msg: { readonly errnum?: number }; readonly val?: Json };
  if (msg.errnum) return `notifies ${peer}: ${errorName(msg.errnum)}, the watch ends`;
  return val === null ? `notifies ${peer}: end of initial data` : null;
}

/** Describes a lookup's response. Watch responses are shown at the rank that sends them. */
function describeFuture(data: Json): string | null {
  const { topic, future, errnum, payload } = data as unknown as FutureResponse;
  if (topic !== 'kvs.lookup') return null;
  return `... ${future} ${errnum === 0 ? `ok: ${getText({ payload })}` : errorName(errnum)}`;
}

type FutureResponse = Omit<Response, 'type'> & { readonly future: string };

function formatArgument(data: Json): string {
  const { key, args } = data as {
    readonly key: string;
    readonly args: { readonly value?: string };
  };
  const value = args.value === undefined ? '' : ` = ${args.value}`;
  return key === '.' ? '' : ` ${key}${value}`;
}

function formatResult(data: Json): string {
  const { error, value } = data as { readonly error?: string; readonly value?: Json };
  if (error !== undefined) return `: ${error}`;
  if (typeof value !== 'object' || value === null)
    return value === null ? '' : `: ${String(value)}`;
  const { rootseq, namespaces } = value as {
    readonly rootseq?: number;
    readonly namespaces?: readonly string[];
  };
  if (namespaces) return `: ${namespaces.join(' ')}`;
  return rootseq === undefined ? '' : `, in version ${rootseq}`;
}

function describeFact(event: TraceEvent): string | null {
  const committed = readFact(event, 'committed');
  if (committed) {
    const { store, key, version, value } = committed;
    return `creates version ${version}${formatStore(store)}: ${key} = ${String(value)}`;
  }
  const adopted = readFact(event, 'adopted');
  if (adopted) return `has version ${adopted.version}${formatStore(adopted.store)}`;
  const read = readFact(event, 'read');
  if (read && read.key !== '.') return `reads ${read.key} in version ${read.version}`;
  const observed = readFact(event, 'observed');
  return observed
    ? `notifies ${observed.watcher}: ${observed.key} = ${String(observed.value)}`
    : null;
}

function formatStore(store: string): string {
  return store === PRIMARY ? '' : ` of ${store}`;
}
