/** Deprecated path, kept for third-party code. Import from `./retry-write.ts`. */
export * from './retry-write.ts';
export { type RetryOptions as Insistence, retryWrite as insist } from './retry-write.ts';
