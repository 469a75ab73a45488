/** The name of a leader's term. */
import { getOwn } from '../../base/text/fields.ts';
import type { Guide } from '../guide.ts';

export function getTermName({ words }: Guide = {}, node = ''): string {
  return getOwn(words?.ownTerms ?? {}, node) ?? words?.term ?? 'term';
}
