/**
 * Span trees. Merges duplicates, resolves parents and links, and computes the correction of clock
 * skew. A parent chain may be as long as the file, so nothing here is recursive.
 */
import { assignLanes, identifyProcess, type SplitService } from './instances.ts';
import type { Span } from './span.ts';

export interface SpanNode {
  span: Span;
  /** The logged start. */
  readonly start: number;
  parent: SpanNode | null;
  /** By logged start. */
  readonly children: SpanNode[];
  /** The linked spans that the file has. */
  links: readonly SpanNode[];
  /** The span's service, or its instance of the service. Each lane has its own clock. */
  lane: string;
  /** The microseconds to add to the logged times to correct clock skew. */
  shift: number;
}

export interface SpanTrace {
  readonly id: string;
  readonly roots: readonly SpanNode[];
  /** Parents come before their children. */
  readonly nodes: readonly SpanNode[];
}

export interface Forest {
  /** By start. */
  readonly traces: readonly SpanTrace[];
  readonly defects: Defects;
  readonly splitServices: readonly SplitService[];
}

/** The lines of the spans that have each defect. */
type Defects = Record<'merged' | 'untimed' | 'orphaned' | 'cyclic' | 'unlinked', number[]>;

/** The spans of one trace, by id and by the keys that tell spans with one id apart. */
type Index = Map<string, SpanNode>;

interface Group {
  readonly index: Index;
  readonly nodes: SpanNode[];
}

export function buildForest(spans: readonly Span[]): Forest {
  const defects: Defects = { merged: [], untimed: [], orphaned: [], cyclic: [], unlinked: [] };
  const groups = new Map<string, Group>();
  const timed = spans.filter(({ start }) => start !== null).sort((a, b) => a.start! - b.start!);
  for (const span of timed) {
    const group: Group = groups.get(span.trace) ?? { index: new Map(), nodes: [] };
    groups.set(span.trace, group);
    const node = addSpan(group.index, span);
    if (node) group.nodes.push(node);
    else defects.merged.push(span.line);
  }
  for (const part of spans.filter(({ start }) => start === null)) {
    const node = findOwner(groups.get(part.trace)?.index, part);
    if (node) node.span = merge(node.span, part);
    defects[node ? 'merged' : 'untimed'].push(part.line);
  }
  const traces = Array.from(groups, ([id, { index, nodes }]) => {
    for (const node of nodes) {
      const { parentId, links, line } = node.span;
      node.parent =
        index.size > nodes.length ? findHalf(index, node) : (index.get(parentId) ?? null);
      if (links.length > 0)
        node.links = links.flatMap((link) => groups.get(link.trace)?.index.get(link.id) ?? []);
      if (parentId && !node.parent) defects.orphaned.push(line);
      else if (node.links.length < links.length) defects.unlinked.push(line);
    }
    breakCycles(nodes, defects.cyclic);
    for (const node of nodes) addDetails(node);
    return buildTrace(id, nodes);
  });
  const nodes = traces.flatMap((trace) => trace.nodes);
  const splitServices = assignLanes(nodes);
  for (const node of nodes) if (node.parent) node.shift = computeShift(node, node.parent);
  return { traces, defects, splitServices };
}

/**
 * True if a span may have begun before its parent did, to wait for the parent's message. Any other
 * span learns its parent from the message that starts it.
 */
export function canWaitForParent({ span, parent, links }: SpanNode): boolean {
  const { attributes, kind } = span;
  const operation = attributes['messaging.operation.type'] ?? attributes['messaging.operation'];
  return kind !== 'server' && (operation === 'receive' || links.some((link) => link === parent));
}

/** Returns null if the span repeats or completes an earlier one. */
function addSpan(index: Index, span: Span): SpanNode | null {
  const start = span.start ?? 0;
  const lane = span.service;
  const node = { span, start, parent: null, children: [], links: [], lane, shift: 0 };
  const first = index.get(span.id);
  if (!first) {
    index.set(span.id, node);
    return node;
  }
  addKeys(index, first);
  const same = index.get(getIdentity(span));
  if (!same) return addKeys(index, node);
  same.span = merge(same.span, span);
  return null;
}

/** Indexes a span whose id is not unique. The first span with each key keeps it. */
function addKeys(index: Index, node: SpanNode): SpanNode {
  const { id, service } = node.span;
  const half = `${id}\n${getHalf(node.span)}`;
  const places = [service, identifyProcess(node.span)].map((place) => `${half}\n${place}`);
  for (const key of [getIdentity(node.span), half, ...places]) {
    if (!index.has(key)) index.set(key, node);
  }
  return node;
}

