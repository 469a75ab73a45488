/** Deprecated path, kept for outside families. Import from `./event-filter.ts`. */
export * from './event-filter.ts';
export { withEventFilter as shownOnly } from './event-filter.ts';
