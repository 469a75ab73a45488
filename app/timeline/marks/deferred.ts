/**
 * Stand-ins for the marks that a link's first picture never has, which keep their code out of the
 * first load. They draw nothing until `recording-marks.ts` or `analysis-marks.ts` is installed.
 */
import type { culprit as Culprit } from './culprit.ts';
import type { cycle as Cycle } from './cycle/cycle.ts';
import type { logNotes as LogNotes } from './log/log-notes.ts';
import type { spanBars as SpanBars } from './spans/span-bars.ts';
import type { findEventY as FindEventY } from './spans/span-rows.ts';
import type { causes as Causes } from './causes.ts';
import type { previousRun as PreviousRun } from './previous-run.ts';
import type { races as Races } from './races/races.ts';
import type { divergence as Divergence } from './divergence.ts';

export const installed: {
  culprit?: typeof Culprit;
  cycle?: typeof Cycle;
  logNotes?: typeof LogNotes;
  spanBars?: typeof SpanBars;
  findEventY?: typeof FindEventY;
  causes?: typeof Causes;
  previousRun?: typeof PreviousRun;
  races?: typeof Races;
  divergence?: typeof Divergence;
} = {};

export const culprit: typeof Culprit = {
  layOut: (drawing) => installed.culprit?.layOut(drawing) ?? null,
  paint: (...args) => installed.culprit?.paint(...args),
};

export const cycle: typeof Cycle = {
  layOut: (drawing) => installed.cycle?.layOut(drawing) ?? null,
  paint: (...args) => installed.cycle?.paint(...args),
  paintWords: (...args) => installed.cycle?.paintWords(...args),
  eventAt: (...args) => installed.cycle?.eventAt(...args) ?? null,
  get legend() {
    return installed.cycle?.legend ?? [];
  },
};

export const logNotes: typeof LogNotes = {
  layOut: (drawing) => installed.logNotes?.layOut(drawing) ?? [],
  paint: (...args) => installed.logNotes?.paint(...args),
  eventAt: (...args) => installed.logNotes?.eventAt(...args) ?? null,
  get legend() {
    return installed.logNotes?.legend ?? [];
  },
};

export const spanBars: typeof SpanBars = {
  layOut: (drawing) => installed.spanBars?.layOut(drawing) ?? null,
  paint: (...args) => installed.spanBars?.paint(...args),
  paintWords: (...args) => installed.spanBars?.paintWords(...args),
  eventAt: (...args) => installed.spanBars?.eventAt(...args) ?? null,
  get legend() {
    return installed.spanBars?.legend ?? [];
  },
};

export const causes: typeof Causes = {
  layOut: (drawing) => installed.causes?.layOut(drawing) ?? null,
  paint: (...args) => installed.causes?.paint(...args),
  paintNumbers: (...args) => installed.causes?.paintNumbers(...args),
  get legend() {
    return installed.causes?.legend ?? [];
  },
};

export const previousRun: typeof PreviousRun = {
  layOut: (drawing) => installed.previousRun?.layOut(drawing) ?? null,
  paint: (...args) => installed.previousRun?.paint(...args),
  get legend() {
    return installed.previousRun?.legend ?? [];
  },
};

export const divergence: typeof Divergence = {
  layOut: (drawing) => installed.divergence?.layOut(drawing) ?? null,
  paint: (...args) => installed.divergence?.paint(...args),
  get legend() {
    return installed.divergence?.legend ?? [];
  },
};

export const races: typeof Races = {
  layOut: (drawing) => installed.races?.layOut(drawing) ?? { diamonds: [], brackets: [] },
  paint: (...args) => installed.races?.paint(...args),
  paintWords: (...args) => installed.races?.paintWords(...args),
  raceAt: (...args) => installed.races?.raceAt(...args) ?? null,
  get legend() {
    return installed.races?.legend ?? [];
  },
};

export const findEventY: typeof FindEventY = (drawing, row, ...rest) =>
  installed.findEventY?.(drawing, row, ...rest) ?? row.y;
