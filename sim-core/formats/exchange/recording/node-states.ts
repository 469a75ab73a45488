/** Node states, reconstructed from the state changes in a recording's events. */
import type { Json } from '../../../base/json.ts';
import { quoted } from '../../../base/text/quoted.ts';
import type { TraceRecorder } from '../../../trace/recorder/record.ts';
import type { Fields } from '../../../base/text/fields.ts';
import { MAX_PARTS, MAX_VARIABLES } from './recording.ts';

/** A node's state in the form that a trace recorder accepts. */
type NodeReading = Parameters<NonNullable<TraceRecorder['settled']>>[1];
type PartReading = NodeReading['parts'][number];

interface Node {
  readonly parts: Map<string, PartReading>;
  timers: readonly string[];
}

export class NodeStates {
  private readonly nodes = new Map<string, Node>();

  /**
   * Returns the node's state after this event, or null if the event has no state fields. Returns an
   * error message if the node is too large to traverse at every event.
   */
  after(event: Fields, name: string, part: string): NodeReading | string | null {
    const { kind, states, timers, state, variables, gone, disk } = event;
    const isOwn =
      state !== undefined || variables !== undefined || gone !== undefined || disk !== undefined;
    const hasState = isOwn || states !== undefined || timers !== undefined;
    const known = this.nodes.get(name);
    if (!hasState && !(kind === 'crash' && known)) return null;
    const node: Node = known && kind !== 'crash' ? known : { parts: new Map(), timers: [] };
    const { parts } = node;
    for (const [other, update] of Object.entries((states ?? {}) as Fields)) {
      if (update === null) parts.delete(other);
      else parts.set(other, updatePart(parts.get(other), other, update as Fields));
    }
    if (isOwn) parts.set(part, updatePart(parts.get(part), part, event));
    if (timers !== undefined) node.timers = timers as readonly string[];
    this.nodes.set(name, node);
    if (parts.size > MAX_PARTS) return `${quoted(name)} has more than ${MAX_PARTS} parts.`;
    if (isLarge(parts.get(part))) return `a part may have at most ${MAX_VARIABLES} “variables”.`;
    return { name, parts: [...parts.values()], timers: () => node.timers };
  }
}

function isLarge(part: PartReading | undefined): boolean {
  return part !== undefined && Object.keys(part.context).length > MAX_VARIABLES;
}

function updatePart(before: PartReading | undefined, name: string, update: Fields): PartReading {
  const { state, variables, gone, disk } = update;
  const { value = '', context = {}, durable = null } = before ?? {};
  return {
    name,
    value: state === undefined ? value : state,
    context: variables || gone ? updateContext(context, variables as Fields, gone) : context,
    durable: disk === undefined ? durable : disk,
  };
}

function updateContext(before: Fields, changed: Fields = {}, gone: Json = []): Fields {
  const removed = new Set(gone as readonly string[]);
  const remaining =
    removed.size === 0 ? before : Object.fromEntries(entriesWithout(before, removed));
  return { ...remaining, ...changed };
}

function entriesWithout(fields: Fields, names: ReadonlySet<string>) {
  return Object.entries(fields).filter(([name]) => !names.has(name));
}
