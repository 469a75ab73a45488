/** Deprecated path, kept for outside families. Import from `../lesson/budgets.ts`. */
export * from '../lesson/budgets.ts';
