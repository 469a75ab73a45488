/** The student's draft of each assignment, in `localStorage`. */
import { StoredValue } from '../../ui/page/storage.ts';

const texts = new Map<string, StoredValue<string | null>>();

/**
 * Returns a store whose value is null until the first edit. `getState` reads the draft, `subscribe`
 * or `useStore` watches it, and `update` restores it. If two tabs edit it, the later edit wins.
 * @param name the `open` field of the page's link: a built-in id, or `<pack id>/<step name>`
 */
export function getDraft(name: string): StoredValue<string | null> {
  return getText(`lightcone.assignment.${name}`);
}

/** Returns the starter from which a draft began. It is null if that is not known. */
export function getDraftBase(name: string): StoredValue<string | null> {
  return getText(`lightcone.assignment-starter.${name}`);
}

/** Returns an empty text that is never stored, for a teacher's preview. */
export function createPreviewText(): StoredValue<string | null> {
  return new StoredValue<string | null>({
    key: 'lightcone.preview',
    isTransient: true,
    empty: () => null,
    parse: () => null,
    serialise: () => '',
  });
}

function getText(key: string): StoredValue<string | null> {
  const stored =
    texts.get(key) ??
    new StoredValue<string | null>({
      key,
      empty: () => null,
      parse: (text) => (text === '\0' ? null : text),
      // Null must differ from an empty text.
      serialise: (text) => text ?? '\0',
    });
  texts.set(key, stored);
  return stored;
}
