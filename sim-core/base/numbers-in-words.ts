/** Deprecated path, kept for third-party code. Import from `./format.ts`. */
export * from './format.ts';
export { formatList as allOf, formatEach as eachOf, formatTimes as timesWords } from './format.ts';
