/** Clipboard access. */

/** Returns true on success. A frame or an insecure origin may be denied access. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return copyAsKeysDo(text);
  }
}

/** Fallback without the Clipboard API: triggers a copy event, as Ctrl+C does. */
function copyAsKeysDo(text: string): boolean {
  let taken = false;
  const give = (event: ClipboardEvent): void => {
    event.clipboardData?.setData('text/plain', text);
    event.preventDefault();
    event.stopImmediatePropagation();
    taken = true;
  };
  addEventListener('copy', give, { capture: true });
  document.execCommand('copy');
  removeEventListener('copy', give, { capture: true });
  return taken;
}
