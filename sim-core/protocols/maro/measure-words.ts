/** Descriptions of the measures of work distribution. They are computed in `measures.ts`. */
import type { MeasureWords } from '../../checkers/measure.ts';

export const PACKINGS: MeasureWords = {
  name: 'packings',
  title: 'Times a task was serialized',
  unit: 'packing',
};

export const UNTIL_THE_LAST_REPLY: MeasureWords = {
  name: 'until-the-last-reply',
  title: 'Until the last reply',
  unit: 'µs',
  otherwise: 'forever',
};

export const UNTIL_IT_IS_HANDLED: MeasureWords = {
  name: 'until-it-is-handled',
  title: 'Longest wait until a request was handled',
  unit: 'µs',
  otherwise: 'forever',
};
