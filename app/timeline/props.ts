/** Props and callbacks of the diagram. */
import type { ComponentType, ReactNode } from 'react';
import type { Trace } from '../../sim-core/trace/trace.ts';
import type { Spans } from '../../sim-core/trace/spans.ts';
import type { TimeView } from '../model/axis/view.ts';
import type { Axis, TimeScale } from '../model/axis/axis.ts';
import type { Arrangement } from '../model/run/arrangement.ts';
import type { DiagramRace, DisplayState } from './plot/drawing.ts';
import type { Plot, PlotPairing } from './plot/plot.ts';
import type { Inset } from './insets/inset.ts';
import type { Scene } from './scene.ts';
import type { MenuPlace } from './actions.ts';

/** The fields that `useDisplayState` has defaults for. */
type OptionalField =
  | 'causes'
  | 'decided'
  | 'races'
  | 'options'
  | 'showsSteps'
  | 'showsAll'
  | 'shown';

export interface TimelineProps
  extends Omit<DisplayState, OptionalField>, Partial<Pick<DisplayState, OptionalField>> {
  readonly trace: Trace;
  readonly spans: Spans;
  /** Null shows the whole run. */
  readonly view: TimeView | null;
  /** Playhead time in microseconds. Fractional during playback. */
  readonly playhead: number;
  /** The event that the playhead was stepped to, or null if it is positioned by time. */
  readonly stepped?: number | null;
  readonly axis: Axis;
  /** Scale for an axis shared with another run. Defaults to the run's own scale. */
  readonly timeScale?: TimeScale | null;
  /** Null shows every lane in the run's order. */
  readonly arrangement: Arrangement | null;
  /** True to hide the run after the playhead, while a question is open. */
  readonly covered?: boolean;
  /**
   * True for a figure in a scrolling page. The wheel then scrolls the page, and there are no logs
   * and no playhead.
   */
  readonly isInset?: boolean;
  /** True if the view and the lanes cannot be changed. Omits their controls and the legend. */
  readonly isFixed?: boolean;
  /** The drawing below the lanes. */
  readonly inset?: Inset | null;
  /** Renders content above the diagram, on the same axis. */
  readonly above?: (plot: Plot) => ReactNode;
  /** Set if the diagram is one of two compared runs. */
  readonly pairing?: Pairing;
  /** Renders content over the diagram, in the scene's coordinates. */
  readonly overlay?: (scene: Scene) => ReactNode;
  /** Content shown beside the legend. */
  readonly children?: ReactNode;
  readonly onSelect: (event: number | null) => void;
  /** Called when a lane's name is clicked. */
  readonly onNode?: (lane: number) => void;
  readonly onView: (view: TimeView | null) => void;
  /** Microseconds. */
  readonly onSeek: (at: number) => void;
  readonly onVerdict: (claim: string) => void;
  /** Called when a race's letter is clicked. */
  readonly onRace?: (race: DiagramRace) => void;
  readonly onArrange: (arrangement: Arrangement) => void;
  /** Opens the menu of actions on a message, a lane or a gap. */
  readonly onTools: (target: ToolTarget, at: MenuPlace) => void;
  /** Describes an event. */
  readonly describe: (event: number) => string;
}

/** What the diagrams of two compared runs agree on, so that a time has one position in both. */
export interface Pairing extends PlotPairing {
  /** Widths of the lane names and of the logs. */
  readonly gutter: number;
  readonly logs: number;
  /** Renders in place of the caption, which the two diagrams share. */
  readonly Caption: ComponentType<TimelineProps & { readonly scene: Scene }>;
}

/** Target of an action. Times are in microseconds of the run. */
export type ToolTarget =
  | { readonly on: 'event'; readonly event: number }
  | { readonly on: 'lane'; readonly lane: number; readonly at: number }
  /** The gap between two adjacent lanes. */
  | { readonly on: 'gap'; readonly lanes: readonly [number, number]; readonly at: number };

/** A point in the viewport, in CSS pixels. */
export interface ClientPoint {
  readonly x: number;
  readonly y: number;
}
