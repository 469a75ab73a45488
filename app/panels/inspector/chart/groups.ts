/**
 * Grouping of transitions for drawing. Transitions between the same two states share one arrow.
 * Internal transitions are listed in their state's box, as in UML. The detailed view has one label
 * per transition, and the overview has one per input.
 */
import type {
  ChartPicture,
  StatePicture,
  TransitionPicture,
} from '../../../../sim-core/run/charts.ts';
import { actsWords, guardWords, triggerWords } from './chart-words.ts';

/** `afar` is the overview, with triggers only. `near` adds guards and actions. */
export type ChartDetail = 'afar' | 'near';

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
  readonly kind: StatePicture['kind'];
  readonly blocking: boolean;
  readonly initial: string | null;
  /** Entry actions, exit actions and internal transitions. */
  readonly rows: readonly TransitionLabel[];
  readonly boxes: readonly StateFrame[];
}

export function arrowsOf({ transitions }: ChartPicture, detail: ChartDetail): readonly Arrow[] {
  const groups = new Map<string, { from: string; to: string; turns: number[] }>();
  transitions.forEach((turn, number) => {
    if (stays(turn)) return;
    for (const to of turn.to) {
      const key = `${turn.from}>${to}`;
      const group = groups.get(key) ?? { from: turn.from, to, turns: [] };
      group.turns.push(number);
      groups.set(key, group);
    }
  });
  return [...groups.values()].map(({ from, to, turns: numbers }) => ({
    from,
    to,
    labels: labelsOf(transitions, numbers, detail),
  }));
}

export function boxOf(
  picture: ChartPicture,
  detail: ChartDetail,
  state = picture.root,
): StateFrame {
  const { path, name, kind, blocking, initial } = state;
  const staying = picture.transitions.flatMap((turn, number) =>
    turn.from === path && stays(turn) ? [number] : [],
  );
  return {
    path,
    name,
    kind,
    blocking,
    initial,
    rows: [...wayRows(state, detail), ...labelsOf(picture.transitions, staying, detail)],
    boxes: state.states.map((child) => boxOf(picture, detail, child)),
  };
}

/** True if the transition exits and enters no state. */
function stays({ from, to, reenters }: TransitionPicture): boolean {
  return to.length === 0 || (!reenters && to.every((path) => path === from));
}

function wayRows(
  { initialActions, entry, exit }: StatePicture,
  detail: ChartDetail,
): readonly TransitionLabel[] {
  if (detail === 'afar') return [];
  const ways = { begins: initialActions, entry, exit };
  return Object.entries(ways).flatMap(([way, acts]) =>
    acts.length === 0 ? [] : [{ words: `${way} / ${actsWords(acts)}`, turns: [] }],
  );
}

function labelsOf(
  turns: ChartPicture['transitions'],
  numbers: readonly number[],
  detail: ChartDetail,
): readonly TransitionLabel[] {
  const labels = new Map<string, number[]>();
  for (const number of numbers) {
    const turn = turns[number];
    if (!turn) continue;
    const words = detail === 'near' ? nearWords(turn) : afarWords(turn, numbers.length);
    labels.set(words, [...(labels.get(words) ?? []), number]);
  }
  return [...labels].map(([words, its]) => ({ words, turns: its }));
}

/** The overview shows a guard only for a lone transition or one without a trigger. */
function afarWords(turn: TransitionPicture, among: number): string {
  const guarded = among === 1 || turn.on.kind === 'always';
  return [triggerWords(turn), guarded ? guardWords(turn) : ''].join(' ').trim();
}

function nearWords(turn: TransitionPicture): string {
  const head = [triggerWords(turn), guardWords(turn)].join(' ').trim();
  return turn.actions.length === 0 ? head : `${head} / ${actsWords(turn.actions)}`;
}
