/** Deprecated path, kept for third-party code. Import from `./event-filter.ts`. */
export * from './event-filter.ts';
export { withEventFilter as shownOnly } from './event-filter.ts';
