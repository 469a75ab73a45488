/** The slash key, which focuses a page's search field. */
import { keyName } from './key-name.ts';

/** Listens on the window, because nothing in a newly opened page has the focus. */
export function listenForSearchKey(fieldId: string): () => void {
  const onKeyDown = (event: KeyboardEvent): void => {
    if (keyName(event) !== '/' || event.target instanceof HTMLInputElement) return;
    event.preventDefault();
    document.getElementById(fieldId)?.focus();
  };
  addEventListener('keydown', onKeyDown);
  return () => removeEventListener('keydown', onKeyDown);
}
