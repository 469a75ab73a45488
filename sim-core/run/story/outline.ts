/** The outline of a run: its first faults and milestones, for a story that has too few steps. */
import { getFields } from '../../base/text/fields.ts';
import { isLeftOpen } from '../../trace/event.ts';
import { isFaultEvent } from '../../trace/faults/event-kinds.ts';
import type { Trace } from '../../trace/trace.ts';
import { listMilestones, type Milestone } from './milestones.ts';

/** A fault costs 0, and most milestones cost 1. Each repeat of a class costs this much more. */
const REPEAT_COST = 2;
const FACT_COST = 4;
const MESSAGE_COST = 7;
/** The last of these facts matters most, because the run ends with its value. */
const VALUE_FACTS: readonly string[] = ['believes', 'committed', 'observed'];

/**
 * Returns events, the most telling first. The first event of each class, such as a crash or a mark
 * with one label, comes before the second of any. Messages come last, for a run with little else.
 */
export function listOutline(trace: Trace): number[] {
  const counts = new Map<string, number>();
  const scored: { readonly event: number; readonly cost: number }[] = [];
  const add = (event: number, group: string, cost: number): void => {
    const repeats = counts.get(group) ?? 0;
    counts.set(group, repeats + 1);
    scored.push({ event, cost: cost + repeats * REPEAT_COST });
  };
  const transport = trace.data.guide?.transport ?? [];
  for (let event = 0; event < trace.length; event++) {
    const kind = trace.kind(event);
    const type = trace.type(event);
    if (isScenarioFault(trace, event)) add(event, kind, 0);
    if (kind === 'deliver' && !transport.includes(type)) add(event, type, MESSAGE_COST);
  }
  const milestones = listMilestones(trace).filter(({ event }) => !isLeftOpen(event));
  const isValue = ({ event }: Milestone): boolean => VALUE_FACTS.includes(event.type);
  const values = milestones.filter(isValue).reverse();
  for (const { kind, event } of [...milestones.filter((one) => !isValue(one)), ...values]) {
    const { label, shape } = getFields(event.data);
    const cost = kind === 'fact' && event.type !== 'believes' ? FACT_COST : 1;
    add(event.index, [kind, event.type, event.why, label, shape].join(), cost);
  }
  return scored.sort((a, b) => a.cost - b.cost || a.event - b.event).map(({ event }) => event);
}

/** Leaves out the initial settings, and the effects of other faults. */
export function isScenarioFault(trace: Trace, event: number): boolean {
  const kind = trace.kind(event);
  if (kind === 'lose' || kind === 'duplicate') return ['loss', ''].includes(trace.why(event));
  if (kind === 'weather') return String(getFields(trace.event(event).data)['rules']) !== '';
  if (kind === 'linkDown') return trace.cause(event) < 0 && trace.kind(event - 1) !== kind;
  return isFaultEvent(kind) && (trace.at(event) > 0 || kind === 'crash' || kind === 'partition');
}
