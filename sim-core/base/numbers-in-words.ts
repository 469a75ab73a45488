/** Deprecated path, kept for outside families. Import from `./format.ts`. */
export * from './format.ts';
export { formatList as allOf, formatEach as eachOf, formatTimes as timesWords } from './format.ts';
