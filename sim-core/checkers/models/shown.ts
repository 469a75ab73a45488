/** Deprecated path, kept for outside families. Import from `./format-value.ts`. */
export * from './format-value.ts';
export { formatValue as shown } from './format-value.ts';
