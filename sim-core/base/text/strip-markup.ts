/** Removes inline markup from a text, for accessible names and screen readers. */
export function stripMarkup(text: string): string {
  return text.replace(/[`*]/g, '');
}
