/** Deprecated path, kept for third-party code. Import from `../lesson/scenario.ts`. */
export * from '../lesson/scenario.ts';
export { type Cluster as Built, type MinimalModel as Smallest } from '../lesson/scenario.ts';
