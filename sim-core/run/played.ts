/** Deprecated path, kept for third-party code. Import from `../lesson/run-history.ts`. */
export * from '../lesson/run-history.ts';
export {
  type RunHistory as Played,
  type HistoryRecorder as PlayedRecorder,
  formatGap as apart,
  pickEarlier as earlierOf,
  recordRunHistory as recordPlayed,
  getField as saidIn,
  findViolation as violationIn,
} from '../lesson/run-history.ts';
