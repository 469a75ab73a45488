/**
 * Zipkin's v1 JSON, converted to v2. A v1 span covers both ends of a call. Annotations such as `cs`
 * (client send) and `sr` (server receive) give each end's times and endpoint.
 */
import type { Fields } from '../../../base/text/fields.ts';
import type { Json } from '../../../base/json.ts';
import { toAttributes, toFields, toMicros, toRecords, toText } from './span.ts';

export function isVersion1({ localEndpoint, annotations, binaryAnnotations }: Fields): boolean {
  if (localEndpoint) return false;
  return binaryAnnotations !== undefined || toRecords(annotations).some((one) => one.endpoint);
}

/** Returns a v2 span for each end of a call or a message, or one for a local span. */
export function splitVersion1(span: Fields): Fields[] {
  const annotations = toRecords(span.annotations);
  const binary = toRecords(span.binaryAnnotations);
  const tags = binary.filter(({ key }) => !ROLES.some(({ peer }) => peer === key));
  const halves = findHalves(annotations);
  if (halves.length === 0) {
    const { endpoint } = [...annotations, ...tags].find((one) => one.endpoint) ?? {};
    halves.push({ role: LOCAL, endpoint: toFields(endpoint), notes: [], tags: [] });
  }
  const findOwner = ({ endpoint }: Fields): Half =>
    halves.find((half) => toKey(half.endpoint) === toKey(endpoint)) ??
    halves.find((half) => half.endpoint.serviceName === toFields(endpoint).serviceName) ??
    halves[0]!;
  const bounds = new Set(halves.flatMap(({ start, end }) => [start, end]));
  for (const note of annotations) if (!bounds.has(note)) findOwner(note).notes.push(note);
  for (const tag of tags) findOwner(tag).tags.push(tag);
  const { traceId = '', id = '', parentId = '', name = '' } = span;
  return halves.map((half, index) => ({
    traceId,
    id,
    parentId,
    name,
    kind: half.role.kind,
    shared: half.role.kind === 'SERVER' || half.role.kind === 'CONSUMER',
    // The span's own times are those of the end that began it.
    ...readTimes(half, index === 0 ? span : {}),
    localEndpoint: half.endpoint,
    remoteEndpoint: binary.find(({ key }) => key === half.role.peer)?.endpoint ?? null,
    annotations: half.notes,
    tags: toAttributes(half.tags),
  }));
}

interface Role {
  readonly kind: string;
  /** The annotations at the start and at the end, and the key of the peer's address. */
  readonly start: string;
  readonly end: string;
  readonly peer: string;
  /** The annotation that must be present, because `ws` and `wr` also occur in calls. */
  readonly needs?: string;
}

const ROLES: readonly Role[] = [
  { kind: 'CLIENT', start: 'cs', end: 'cr', peer: 'sa' },
  { kind: 'PRODUCER', start: 'ms', end: 'ws', peer: 'ma', needs: 'ms' },
  { kind: 'SERVER', start: 'sr', end: 'ss', peer: 'ca' },
  { kind: 'CONSUMER', start: 'wr', end: 'mr', peer: 'ma', needs: 'mr' },
];
const LOCAL: Role = { kind: '', start: '', end: '', peer: 'sa' };

interface Half {
  readonly role: Role;
  readonly endpoint: Fields;
  start?: Fields;
  end?: Fields;
  readonly notes: Fields[];
  readonly tags: Fields[];
}

/** More ends are kept as notes, which keeps the cost linear. */
const MAX_HALVES = 64;

/** Several servers may answer one call. An end belongs to its endpoint, or else to the first. */
function findHalves(annotations: readonly Fields[]): Half[] {
  return ROLES.flatMap((role) => {
    const find = (text: string): Fields[] =>
      annotations.filter(({ value }) => value === text).slice(0, MAX_HALVES);
    if (role.needs && find(role.needs).length === 0) return [];
    const create = ({ endpoint }: Fields): Half => {
      return { role, endpoint: toFields(endpoint), notes: [], tags: [] };
    };
    const halves = find(role.start).map((start): Half => ({ ...create(start), start }));
    for (const end of find(role.end)) {
      const open = halves.filter((half) => !half.end);
      const half = open.find(({ endpoint }) => toKey(endpoint) === toKey(end.endpoint)) ?? open[0];
      if (half) half.end = end;
      else if (halves.length === 0) halves.push({ ...create(end), end });
    }
    return halves;
  });
}

/** 0 means unknown, as in v2. */
function readTimes({ start, end }: Half, span: Fields): Fields {
  const from = toMicros(start?.timestamp);
  const until = toMicros(end?.timestamp);
  const timestamp = from || toMicros(span.timestamp) || until || 0;
  if (from && until) return { timestamp, duration: until < from ? 0 : Math.max(1, until - from) };
  return { timestamp, duration: toMicros(span.duration) ?? 0 };
}

function toKey(endpoint: Json | undefined): string {
  const { serviceName, ipv4, ipv6, port } = toFields(endpoint);
  return [serviceName, ipv4 ?? ipv6, port].map(toText).join(' ');
}
