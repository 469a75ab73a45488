/** The steps without a question that the user has opened. They count for progress only. */
import { hashText, hex } from '../../../sim-core/base/hash.ts';
import { StoredValue } from '../../ui/page/storage.ts';

export const openedViews = new StoredValue<readonly string[]>({
  key: 'lightcone.opened',
  empty: () => [],
  parse: (text) => text.split(' '),
  serialise: (keys) => keys.join(' '),
  merge: (_, mine, theirs) => [...new Set([...theirs, ...mine])],
});

export function toViewKey(courseId: string, href: string): string {
  return `${courseId}/${hex(hashText(href))}`;
}

export function noteOpenedView(key: string): void {
  openedViews.update((keys) => (keys.includes(key) ? keys : [...keys, key]));
}
