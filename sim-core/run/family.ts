/** Deprecated path, kept for third-party code. Import from `../lesson/family.ts`. */
export * from '../lesson/family.ts';
