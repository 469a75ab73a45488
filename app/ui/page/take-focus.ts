/** Focus recovery for an element that replaces the focused control. */

/** Focuses a new element if the focus was lost when that control was unmounted. */
export function takeFocus(element: HTMLElement | null): void {
  if (document.activeElement === document.body) element?.focus({ preventScroll: true });
}
