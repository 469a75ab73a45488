/** The student's draft of each assignment, in `localStorage`. */
import { hashText } from '../../../sim-core/base/hash.ts';
import { StoredValue } from '../../ui/page/storage.ts';
import { findPatch } from '../../ui/page/text-patch.ts';
import { mergeCode, NO_CODE, parseCode, serialiseCode, withEarlier } from './stored-code.ts';
import type { Replacement, StoredCode } from './stored-code.ts';

/** As a store, a draft has the current code, which is null until the first edit. */
export class CodeDraft {
  readonly stored: StoredValue<StoredCode>;
  readonly status: StoredValue<StoredCode>['status'];
  readonly getState = (): string | null => this.stored.getState().source;
  readonly getInitialState = (): string | null => this.stored.getInitialState().source;
  readonly subscribe = (listener: (now: string | null, before: string | null) => void) => {
    return this.stored.subscribe((now, before) => listener(now.source, before.source));
  };
  /** The code after this tab's last edit. */
  private typed: string | null = null;
  /** Code that this tab found in storage and has only added to since. */
  private found: string | null = null;

  /** @param key null for a teacher's preview, which is never stored */
  constructor(key: string | null) {
    this.stored = new StoredValue<StoredCode>({
      key: key ?? PREVIEW_KEY,
      isTransient: key === null,
      empty: () => NO_CODE,
      parse: parseCode,
      serialise: serialiseCode,
      merge: mergeCode,
    });
    this.status = this.stored.status;
  }

  sync(): void {
    this.stored.sync();
  }

  /** Changes the freshly read code. The caller keeps what it replaces. */
  update(change: (source: string | null) => string | null): void {
    this.stored.update((code) => {
      const source = change(code.source);
      return source === code.source ? code : { ...code, source, replacement: null };
    });
  }

  /**
   * Saves an edit of the code on the screen. An edit that removes much, or part of what another tab
   * or visit wrote, keeps that code as an earlier version.
   */
  edit(source: string): void {
    const before = this.getState();
    if (before !== this.typed) this.found = before;
    this.typed = source;
    const removed = countRemoved(before ?? '', source);
    const kept = [
      removed >= SMALL_REMOVAL ? this.found : null,
      removed >= LARGE_REMOVAL ? before : null,
    ].filter((text) => text !== null);
    if (kept.length > 0) this.found = null;
    this.change((shown) => {
      const earlier = kept.reduce((list, text) => {
        return withEarlier(list, { source: text, cause: 'edit' });
      }, shown.earlier);
      return { source, earlier, replacement: null };
    });
  }

  /** Replaces the whole file, and keeps the code on the screen unless it is the starter. */
  replace(source: string, starter: string, replacement: Omit<Replacement, 'replaced'>): void {
    this.change((shown) => {
      const before = shown.source === starter ? null : shown.source;
      const others = shown.earlier.filter((one) => one.source !== source);
      return {
        source,
        earlier: withEarlier(others, { source: before ?? '', cause: 'replacement' }),
        replacement: { ...replacement, replaced: before === null ? null : hashText(before) },
      };
    });
  }

  /** Returns the code that the last replacement has replaced, or null for the starter. */
  findReplaced(): string | null {
    const { earlier, replacement } = this.stored.getState();
    return earlier.find(({ source }) => hashText(source) === replacement?.replaced)?.source ?? null;
  }

  deleteEarlier(source: string): void {
    this.stored.update((code) => ({
      ...code,
      earlier: code.earlier.filter((one) => one.source !== source),
      replacement: code.replacement?.replaced === hashText(source) ? null : code.replacement,
    }));
  }

  dismissReplacement(): void {
    this.stored.update((code) => ({ ...code, replacement: null }));
  }

  /** Changes what the user sees. Another tab may have stored something else meanwhile. */
  private change(change: (shown: StoredCode) => StoredCode): void {
    const shown = this.stored.getState();
    this.stored.update((stored) => mergeCode(shown, change(shown), stored));
  }
}

/** @param name the `open` field of the page's link: a built-in id, or `<pack id>/<step name>` */
export function getDraft(name: string): CodeDraft {
  const draft = drafts.get(name) ?? new CodeDraft(`lightcone.assignment.${name}`);
  drafts.set(name, draft);
  return draft;
}

/** Returns the starter from which a draft began. It is null if that is not known. */
export function getDraftBase(name: string): StoredValue<string | null> {
  const base = bases.get(name) ?? createBase(`lightcone.assignment-starter.${name}`);
  bases.set(name, base);
  return base;
}

/** @param key null for a teacher's preview, which is never stored */
export function createBase(key: string | null): StoredValue<string | null> {
  return new StoredValue<string | null>({
    key: key ?? PREVIEW_KEY,
    isTransient: key === null,
    empty: () => null,
    parse: (text) => (text === '\0' ? null : text),
    serialise: (text) => text ?? '\0',
  });
}

const PREVIEW_KEY = 'lightcone.preview';

/** In characters other than spaces. Backspace removes fewer than either. */
const SMALL_REMOVAL = 3;
const LARGE_REMOVAL = 200;

const drafts = new Map<string, CodeDraft>();
const bases = new Map<string, StoredValue<string | null>>();

function countRemoved(before: string, after: string): number {
  const [, , removed] = findPatch(after, before);
  return removed.replaceAll(/\s/g, '').length;
}
