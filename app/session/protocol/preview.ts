/**
 * “Preview as a student”. The tab remembers the preview, so its address is the students' own link.
 * The preview ends when the address holds neither the students' copy nor the lecturer's source.
 */
import { upgradeCode } from '../../../sim-core/spec/protocol-link.ts';
import { onReset } from '../../ui/page/state.ts';
import { current, type SessionState } from '../current.ts';

export interface Preview {
  /** The packed students' copy. */
  readonly code: string;
  /** The packed source, and the playground's link with it. */
  readonly source: string;
  readonly back: string;
  /** The students' links. Each is null if the file does not declare it. */
  readonly lesson: string | null;
  readonly assignment: string | null;
}

const KEY = 'lightcone.preview';

let preview = readPreview();
onReset(() => setPreview(null));

current.subscribe(() => {
  const codes = preview && [preview.code, upgradeCode(preview.code), preview.source];
  if (codes && !codes.some((code) => location.hash.includes(code))) setPreview(null);
});

export function getPreview(): Preview | null {
  return preview;
}

/** True if this code is being previewed. Nothing that the user does with it is then stored. */
export function isPreviewOf(code: string | undefined): boolean {
  return preview !== null && upgradeCode(preview.code) === upgradeCode(code ?? '');
}

export function showsPreview({ forStudents, place, embed }: SessionState): boolean {
  return preview !== null && !embed && (forStudents || place === 'assignments');
}

export function setPreview(next: Preview | null): void {
  preview = next;
  try {
    if (next) sessionStorage.setItem(KEY, JSON.stringify(next));
    else sessionStorage.removeItem(KEY);
  } catch {
    // Without storage, the preview lasts until a reload.
  }
}

function readPreview(): Preview | null {
  try {
    // Only this page writes the tab's storage.
    return JSON.parse(sessionStorage.getItem(KEY) ?? 'null') as Preview | null;
  } catch {
    return null;
  }
}
