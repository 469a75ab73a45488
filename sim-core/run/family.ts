/** Deprecated path, kept for outside families. Import from `../lesson/family.ts`. */
export * from '../lesson/family.ts';
