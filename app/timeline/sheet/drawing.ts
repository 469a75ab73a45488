/**
 * One drawing being laid out: what was asked for, the sheet, the room that is left for words, and
 * what had none. What one mark has to know of another is worked out once for a drawing.
 */
import { once } from '../../page/once.ts';
import type { Tone, ToldVerdict } from '../../words/tone.ts';
import type { LessonPicture } from '../../../sim-core/run/lesson.ts';
import type { OrderShown } from '../../../sim-core/checkers/evidence.ts';
import { relation, type LightCone } from '../../../sim-core/trace/causality.ts';
import { executionsOf } from '../../survey/executions.ts';
import { requestEvents } from '../../survey/requests.ts';
import { Room } from '../../canvas/room.ts';
import { LeftOut } from './left-out.ts';
import type { Furniture, Sheet } from './sheet.ts';
import type { Survey } from '../../survey/survey.ts';
import type { Weight } from '../../canvas/ink.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import type { Spans } from '../../../sim-core/trace/spans.ts';

/** What is to be shown of a run, beside where. */
export interface Shown {
  /** An event. */
  readonly selection: number | null;
  /** The selection's. */
  readonly cone: LightCone | null;
  readonly verdicts: readonly ToldVerdict[];
  /** Events that a verdict rests on. */
  readonly witness: readonly number[];
  /** That verdict's tone. */
  readonly tone: Tone | null;
  /** An order of operations that it rests on. */
  readonly order: OrderShown | null;
  /** Events from which "why?" was asked on the way to the selection, the first one first. */
  readonly causes: readonly number[];
  readonly ghost: Ghost | null;
  /** By event: 1 if the run that this one is compared with has no such event. */
  readonly differs: Uint8Array | null;
  /** What made the difference to a prediction, with a few words. */
  readonly decided: DecidedEvent | null;
  /** Pairs of deliveries whose order decides a verdict. */
  readonly races: readonly ShownRace[];
  /** What matters in the lesson's picture; null: everything alike. */
  readonly picture: LessonPicture | null;
}

export interface DecidedEvent {
  readonly event: number;
  readonly words: string;
}

export interface ShownRace {
  /** Events. */
  readonly first: number;
  readonly second: number;
  /** Of its bracket; null: it has none, only its diamonds. */
  readonly letter: string | null;
  readonly sentence: string;
}

/** A run as it is drawn behind another one. */
export interface Ghost {
  readonly trace: Trace;
  readonly spans: Spans;
  /** By event of the ghost: 1 if the run in front of it has no such event. */
  readonly differs: Uint8Array;
}

export interface Drawing extends Shown {
  readonly survey: Survey;
  readonly sheet: Sheet;
  readonly room: Room;
  readonly leftOut: LeftOut;
  readonly furniture: Furniture;
  /** The selected event and the witness: never left out. */
  readonly marked: ReadonlySet<number>;
  /** What belongs to the request that is looked at: lit, and never left out. */
  readonly request: ReadonlySet<number>;
  /** Before this event nothing can be otherwise than in the ghost: it does not stand back. */
  readonly past: number;
  /** Nothing is lit and nothing beside the point: as most often. */
  readonly isPlain: boolean;
}

export const NOTHING_SHOWN: Shown = {
  selection: null,
  cone: null,
  verdicts: [],
  witness: [],
  tone: null,
  order: null,
  causes: [],
  ghost: null,
  differs: null,
  decided: null,
  races: [],
  picture: null,
};

export function drawingOf(
  survey: Survey,
  sheet: Sheet,
  furniture: Furniture,
  shown: Shown,
): Drawing {
  const marked = new Set(shown.witness);
  if (shown.selection !== null) marked.add(shown.selection);
  // A line of words may hang over the plot's foot a little; faults are named above its head.
  const top = Math.min(sheet.plot.top, sheet.strip);
  const within = { ...sheet.plot, top, bottom: sheet.plot.bottom + 5 };
  const request = new Set(furniture === 'bare' ? [] : shownRequest(survey.trace, shown));
  const { order, cone, differs, ghost } = shown;
  const past = ghost && differs ? firstOther(differs) : 0;
  const isPlain = marked.size + request.size === 0 && !order && !cone && !differs;
  const known = { ...shown, survey, sheet, furniture, marked, request, past, isPlain };
  return { ...known, room: new Room(within), leftOut: new LeftOut() };
}

/** Of the selected event; before there is one, a request whose second execution broke a claim. */
export function shownRequest(trace: Trace, shown: Shown): readonly number[] {
  const { selection, verdicts, witness, order, ghost, differs } = shown;
  const isPlain = selection === null && witness.length === 0 && !order && !ghost && !differs;
  if (!isPlain) return requestEvents(trace, selection);
  const broken = verdicts.filter(({ outcome }) => outcome === 'violated');
  const shownBy = new Set(broken.flatMap((verdict) => verdict.witness));
  const told = executionsOf(trace).filter(({ event }) => shownBy.has(event));
  // Two servers may have done it, each for the first time.
  const again = told.find(({ kind, request }, place) => {
    return kind === 'again' || told.findIndex((one) => one.request === request) < place;
  });
  return requestEvents(trace, again?.event ?? null);
}

const firsts = new WeakMap<Uint8Array, number>();

/** Where two runs part: looked for once, and not in every frame. */
function firstOther(differs: Uint8Array): number {
  return once(firsts, differs, () => differs.findIndex((one) => one > 0));
}

/** Whether an event is beside the point: neither a cause nor an effect of the selected one. */
function isBeside({ survey, cone, selection }: Drawing, event: number): boolean {
  if (cone === null || selection === null) return false;
  return relation(survey.trace, cone, selection, event) === 'concurrent';
}

/**
 * The weight of a mark that is there only if all of these events are: one that is beside the point
 * makes it so. -1 stands for an event that never came. Beside an order of operations all is, and
 * what two runs have in common beside where they differ, until a cone is asked for.
 */
export function weightOf(drawing: Drawing, ...events: readonly number[]): Weight {
  const { marked, request, differs, past } = drawing;
  if (drawing.isPlain) return 'plain';
  if (events.some((event) => marked.has(event) || request.has(event))) return 'lit';
  if (drawing.order !== null && drawing.cone === null) return 'dim';
  if (differs !== null && drawing.cone === null) {
    const counts = (event: number) => (event >= 0 && event < past) || (differs[event] ?? 0) > 0;
    return events.some(counts) ? 'plain' : 'dim';
  }
  return events.some((event) => event >= 0 && isBeside(drawing, event)) ? 'dim' : 'plain';
}

/** The weight of a stretch between two events: it matters if either of them does. */
export function stretchWeight(drawing: Drawing, from: number, until: number): Weight {
  const weights = [weightOf(drawing, from), weightOf(drawing, until)] as const;
  if (weights.includes('lit')) return 'lit';
  return weights.includes('plain') ? 'plain' : 'dim';
}
