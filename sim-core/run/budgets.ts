/** Deprecated path, kept for third-party code. Import from `../lesson/budgets.ts`. */
export * from '../lesson/budgets.ts';
export * from '../lesson/describe-budgets.ts';
