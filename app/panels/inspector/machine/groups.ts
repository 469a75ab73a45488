/**
 * Grouping of transitions for drawing. Transitions between the same two states share one arrow.
 * Internal transitions are listed in their state's box, as in UML. The detailed view has one label
 * per transition, and the overview has one per input.
 */
import type {
  StateDiagram,
  DiagramState,
  DiagramTransition,
} from '../../../../sim-core/run/display/inspect-machines.ts';
import { formatActions, formatGuard, formatTrigger } from './machine-text.ts';

/**
 * `outline` has only states and arrows, and `strip` has the same from left to right. `afar` adds
 * triggers, and `near` adds guards and actions.
 */
export type DetailLevel = 'outline' | 'strip' | 'afar' | 'near';

/** A label for one or more transitions. It is highlighted when any of them was taken. */
export interface TransitionLabel {
  readonly words: string;
  /** Indices of the transitions. */
  readonly turns: readonly number[];
}

export interface Arrow {
  readonly from: string;
  readonly to: string;
  readonly labels: readonly TransitionLabel[];
}

export interface StateFrame {
  readonly path: string;
  readonly name: string;
  readonly kind: DiagramState['kind'];
  readonly blocking: boolean;
  readonly initial: string | null;
  /** Entry actions, exit actions and internal transitions. */
  readonly rows: readonly TransitionLabel[];
  readonly boxes: readonly StateFrame[];
}

export function isOutline(detail: DetailLevel): boolean {
  return detail === 'outline' || detail === 'strip';
}

export function groupArrows({ transitions }: StateDiagram, detail: DetailLevel): readonly Arrow[] {
  const groups = new Map<string, { from: string; to: string; turns: number[] }>();
  transitions.forEach((transition, number) => {
    if (isInternal(transition)) return;
    for (const to of transition.to) {
      const key = `${transition.from}>${to}`;
      const group = groups.get(key) ?? { from: transition.from, to, turns: [] };
      group.turns.push(number);
      groups.set(key, group);
    }
  });
  return [...groups.values()].map(({ from, to, turns: numbers }) => ({
    from,
    to,
    labels: isOutline(detail)
      ? [{ words: '', turns: numbers }]
      : buildLabels(transitions, numbers, detail),
  }));
}

export function buildBox(
  diagram: StateDiagram,
  detail: DetailLevel,
  state = diagram.root,
): StateFrame {
  const { path, name, kind, blocking, initial } = state;
  const internal = diagram.transitions.flatMap((transition, number) =>
    transition.from === path && isInternal(transition) ? [number] : [],
  );
  return {
    path,
    name,
    kind,
    blocking,
    initial,
    rows: [
      ...getActionRows(state, detail),
      ...(isOutline(detail) ? [] : buildLabels(diagram.transitions, internal, detail)),
    ],
    boxes: state.states.map((child) => buildBox(diagram, detail, child)),
  };
}

/** True if the transition neither exits nor enters a state. */
function isInternal({ from, to, reenters }: DiagramTransition): boolean {
  return to.length === 0 || (!reenters && to.every((path) => path === from));
}

function getActionRows(
  { initialActions, entry, exit }: DiagramState,
  detail: DetailLevel,
): readonly TransitionLabel[] {
  const invoked = entry.filter(({ does }) => does === 'invoke');
  const others = entry.filter((act) => !invoked.includes(act));
  const actions = detail === 'near' ? { initial: initialActions, entry: others, exit } : {};
  const rows = Object.entries(actions).flatMap(([kind, acts]) =>
    acts.length === 0 ? [] : [`${kind} / ${formatActions(acts)}`],
  );
  return [...rows, ...invoked.map(({ rule }) => `invoke / ${rule}`)].map((words) => ({
    words,
    turns: [],
  }));
}

function buildLabels(
  turns: StateDiagram['transitions'],
  numbers: readonly number[],
  detail: DetailLevel,
): readonly TransitionLabel[] {
  const labels = new Map<string, number[]>();
  for (const number of numbers) {
    const transition = turns[number];
    if (!transition) continue;
    const words =
      detail === 'near'
        ? formatDetailedLabel(transition)
        : formatOverviewLabel(transition, numbers.length);
    labels.set(words, [...(labels.get(words) ?? []), number]);
  }
  return [...labels].map(([words, indices]) => ({ words, turns: indices }));
}

/** The overview shows a guard only for a lone transition or one without a trigger. */
function formatOverviewLabel(transition: DiagramTransition, groupSize: number): string {
  const guarded = groupSize === 1 || transition.on.kind === 'always';
  return [formatTrigger(transition), guarded ? formatGuard(transition) : ''].join(' ').trim();
}

function formatDetailedLabel(transition: DiagramTransition): string {
  const head = [formatTrigger(transition), formatGuard(transition)].join(' ').trim();
  return transition.actions.length === 0 ? head : `${head} / ${formatActions(transition.actions)}`;
}
