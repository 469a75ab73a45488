/**
 * Conversion of span trees to a draft's events. The trees are walked depth first, so that
 * simultaneous events are in causal order: a call, its delivery, the callee's span, the reply.
 */
import type { Fields } from '../../../base/text/fields.ts';
import type { DraftEvent } from '../draft.ts';
import { canWaitForParent, type SpanNode } from './forest.ts';

export interface SpanEvents {
  readonly events: readonly DraftEvent[];
  /** The number of messages that are left out because they would arrive before they were sent. */
  readonly impossible: number;
  /** The lines of the spans that began before a message to them was sent. */
  readonly waiting: readonly number[];
  /** The lines of the spans with a link that cannot be drawn, because it names a later span. */
  readonly early: readonly number[];
}

export type GetLane = (node: SpanNode) => string;

export function createEvents(
  roots: readonly SpanNode[],
  correctsSkew: boolean,
  getLane: GetLane,
): SpanEvents {
  const writer = new EventWriter(correctsSkew, getLane);
  const stack = roots.toReversed();
  for (let node = stack.pop(); node; node = stack.pop()) {
    if (writer.begins.has(node)) writer.end(node);
    else {
      writer.begin(node);
      stack.push(node);
      for (const child of node.children.toReversed()) stack.push(child);
    }
  }
  return writer.finish();
}

export function getSpanName({ span }: SpanNode): string {
  return span.name || '(unnamed)';
}

/** After this many copies of attributes, only the first span of a process gets its attributes. */
const MAX_REPEATED = 10_000;

type OpenEvent = { -readonly [Field in keyof DraftEvent]: DraftEvent[Field] };

class EventWriter {
  /** The index of each span's `begin`. */
  readonly begins = new Map<SpanNode, number>();
  private readonly events: OpenEvent[] = [];
  /** The spans that have links. A link may name a span that is written later. */
  private readonly linking: SpanNode[] = [];
  private impossible = 0;
  private readonly waiting = new Set<SpanNode>();
  /** The processes whose attributes a span has got. */
  private readonly described = new Set<Fields>();
  private repeated = 0;

  constructor(
    private readonly correctsSkew: boolean,
    private readonly getLane: GetLane,
  ) {}

  begin(node: SpanNode): void {
    const { span, parent } = node;
    const { line } = span;
    const lane = this.getLane(node);
    const at = this.startOf(node);
    const moved = at - node.start;
    const isCalled = parent !== null && this.getLane(parent) !== lane;
    const waits = isCalled && canWaitForParent(node) && this.beginsDuring(parent, node);
    const delivery = isCalled && !waits ? this.call(parent, node) : undefined;
    const event: OpenEvent = {
      at,
      kind: 'begin',
      node: lane,
      type: getSpanName(node),
      span: span.kind,
      trace: span.trace,
      line,
      moved,
      details: this.getDetails(node),
    };
    const index = this.add(event);
    this.begins.set(node, index);
    if (parent) event.parent = this.begins.get(parent)!;
    if (delivery !== undefined) {
      event.cause = delivery;
      this.events[delivery]!.parent = index;
    } else if (parent && !isCalled && this.startOf(parent) <= at) event.cause = event.parent!;
    if (waits) this.interrupt(parent, node);
    if (node.links.length > 0) this.linking.push(node);
    for (const { at: logged, name: data, attributes: details } of span.events) {
      if (logged === null) continue;
      const note: OpenEvent = {
        at: logged + moved,
        kind: 'note',
        node: lane,
        data,
        parent: index,
        line,
        moved,
      };
      if (Object.keys(details).length > 0) note.details = details;
      this.add(note);
    }
  }

  end(node: SpanNode): void {
    const { span, parent } = node;
    const { duration, error, line } = span;
    const lane = this.getLane(node);
    const event: OpenEvent = {
      at: this.endOf(node),
      kind: 'end',
      node: lane,
      cause: this.begins.get(node)!,
      outcome: duration === null ? 'info' : error === null ? 'ok' : 'fail',
      line,
      moved: this.startOf(node) - node.start,
    };
    // Without a duration, only the error says that the span failed.
    if (error || (error !== null && duration === null)) event.error = error || 'error';
    const cause = this.add(event);
    if (!parent || this.getLane(parent) === lane || !isAnswered(node, parent)) return;
    // A client that ended first gave up or did not wait, unless only the skew makes it look so.
    const arrival = this.endOf(parent);
    if (event.at <= arrival) this.transmit(node, parent, [event.at, arrival], cause);
    else if (node.shift < 0 && !this.correctsSkew) this.impossible++;
  }

