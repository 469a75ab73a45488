/** Deprecated path, kept for third-party code. Import from `./format-value.ts`. */
export * from './format-value.ts';
export { formatValue as shown } from './format-value.ts';
