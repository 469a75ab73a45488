/** The words of the claims about the order in which a client's calls are carried out. */
import type { ClaimWords } from '../../checkers/claim.ts';
import type { MeasureWords } from '../../checkers/measure.ts';

const MANUAL = 'wrpme manual, Concurrency, Guarantees';

export const OVERTAKEN: ClaimWords = {
  name: 'overtaken',
  kind: 'never',
  sentence: 'A client reads an older write of its own, although its last one was answered with ok.',
  source: `${MANUAL}: synchronous client requests are executed in order`,
  conflict: { is: 'silent', when: 'violated' },
};

export const PROGRAM_ORDER: ClaimWords = {
  name: 'program-order',
  kind: 'always',
  sentence: 'Each client’s calls are carried out in the order in which it makes them.',
  source: `${MANUAL}: synchronous client requests are executed in order`,
};

export const EVERYBODY_LOOKS: ClaimWords = {
  name: 'everybody-looks',
  kind: 'eventually',
  sentence: 'Every client has all its writes answered, and then reads the entry.',
  source: 'ensures that the other claims do not hold vacuously',
};

/** From the first call to the last answer. */
export const UNTIL_ALL_WRITTEN: MeasureWords = {
  name: 'until-all-written',
  title: 'Until all is written',
  unit: 'µs',
};
