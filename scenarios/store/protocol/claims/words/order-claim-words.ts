/** Descriptions of the claims about the execution order of a client's calls. */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';
import type { MeasureInfo } from '../../../../../sim-core/checkers/claims/measure.ts';

const MANUAL = 'wrpme manual, Concurrency, Guarantees';

export const OVERTAKEN: ClaimInfo = {
  name: 'overtaken',
  kind: 'never',
  sentence: 'A client reads one of its older writes, although its last write was acknowledged.',
  source: `${MANUAL}: synchronous client requests are executed in order`,
  conflict: { is: 'silent', when: 'violated' },
};

export const PROGRAM_ORDER: ClaimInfo = {
  name: 'program-order',
  kind: 'always',
  sentence: 'Each client’s calls are executed in the order in which it makes them.',
  source: `${MANUAL}: synchronous client requests are executed in order`,
};

export const EVERYBODY_LOOKS: ClaimInfo = {
  name: 'everybody-looks',
  kind: 'eventually',
  sentence: 'Every client has all its writes acknowledged and then reads the entry.',
  source: 'guards against the other claims holding vacuously',
};

/** Time from the first write to the last reply. */
export const UNTIL_ALL_WRITTEN: MeasureInfo = {
  name: 'until-all-written',
  title: 'Time to finish all writes',
  unit: 'µs',
  otherwise: 'not all got a reply',
};
