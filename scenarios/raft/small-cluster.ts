/** Deprecated path, kept for third-party code. Import from `./minimal-model.ts`. */
export * from './minimal-model.ts';
