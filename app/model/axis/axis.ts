/** Time axis types. A time scale maps a run's times and events to positions along the axis. */
import type { TraceData } from '../../../sim-core/trace/columns.ts';

/**
 * The ids that links store: elastic time (`story`), physical time, event order and compressed time
 * (`warped`).
 */
export const AXES = ['story', 'physical', 'logical', 'warped'] as const;
export type Axis = (typeof AXES)[number];

/** The fields of a trace that a time scale needs. */
export interface TimedRun {
  readonly length: number;
  readonly ends: number;
  readonly data: Pick<TraceData, 'at' | 'kind' | 'annotations' | 'isStepwise'>;
}

export interface TimeScale {
  readonly axis: Axis;
  /** End time of the run. */
  readonly ends: number;
  /** Idle periods that are drawn shortened, in time order. */
  readonly breaks: readonly Break[];
  /** Smallest span that a view can show, in axis units. */
  readonly minSpan: number;
  /** Present only on the Elastic axis. */
  readonly elastic?: Elasticity;
  toAxis(at: number): number;
  at(position: number): number;
  /** Returns an event's axis position. Simultaneous events may have distinct positions. */
  position(event: number): number;
  /** Returns the index of the first event at or after this axis position. */
  firstEvent(position: number): number;
}

interface Elasticity {
  /** True if the figure needed no stretching, so that the axis is true to time. */
  readonly isLinear: boolean;
  /** Periods in which time runs much faster than usual, in time order. */
  readonly compressed: readonly Break[];
}

export interface Break {
  readonly from: number;
  readonly until: number;
}
