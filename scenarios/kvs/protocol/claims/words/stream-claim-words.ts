/** Descriptions of the claims about a key used as a stream, which `stream-claims.ts` checks. */
import type { ClaimInfo } from '../../../../../sim-core/checkers/claims/claim.ts';

const RFC9 = 'Flux RFC 9, KVS replacement updates, L46–50';

export const VALUE_NEVER_SEEN: ClaimInfo = {
  name: 'value-never-seen',
  kind: 'never',
  sentence: 'A value is written and acknowledged, but the key’s watcher never sees it.',
  source: `${RFC9}: services SHOULD NOT use replacement on the value of each update`,
};

export const HISTORY_INFERRED: ClaimInfo = {
  name: 'history-inferred',
  kind: 'always',
  sentence: 'A watcher can infer every past value from the values that it saw.',
  source: `${RFC9}: historical values of monotonically increasing counters can be inferred`,
};

export const LATEST_KNOWN: ClaimInfo = {
  name: 'latest-known',
  kind: 'eventually',
  sentence: 'The key’s watcher eventually has the latest value.',
  source: 'flux-core issue 158: the last value that was put is always received',
};
