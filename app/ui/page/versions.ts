/**
 * Versions of a stored text, which work like commits. A version never changes, and lists its recent
 * ancestors, so that any tab can merge two versions after their authors have closed.
 */
import { hashText, hex } from '../../../sim-core/base/hash.ts';
import { applyPatch, findPatch, type Patch } from './text-patch.ts';

export interface Version {
  /** The hash of the text, followed by eight more hexadecimal digits. */
  readonly id: string;
  readonly text: string;
  /** Every version comes before its own ancestors. */
  readonly ancestors: readonly Ancestor[];
}

/** The patch turns the previous text of the list into this one. The list ends without patches. */
export type Ancestor = readonly [id: string, patch?: Patch];

/** `base` is null if the two texts have no known ancestor in common. */
export type MergeTexts = (base: string | null, later: string, earlier: string) => string;

const MAX_ANCESTORS = 32;
const MAX_PATCHES_LENGTH = 20_000;

/** @param salt tells apart versions with the same text */
export function createVersion(text: string, parent: Version | null, salt: number): Version {
  const id = hex(hashText(text)) + hex(salt);
  if (!parent) return { id, text, ancestors: [] };
  const ancestors = limitAncestors([
    [parent.id, findPatch(text, parent.text)],
    ...parent.ancestors,
  ]);
  return { id, text, ancestors };
}

/** Returns a version with the changes of all the given ones. It is the same in every tab. */
export function mergeVersions(versions: readonly Version[], merge: MergeTexts): Version | null {
  const latest = versions.filter(({ id }) => {
    return !versions.some(({ ancestors }) => ancestors.some(([other]) => other === id));
  });
  if (latest.length === 0) return null;
  return latest.reduce((earlier, later) => mergePair(earlier, later, merge));
}

/** True if one of these versions, or a known ancestor, had this text. */
export function hasHadText(versions: readonly Version[], text: string): boolean {
  const hash = hex(hashText(text));
  return versions.some(({ id, ancestors }) => {
    return id.startsWith(hash) || ancestors.some(([other]) => other.startsWith(hash));
  });
}

/** Lists a version and its ancestors by id, with each text that is still known. */
function listTexts({ id, text, ancestors }: Version): Map<string, string | null> {
  const texts = new Map<string, string | null>([[id, text]]);
  let previous: string | null = text;
  for (const [ancestor, patch] of ancestors) {
    previous = patch && previous !== null ? applyPatch(previous, patch) : null;
    texts.set(ancestor, previous);
  }
  return texts;
}

function mergePair(earlier: Version, later: Version, merge: MergeTexts): Version {
  const first = listTexts(earlier);
  const second = listTexts(later);
  const common = [...first.keys()].filter((id) => second.has(id));
  const findText = (id: string) => first.get(id) ?? second.get(id) ?? null;
  const base = common[0] === undefined ? null : findText(common[0]);
  const text = merge(base, later.text, earlier.text);

  // Both sides' recent ancestors must outlast the limit, so the two lists take turns.
  const own = [first, second].flatMap((texts) => {
    return [...texts.keys()].filter((id) => !common.includes(id)).map((id, age) => ({ id, age }));
  });
  const ids = [...own.toSorted((a, b) => a.age - b.age).map(({ id }) => id), ...common];
  let previous: string | null = text;
  const ancestors = ids.map((id): Ancestor => {
    const from = previous;
    const to = findText(id);
    previous = from === null ? null : to;
    return from === null || to === null ? [id] : [id, findPatch(from, to)];
  });
  const { id } = createVersion(text, null, hashText(earlier.id + later.id));
  return { id, text, ancestors };
}

function limitAncestors(ancestors: readonly Ancestor[]): readonly Ancestor[] {
  let length = 0;
  return ancestors.slice(0, MAX_ANCESTORS).map(([id, patch]) => {
    length += patch?.[2].length ?? Infinity;
    return patch && length <= MAX_PATCHES_LENGTH ? [id, patch] : [id];
  });
}
