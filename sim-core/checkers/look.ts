/** Deprecated path, kept for third-party code. Import from `./observer.ts`. */
export * from './observer.ts';
export {
  type Observer as Look,
  type ObserverFactory as Looking,
  statelessObserver as atEach,
  startObserver as beginLook,
  getObserverMemory as memoryOf,
} from './observer.ts';
