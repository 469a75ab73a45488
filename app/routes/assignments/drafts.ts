/** The student's draft of each assignment, in `localStorage`. */
import { StoredValue } from '../../ui/page/storage.ts';

const drafts = new Map<string, StoredValue<string | null>>();

/**
 * Returns a store whose value is null until the first edit. `getState` reads the draft, `subscribe`
 * or `useStore` watches it, and `update` restores it. If two tabs edit it, the later edit wins.
 * @param name the `open` field of the page's link: a built-in id, or `<pack id>/<step name>`
 */
export function getDraft(name: string): StoredValue<string | null> {
  const draft =
    drafts.get(name) ??
    new StoredValue<string | null>({
      key: `lightcone.assignment.${name}`,
      empty: () => null,
      parse: (text) => text,
      // Null is never written, and must differ from an empty draft.
      serialise: (source) => source ?? '\0',
    });
  drafts.set(name, draft);
  return draft;
}
