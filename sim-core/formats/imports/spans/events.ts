/**
 * Conversion of span trees to a draft's events. The trees are walked depth first, so that
 * simultaneous events are in causal order: a call, its delivery, the callee's span, the reply.
 */
import type { Fields } from '../../../base/fields.ts';
import type { DraftEvent } from '../draft.ts';
import type { SpanNode } from './forest.ts';

export interface SpanEvents {
  readonly events: readonly DraftEvent[];
  /** The number of messages that are left out because they would arrive before they were sent. */
  readonly impossible: number;
}

export function createEvents(roots: readonly SpanNode[], correctsSkew: boolean): SpanEvents {
  const writer = new EventWriter(correctsSkew);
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
  /** The processes whose attributes a span has got. */
  private readonly described = new Set<Fields>();
  private repeated = 0;

  constructor(private readonly correctsSkew: boolean) {}

  begin(node: SpanNode): void {
    const { span, parent } = node;
    const { service, line } = span;
    const at = this.startOf(node);
    const moved = at - node.start;
    const isCalled = parent !== null && parent.span.service !== service;
    const delivery = isCalled ? this.call(parent, node) : undefined;
    const event: OpenEvent = {
      at,
      kind: 'begin',
      node: service,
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
    if (node.links.length > 0) this.linking.push(node);
    for (const { at: logged, name: data, attributes: details } of span.events) {
      if (logged === null) continue;
      const note: OpenEvent = {
        at: logged + moved,
        kind: 'note',
        node: service,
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
    const { service, duration, error, line } = span;
    const event: OpenEvent = {
      at: this.endOf(node),
      kind: 'end',
      node: service,
      cause: this.begins.get(node)!,
      outcome: duration === null ? 'info' : error === null ? 'ok' : 'fail',
      line,
      moved: this.startOf(node) - node.start,
    };
    // Without a duration, only the error says that the span failed.
    if (error || (error !== null && duration === null)) event.error = error || 'error';
    const cause = this.add(event);
    if (!parent || parent.span.service === service || !isAnswered(node, parent)) return;
    // A client that ended first gave up or did not wait, unless only the skew makes it look so.
    const arrival = this.endOf(parent);
    if (event.at <= arrival) this.transmit(node, parent, [event.at, arrival], cause);
    else if (node.shift < 0 && !this.correctsSkew) this.impossible++;
  }

  finish(): SpanEvents {
    const { events, begins } = this;
    for (const node of this.linking) {
      const sources = [...new Set(node.links)].filter((link) => {
        const isOther = link !== node && link !== node.parent;
        return isOther && begins.has(link) && this.startOf(link) <= this.startOf(node);
      });
      events[begins.get(node)!]!.links = sources.map((link) => begins.get(link)!);
      for (const link of sources)
        if (link.span.service !== node.span.service) this.call(link, node);
    }
    return { events, impossible: this.impossible };
  }

  /** The outermost spans of a service also get their process's attributes. */
  private getDetails({ span, parent }: SpanNode): Fields {
    const { attributes, resource, service } = span;
    if (!resource || parent?.span.service === service) return attributes;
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

  /** @param cause the sender's `begin` for a call, or its `end` for a reply */
  private transmit(
    from: SpanNode,
    to: SpanNode,
    [sent, arrival]: readonly [number, number],
    cause: number,
  ): number {
    const [node, peer, parent] = [from.span.service, to.span.service, this.begins.get(from)!];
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