function getIdentity(span: Span): string {
  return `${span.id}\n${getHalf(span)}\n${identifyProcess(span)}\n${span.start}`;
}

/** Zipkin's spans keep their shared ids in other formats, but lose the flag. */
function getHalf({ isShared, kind }: Span): 'server' | 'client' {
  return isShared || kind === 'server' ? 'server' : 'client';
}

/** Finds the span that a part without a time belongs to. */
function findOwner(index: Index | undefined, part: Span): SpanNode | undefined {
  const first = index?.get(part.id);
  const findIn = (place: string) => index?.get(`${part.id}\n${getHalf(part)}\n${place}`);
  const own = findIn(identifyProcess(part)) ?? findIn(part.service);
  return own ?? (first?.span.service === part.service ? first : undefined);
}

function merge(span: Span, part: Span): Span {
  const all = [...span.events, ...part.events];
  const events = [...new Map(all.map((event) => [`${event.at} ${event.name}`, event])).values()];
  return {
    ...span,
    parentId: span.parentId || part.parentId,
    name: span.name || part.name,
    kind: span.kind === 'internal' ? part.kind : span.kind,
    duration: span.duration ?? part.duration,
    error: span.error ?? part.error,
    attributes: { ...part.attributes, ...span.attributes },
    events,
  };
}

/**
 * Finds a parent in a trace whose ids are not unique. The server's half of a shared id is the child
 * of the client's half. A parent id means the half in the child's process, or else in its service,
 * or else the server's.
 */
function findHalf(index: Index, { span }: SpanNode): SpanNode | null {
  const { id, parentId, service } = span;
  const client = getHalf(span) === 'server' ? index.get(`${id}\nclient`) : undefined;
  if (client && client.span !== span) return client;
  const first = parentId ? index.get(parentId) : undefined;
  const server = first && index.get(`${parentId}\nserver`);
  if (!server) return first ?? null;
  const findIn = (place: string) =>
    index.get(`${parentId}\nserver\n${place}`) ?? index.get(`${parentId}\nclient\n${place}`);
  return findIn(identifyProcess(span)) ?? findIn(service) ?? server;
}

/** Makes one span of each cycle of parents a root. */
function breakCycles(nodes: readonly SpanNode[], lines: number[]): void {
  // Every cycle has a span that does not begin after its parent.
  const visitors = new Map<SpanNode, SpanNode>();
  for (const first of nodes.filter(({ start, parent }) => parent && parent.start >= start)) {
    let node: SpanNode | null = first;
    for (; node && !visitors.has(node); node = node.parent) visitors.set(node, first);
    if (!node || visitors.get(node) !== first) continue;
    node.parent = null;
    lines.push(node.span.line);
  }
}

/** Completes a span's attributes in place, because copying them is slow. */
function addDetails({ span, parent }: SpanNode): void {
  const { attributes, links, events } = span;
  attributes['span id'] = span.id;
  if (span.parentId && !parent) attributes['missing parent'] = span.parentId;
  if (links.length > 0)
    attributes['span links'] = links.map(({ trace, id }) => `${id} in trace ${trace}`);
  for (const event of events)
    if (event.at === null) attributes[`event ${event.name}`] = event.attributes;
}

function buildTrace(id: string, byStart: readonly SpanNode[]): SpanTrace {
  const roots: SpanNode[] = [];
  for (const node of byStart) (node.parent?.children ?? roots).push(node);
  const nodes = [...roots];
  // The loop also visits the nodes that it appends.
  for (const parent of nodes) for (const child of parent.children) nodes.push(child);
  return { id, roots, nodes };
}

/**
 * A span moves as a whole, and no further than causality requires. A server cannot begin before its
 * caller. It cannot end after a client that waited for it, unless it is the longer of the two.
 */
function computeShift(node: SpanNode, parent: SpanNode): number {
  const { span, start, lane } = node;
  if (lane === parent.lane) return parent.shift;
  const lead = parent.start + parent.shift - start;
  if (lead > 0) return canWaitForParent(node) && lead <= (span.duration ?? 0) ? 0 : lead;
  const { kind, error, duration } = parent.span;
  const isAwaited = span.kind === 'server' && kind === 'client' && error === null;
  if (!isAwaited || duration === null || span.duration === null) return 0;
  return span.duration <= duration ? Math.min(0, lead + duration - span.duration) : 0;
}
