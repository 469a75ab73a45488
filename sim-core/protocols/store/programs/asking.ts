/** Deprecated path, kept for outside families. Import from `./calls.ts`. */
export * from './calls.ts';
