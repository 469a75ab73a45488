/**
 * The trace recorder of a simulated run. It stores a user's states and messages in plain
 * TypeScript's order (`base/plain-order.ts`), so that no reader of a trace sees `$exact`.
 */
import { getFields, getOwn, isObject, type Fields } from '../base/fields.ts';
import { canonical, type Json } from '../base/json.ts';
import { EXACT_FIELD, toPlainOrder, tryPlainOrder } from '../base/plain-order.ts';
import type { PartReading } from '../kernel/recorder.ts';
import type { NodeInfo } from './columns.ts';
import { recordTrace, type TraceRecorder } from './record.ts';

/** A disk as the kernel has it, and as it is shown. */
interface Disk {
  readonly packed: Fields;
  readonly shown: Fields;
}

export function recordRun(nodes: readonly NodeInfo[]): TraceRecorder {
  const recorder = recordTrace(nodes);
  /** Only for the nodes that have had an exact value. A user's node has one part. */
  const disks = new Map<string, Disk>();
  const orderPart = (node: string, part: PartReading): PartReading => {
    const context = getFields(toPlainOrder(part.context));
    if (!isObject(part.durable)) return { ...part, context };
    const disk = orderDisk(part.durable, part.context, disks.get(node));
    disks.set(node, disk);
    return { ...part, context, durable: disk.shown };
  };
  return {
    ...recorder,
    event(event) {
      if (!event.text.includes(EXACT_FIELD)) return recorder.event(event);
      const data = toPlainOrder(event.data);
      recorder.event(data === event.data ? event : { ...event, data, text: JSON.stringify(data) });
    },
    settled(step, node) {
      const { name, parts } = node;
      const isPlain = !disks.has(name) && !parts.some(mayHaveExact);
      const ordered = isPlain ? node : { ...node, parts: parts.map((one) => orderPart(name, one)) };
      recorder.settled?.(step, ordered);
    },
  };
}

function mayHaveExact({ context }: PartReading): boolean {
  return EXACT_FIELD in context || '$runtime' in context || '$ghost' in context;
}

/**
 * The ghost has the order of the latest write. The disk keeps its former order until that write has
 * synced, and while the node is down.
 */
function orderDisk(packed: Fields, context: Fields, before: Disk | undefined): Disk {
  const isDown = Object.keys(context).length === 0;
  const exact = getFields(getFields(context['$ghost'] ?? null)[EXACT_FIELD] ?? null);
  const order = (field: string, value: Json): Json => {
    const written = getOwn(exact, field);
    const latest = written === undefined ? null : tryPlainOrder(value, written);
    if (latest !== null || !before || (written === undefined && !isDown)) return latest ?? value;
    const isKept = canonical(getOwn(before.packed, field)) === canonical(value);
    return (isKept ? getOwn(before.shown, field) : null) ?? value;
  };
  const fields = Object.entries(getFields(toPlainOrder(packed)));
  const shown = Object.fromEntries(fields.map(([field, value]) => [field, order(field, value)]));
  return { packed, shown };
}
