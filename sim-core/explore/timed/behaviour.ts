/** The behaviour of a timed run, without its times: features for coverage, and two signatures. */
import { isObject } from '../../base/text/fields.ts';
import type { Json } from '../../base/json.ts';
import type { TraceEvent } from '../../kernel/events/event.ts';
import type { Recorder } from '../../kernel/events/recorder.ts';
import type { NodeView, SystemView } from '../../kernel/events/system-view.ts';
import { hash64, mix32 } from '../states/values.ts';

const OUTPUTS = new Set<TraceEvent['kind']>(['send', 'timerSet', 'end', 'crash', 'lose']);

/** Longer lists and greater integers count as equal. */
const MAX_COUNT = 4;

export class Behaviour implements Recorder {
  readonly ignoresPayloadText = true;
  /** Each combination of the nodes' outlines, and the first event after which the run has it. */
  readonly features = new Map<number, number>();
  /** A hash of what the nodes do, and one of the order in which they do it too. */
  outputs = 0;
  order = 0;
  readonly deliveries: TraceEvent[] = [];
  private readonly views: (NodeView | undefined)[] = [];
  private readonly outlines: number[] = [];

  /** @param hashes a cache that all runs of a search share */
  constructor(
    private readonly nodes: readonly string[],
    private readonly hashes: Map<string, number>,
  ) {}

  readonly event = (event: TraceEvent): void => {
    const { kind, node, type } = event;
    if (kind === 'deliver') this.deliveries.push({ ...event });
    if (kind === 'step') this.order = mix32(this.order ^ this.hash(`${node} ${type}`));
    if (OUTPUTS.has(kind)) this.outputs = (this.outputs + this.hash(`${kind} ${node} ${type}`)) | 0;
  };

  readonly changed = (event: number, system: SystemView): void => {
    let feature = 0;
    for (let index = 0; index < this.nodes.length; index++) {
      const view = system.getNode(index);
      if (view !== this.views[index]) {
        const { $runtime: _, ...fields } = view.fields;
        this.views[index] = view;
        this.outlines[index] = this.hash(view.status + this.outline([view.value, fields], 0));
      }
      feature = (feature + (this.outlines[index] ?? 0)) | 0;
    }
    if (!this.features.has(feature)) this.features.set(feature, event);
  };

  private outline(value: Json, depth: number): string {
    if (typeof value === 'number')
      return Number.isInteger(value) && Math.abs(value) < MAX_COUNT ? String(value) : '#';
    if (typeof value === 'string') return this.nodes.includes(value) ? '@' : value.slice(0, 20);
    if (!Array.isArray(value) && !isObject(value)) return String(value);
    const items: readonly Json[] = Object.values(value);
    if (depth > 1) return `[${Math.min(items.length, Array.isArray(value) ? 1 : MAX_COUNT)}]`;
    return `[${items.map((item) => this.outline(item, depth + 1)).join()}]`;
  }

  private hash(text: string): number {
    const known = this.hashes.get(text) ?? hash64(text)[0];
    this.hashes.set(text, known);
    return known;
  }
}
