/** Crashes triggered by an event, either in the middle of a step or whenever a pattern matches. */
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Intervention } from '../../../../sim-core/spec/spec.ts';
import type { EventKind } from '../../../../sim-core/trace/event.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { edit, type Edit } from './edit.ts';
import type { EditContext } from './edit-context.ts';

type Effect = Extract<Intervention, { readonly do: 'crashAfter' }>['crashAfter']['effect'];

/** Event kinds that correspond one to one to an effect, with a description for the menu. */
const EFFECTS: Partial<Record<EventKind, { readonly effect: Effect; readonly words: string }>> = {
  persist: { effect: 'persist', words: 'this write' },
  begin: { effect: 'begin', words: 'this call begins' },
  call: { effect: 'call', words: 'this internal call' },
  timerSet: { effect: 'setTimer', words: 'this timer is set' },
  open: { effect: 'open', words: 'this opens' },
};

/** Event kinds that recur in an edited run and can therefore trigger a fault. */
const TRIGGER_KINDS: ReadonlySet<EventKind> = new Set<EventKind>([
  ...(['send', 'deliver', 'step', 'timerFired', 'begin', 'end', 'fact'] as const),
]);

export function boundaryEdits(
  { run: { trace }, event }: EditContext,
  node: NodeId,
): readonly Edit[] {
  if (event < 0 || trace.event(event).node !== node) return [];
  return [...crashAfterEdits(trace, event, node), ...triggerEdits(trace, event, node)];
}

/** Offers a crash just after this effect, so that the step's remaining effects are not executed. */
function crashAfterEdits(trace: Trace, event: number, node: NodeId): readonly Edit[] {
  const { kind, part } = trace.event(event);
  const match = EFFECTS[kind];
  if (!match) return [];
  const n = countBefore(event, (other) => {
    return trace.kind(other) === kind && isAt(trace, other, node, part);
  });
  const crashAfter = { node, part, effect: match.effect, n };
  return [edit('crashAfter', `Crash just after ${match.words}`, { do: 'crashAfter', crashAfter })];
}

/** Offers a crash at the nth occurrence of this event, whenever that occurs. */
function triggerEdits(trace: Trace, event: number, node: NodeId): readonly Edit[] {
  const { kind, type, peer, why } = trace.event(event);
  if (!TRIGGER_KINDS.has(kind)) return [];
  const nth =
    1 +
    countBefore(event, (other) => {
      const same = trace.kind(other) === kind && trace.type(other) === type;
      if (!same || trace.lane(other) !== trace.lane(event)) return false;
      return trace.peerLane(other) === trace.peerLane(event) && trace.why(other) === why;
    });
  const fields = {
    kind,
    node,
    type,
    ...(peer === '' ? {} : { peer }),
    ...(why === '' ? {} : { why }),
  };
  const pattern = { ...fields, ...(nth === 1 ? {} : { nth }) };
  return [
    edit('when', 'Crash whenever this happens', {
      do: 'when',
      when: pattern,
      fault: { type: 'crash', node },
    }),
  ];
}

function countBefore(event: number, matches: (other: number) => boolean): number {
  let count = 0;
  for (let other = 0; other < event; other++) if (matches(other)) count++;
  return count;
}

function isAt(trace: Trace, event: number, node: NodeId, part: string): boolean {
  const other = trace.event(event);
  return other.node === node && other.part === part;
}
