/** What the diagram is told, and what it tells. */
import type { ReactNode } from 'react';
import type { Trace } from '../../sim-core/trace/trace.ts';
import type { Spans } from '../../sim-core/trace/spans.ts';
import type { TimeView } from '../axis/view.ts';
import type { LightCone } from '../../sim-core/trace/causality.ts';
import type { ToldVerdict, Tone } from '../words/tone.ts';
import type { OrderShown } from '../../sim-core/checkers/evidence.ts';
import type { Axis, Pace } from '../axis/axis.ts';
import type { Arrangement } from '../run/arrangement.ts';
import type { DecidedEvent, Ghost, ShownRace } from './sheet/drawing.ts';
import type { Sheet } from './sheet/sheet.ts';
import type { LessonPicture } from '../../sim-core/run/lesson.ts';
import type { Aim } from './aim.ts';

export interface TimelineProps {
  readonly trace: Trace;
  readonly spans: Spans;
  /** Null shows the whole run. */
  readonly view: TimeView | null;
  /** Microseconds; a fraction while playing. */
  readonly playhead: number;
  /** The event that the playhead was put to; null: it is at its time. */
  readonly stepped?: number | null;
  /** An event. */
  readonly selection: number | null;
  readonly cone: LightCone | null;
  readonly verdicts: readonly ToldVerdict[];
  /** Events lit as evidence. */
  readonly witness: readonly number[];
  /** The tone of the verdict that rests on them. */
  readonly tone: Tone | null;
  /** An order of operations that it rests on. */
  readonly order: OrderShown | null;
  readonly axis: Axis;
  /** How the run goes along an axis that it shares with another; left out: along its own. */
  readonly pace?: Pace | null;
  /** Null: every lane, in the order of the run. */
  readonly arrangement: Arrangement | null;
  /** Another run behind this one: what would have happened without what the viewer did. */
  readonly ghost: Ghost | null;
  /**
   * By event of this run: 1 if the run that it is compared with has no such event, 2 if it has it
   * otherwise.
   */
  readonly differs: Uint8Array | null;
  /** The rest of the run is covered, from the playhead on: it is asked about, or played on. */
  readonly covered?: 'asked' | 'played' | null;
  /** What made the difference to a prediction. */
  readonly decided?: DecidedEvent | null;
  /** Pairs of deliveries whose order decides a verdict. */
  readonly races?: readonly ShownRace[];
  /**
   * It is a figure in a page that scrolls: the wheel is the page's, its lanes end in no logs, and
   * it has no playhead.
   */
  readonly isInset?: boolean;
  /** What stands above it, along the same axis. */
  readonly above?: (sheet: Sheet) => ReactNode;
  /** Events from which "why?" was asked on the way to the selection, the first one first. */
  readonly causes?: readonly number[];
  /** Beside its legend. */
  readonly children?: ReactNode;
  /** What matters in it; left out: everything alike. */
  readonly picture?: LessonPicture | null;
  readonly onSelect: (event: number | null) => void;
  readonly onView: (view: TimeView | null) => void;
  /** Microseconds. */
  readonly onSeek: (at: number) => void;
  readonly onVerdict: (claim: string) => void;
  /** The letter of a pair was chosen. */
  readonly onRace?: (race: ShownRace) => void;
  readonly onArrange: (arrangement: Arrangement) => void;
  /** Opens the menu of what can be done there: a secondary click, a long touch, the menu key. */
  readonly onTools: (target: ToolTarget, at: ClientPoint) => void;
  /** What a plain click uses the selected tool on. Null: a click selects. */
  readonly aim: Aim | null;
  /** What that tool would do there. */
  readonly foretell: (target: ToolTarget) => string;
  /** The event's sentence. */
  readonly describe: (event: number) => string;
}

/** What a tool can be used on. Times are in microseconds of the run. */
export type ToolTarget =
  | { readonly on: 'event'; readonly event: number }
  | { readonly on: 'lane'; readonly lane: number; readonly at: number }
  /** Between two lanes that are neighbours in the picture. */
  | { readonly on: 'gap'; readonly lanes: readonly [number, number]; readonly at: number };

/** In CSS pixels of the window. */
export interface ClientPoint {
  readonly x: number;
  readonly y: number;
}
