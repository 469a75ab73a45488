/** Addresses of the manual's pages: `#/docs/guide/live?section=actions`. */

export const TUTORIAL = 'guide/writing-protocols';

/** @param place a page's path, optionally with a section as in Markdown: `guide/live#actions` */
export function toManualHash(place = ''): string {
  return place === '' ? '#/docs' : `#/docs/${place.replace('#', '?section=')}`;
}