  finish(): SpanEvents {
    const { events, begins, impossible } = this;
    const links = new Map(this.linking.map((node) => [node, new Set(node.links)]));
    const early = new Set<SpanNode>();
    for (const [node, linked] of links) {
      const sources: number[] = [];
      for (const link of linked) {
        if (link === node || link === node.parent || !begins.has(link)) continue;
        const isEarlier = this.startOf(link) <= this.startOf(node);
        // Two spans that name each other have one message between them.
        const isMutual = link.parent === node || links.get(link)?.has(node) === true;
        if (isMutual && (isEarlier ? isReversed(link, node) : !isReversed(node, link))) continue;
        if (!isEarlier && (isReversed(link, node) || !this.beginsDuring(link, node))) {
          early.add(node);
          continue;
        }
        sources.push(begins.get(link)!);
        if (this.getLane(link) === this.getLane(node)) continue;
        if (isEarlier) this.call(link, node);
        else this.interrupt(link, node);
      }
      events[begins.get(node)!]!.links = sources;
    }
    const listLines = (nodes: Set<SpanNode>): number[] =>
      Array.from(nodes, ({ span }) => span.line);
    return { events, impossible, waiting: listLines(this.waiting), early: listLines(early) };
  }

  /** The outermost spans of an instance also get their process's attributes. */
  private getDetails({ span, parent, lane }: SpanNode): Fields {
    const { attributes, resource } = span;
    if (!resource || parent?.lane === lane) return attributes;
    if (this.described.has(resource)) {
      if (this.repeated > MAX_REPEATED) return attributes;
      this.repeated += Object.keys(resource).length;
    }
    this.described.add(resource);
    // The span's own attributes come first, and also win over the process's.
    return { ...attributes, ...resource, ...attributes };
  }

  /** Writes the message that starts a span. Returns its delivery, unless it is impossible. */
  private call(from: SpanNode, to: SpanNode): number | undefined {
    const arrival = this.startOf(to);
    if (this.startOf(from) > arrival) return void this.impossible++;
    const { kind, duration } = from.span;
    const latest = duration === null ? arrival : Math.min(arrival, this.endOf(from));
    const sent = kind === 'client' || kind === 'producer' ? this.startOf(from) : latest;
    return this.transmit(from, to, [sent, arrival], this.begins.get(from)!);
  }

  /** Writes a message to a span that waits for it. No span says when it arrived. */
  private interrupt(from: SpanNode, to: SpanNode): void {
    const arrival = Math.min(this.endOf(from), this.endOf(to));
    this.transmit(from, to, [this.startOf(from), arrival], this.begins.get(from)!);
    this.waiting.add(to);
  }

  private beginsDuring(node: SpanNode, other: SpanNode): boolean {
    return this.startOf(other) < this.startOf(node) && this.startOf(node) <= this.endOf(other);
  }

  /** @param cause the sender's `begin` for a call, or its `end` for a reply */
  private transmit(
    from: SpanNode,
    to: SpanNode,
    [sent, arrival]: readonly [number, number],
    cause: number,
  ): number {
    const node = this.getLane(from);
    const peer = this.getLane(to);
    const parent = this.begins.get(from)!;
    const type = cause === parent ? getSpanName(to) : 'reply';
    const { line } = from.span;
    const send = this.add({ at: sent, kind: 'send', node, peer, type, cause, parent, line });
    const delivery: OpenEvent = { at: arrival, kind: 'deliver', node: peer, cause: send };
    delivery.line = to.span.line;
    if (this.begins.has(to)) delivery.parent = this.begins.get(to)!;
    return this.add(delivery);
  }

  private add(event: OpenEvent): number {
    return this.events.push(event) - 1;
  }

  private startOf({ start, shift }: SpanNode): number {
    return this.correctsSkew ? start + shift : start;
  }

  private endOf(node: SpanNode): number {
    return this.startOf(node) + (node.span.duration ?? 0);
  }
}

/** True for a server span and its client span, if both have ended. */
function isAnswered({ span }: SpanNode, { span: caller }: SpanNode): boolean {
  const haveEnded = span.duration !== null && caller.duration !== null;
  return haveEnded && span.kind === 'server' && caller.kind === 'client';
}

/** True if the spans' kinds say that a message can only go the other way. */
function isReversed({ span: from }: SpanNode, { span: to }: SpanNode): boolean {
  return from.kind === 'consumer' && to.kind === 'producer';
}
