/** Descriptions of the measures of work distribution. They are computed in `measures.ts`. */
import type { MeasureInfo } from '../../../../sim-core/checkers/claims/measure.ts';

export const PACKINGS: MeasureInfo = {
  name: 'packings',
  title: 'Times a task was serialized',
  unit: 'packing',
};

export const UNTIL_THE_LAST_REPLY: MeasureInfo = {
  name: 'until-the-last-reply',
  title: 'Until the last reply',
  unit: 'µs',
  otherwise: 'forever',
};

export const UNTIL_IT_IS_HANDLED: MeasureInfo = {
  name: 'until-it-is-handled',
  title: 'Longest wait until a request was handled',
  unit: 'µs',
  otherwise: 'forever',
};
