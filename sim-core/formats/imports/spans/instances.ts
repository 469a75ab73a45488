/**
 * Instances of a service. If they call each other, as replicas do, each gets a lane. Otherwise they
 * share the service's lane, because a load balancer may spread one trace over dozens of them.
 *
 * Tracers name an instance in many ways. A service uses the identifier that tells the most callers
 * from their callees, so replicas on one host are told apart by their ports or process ids.
 */
import type { Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import type { SpanNode } from './forest.ts';
import { toText, type Span } from './span.ts';

export interface SplitService {
  readonly service: string;
  /** What tells the instances apart, such as "host name". */
  readonly by: string;
}

/** @param nodes all spans, with parents before their children */
export function assignLanes(nodes: readonly SpanNode[]): SplitService[] {
  const services = new Map<string, SpanNode[]>();
  for (const node of nodes) {
    if (!services.get(node.span.service)?.push(node)) services.set(node.span.service, [node]);
  }
  const taken = new Set(services.keys());
  return [...services].flatMap(([service, members]) => {
    const identifier = chooseIdentifier(members);
    if (!identifier) return [];
    const instances = findInstances(members, identifier);
    const lanes = nameLanes(service, new Set(instances.values()), taken);
    for (const node of members) node.lane = lanes.get(instances.get(node) ?? '') ?? service;
    return { service, by: identifier.name };
  });
}

/** Returns a text that is equal for the spans of one process. */
export function identifyProcess(span: Span): string {
  return [span.service, ...IDENTIFIERS.map(({ read }) => read(span))].join('\n');
}

/** True for a call within a lane that may join two instances, because no id rules that out. */
export function mayCallOtherInstance({ span, lane, parent }: SpanNode): boolean {
  const isCall = span.kind === 'server' && parent?.span.kind === 'client' && parent.lane === lane;
  return isCall && readInstanceId(span) === '';
}

interface Identifier {
  readonly name: string;
  /** Returns '' if the span does not have the identifier. */
  readonly read: (span: Span) => string;
}

/** The attributes that any identifier reads. */
const NAMES = new Set<string>();

const readInstanceId = createReader('service.instance.id');
const readPod = createReader('k8s.pod.name', 'pod.name', 'pod_name', 'pod', 'k8s.pod.uid');
const readHost = createReader(
  'host.name',
  'hostname',
  'host.hostname',
  'jaeger.hostname',
  'host.id',
);
const readAddress = createReader(
  ...['local.ipv4', 'local.ipv6', 'ip', 'k8s.pod.ip', 'host.ip', 'net.host.ip'],
);
const readPort = createReader('local.port', 'port');
const readProcessId = createReader('process.pid', 'pid');

/** The best names come first. */
const IDENTIFIERS: readonly Identifier[] = [
  { name: 'service.instance.id', read: readInstanceId },
  { name: 'pod', read: readPod },
  { name: 'host name', read: readHost },
  { name: 'address', read: readAddress },
  { name: 'container', read: createReader('container.name', 'container.id') },
  { name: 'address and port', read: (span) => qualify(readAddress(span), ':', readPort(span)) },
  { name: 'process id', read: (span) => qualify(readHost(span), ' pid ', readProcessId(span)) },
  { name: 'client-uuid', read: createReader('client-uuid') },
];

/** A span's own attribute counts if its name has a namespace, or if the format has no processes. */
function createReader(...names: readonly string[]): Identifier['read'] {
  for (const name of names) NAMES.add(name);
  const qualified = names.filter((name) => name.includes('.'));
  return ({ resource, attributes }) => {
    const inResource = resource && names.find((name) => resource[name] !== undefined);
    if (inResource) return formatValue(inResource, resource[inResource]);
    const own = (resource ? qualified : names).find((name) => attributes[name] !== undefined);
    return own ? formatValue(own, attributes[own]) : '';
  };
}

function formatValue(name: string, value: Json | undefined): string {
  if (Array.isArray(value)) return toText(value[0]);
  // Jaeger's older clients pack an IPv4 address into an integer.
  if (name !== 'ip' || typeof value !== 'number') return toText(value);
  return [24, 16, 8, 0].map((bits) => (value >>> bits) & 255).join('.');
}

function qualify(place: string, separator: string, number: string): string {
  return number === '' || number === '0' ? '' : `${place}${separator}${number}`.trimStart();
}

function chooseIdentifier(members: readonly SpanNode[]): Identifier | undefined {
  const scores = IDENTIFIERS.map(() => 0);
  const compare = (source: SpanNode | null, node: SpanNode): void => {
    if (source?.span.service !== node.span.service || haveSameNames(source.span, node.span)) return;
    IDENTIFIERS.forEach((one, index) => (scores[index]! += weigh(one, source.span, node.span)));
  };
  for (const node of members) {
    compare(node.parent, node);
    for (const link of node.links) compare(link, node);
  }
  const best = Math.max(...scores);
  return best > 0 ? IDENTIFIERS[scores.indexOf(best)] : undefined;
}

/** A shortcut for most pairs, because reading every identifier is slow. */
function haveSameNames(a: Span, b: Span): boolean {
  const isWithin = (one: Fields | null, other: Fields | null): boolean => {
    if (one === other) return true;
    for (const name in one) if (NAMES.has(name) && one[name] !== other?.[name]) return false;
    return true;
  };
  const hasAll = (one: Span, other: Span): boolean =>
    isWithin(one.resource, other.resource) && isWithin(one.attributes, other.attributes);
  return hasAll(a, b) && hasAll(b, a);
}

/** Returns the evidence that an identifier tells a caller's instance from its callee's. */
function weigh({ read }: Identifier, caller: Span, callee: Span): number {
  const from = read(caller);
  const to = read(callee);
  if (from === to) return 0;
  const isOfProcess = [caller, callee].some((span) => read({ ...span, attributes: {} }) !== '');
  // The attributes of a process are complete, but a span's own need not be.
  if (from === '' || to === '') return isOfProcess && isIncoming(callee) ? 0.5 : 0;
  // An outgoing call starts in its parent's process. Its endpoint may be that of a new socket.
  const isOutgoing = callee.kind === 'client' || callee.kind === 'producer';
  return isOutgoing && !isOfProcess && read !== readInstanceId ? -1 : 1;
}

function isIncoming({ kind, isShared }: Span): boolean {
  return isShared || kind === 'server' || kind === 'consumer';
}

/** A span without the identifier is in the instance of its local parent or child. */
function findInstances(
  members: readonly SpanNode[],
  { read }: Identifier,
): ReadonlyMap<SpanNode, string> {
  const instances = new Map(members.map((node) => [node, read(node.span)]));
  const copy = (from: SpanNode, to: SpanNode): void => {
    if (instances.get(to) === '') instances.set(to, instances.get(from) ?? '');
  };
  const local = members.filter(({ span, parent }) => parent && !isIncoming(span));
  for (const node of local.toReversed()) copy(node, node.parent!);
  for (const node of local) copy(node.parent!, node);
  for (const [node, instance] of instances) {
    if (instance === '') instances.set(node, readHost(node.span) || readAddress(node.span));
  }
  return instances;
}

/** A random id, such as a UUID, is named by its start. */
const RANDOM_ID = /^([\da-f]{8})[\da-f-]{24,}$/i;

/** Names a lane "kv n1", or "kv-0" if the instance's name already starts with the service's. */
function nameLanes(
  service: string,
  instances: ReadonlySet<string>,
  taken: Set<string>,
): ReadonlyMap<string, string> {
  const abbreviate = (instance: string): string => instance.replace(RANDOM_ID, '$1');
  const canAbbreviate = new Set([...instances].map(abbreviate)).size === instances.size;
  const lanes = new Map<string, string>();
  for (const instance of instances) {
    if (instance === '') continue;
    const own = canAbbreviate ? abbreviate(instance) : instance;
    const isNamed = own.startsWith(service) && !taken.has(own);
    let lane = isNamed ? own : `${service} ${own}`;
    while (taken.has(lane)) lane += '′';
    taken.add(lane);
    lanes.set(instance, lane);
  }
  return lanes;
}
