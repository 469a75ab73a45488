/** The points that the lecturer has given to free-text answers, in the browser's storage. */
import type { TextCredits } from '../../../grading/class/free-text.ts';
import { mergeFields } from '../../ui/page/merge.ts';
import { StoredValue } from '../../ui/page/storage.ts';

export const textCredits = new StoredValue<TextCredits>({
  key: 'lightcone.marks',
  empty: () => ({}),
  parse(text) {
    const read: unknown = JSON.parse(text);
    return isCredits(read) ? read : undefined;
  },
  serialise: (credits) => JSON.stringify(credits),
  merge: mergeFields,
});

/** @param credit null takes the mark back */
export function setTextCredit(key: string, credit: number | null): void {
  textCredits.update(({ [key]: _, ...others }) => {
    return credit === null ? others : { ...others, [key]: credit };
  });
}

function isCredits(read: unknown): read is TextCredits {
  if (typeof read !== 'object' || read === null || Array.isArray(read)) return false;
  return Object.values(read).every((one) => typeof one === 'number' && one >= 0 && one <= 1);
}
