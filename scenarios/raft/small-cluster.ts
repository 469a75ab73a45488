/** Deprecated path, kept for outside families. Import from `./minimal-model.ts`. */
export * from './minimal-model.ts';
