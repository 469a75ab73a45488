/** Text for a claim that was not violated, with its coverage. */
import type { ClaimKind } from '../../sim-core/checkers/claim.ts';
import { footingWords, type Footing } from '../../sim-core/run/footing.ts';

/**
 * Returns the text that follows a claim's name, such as "never happens (model-checked, 212
 * states)". Only an exhaustive search justifies the present tense.
 */
export function neverWords(footing: Footing, kind: ClaimKind): string {
  if (kind !== 'never') return `holds ${footingWords(footing)}`;
  return `${footing.on === 'all states' ? 'never,' : 'not'} ${footingWords(footing)}`;
}
