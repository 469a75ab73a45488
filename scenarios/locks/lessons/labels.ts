/** Diagram labels of the calls between threads and their locks. */
import type { DiagramLabels } from '../../../sim-core/trace/guide.ts';

/** A lock's result has the same fields after every call, so the label depends on the request. */
export const LOCK_RESULTS: readonly string[] = [
  '{acquired=yes}{request.type=acquire}granted',
  '{acquired=yes}{request.type=acquire_read}may read',
  '{acquired=yes}{request.type=acquire_write}may write',
  '{acquired=yes}{request.type=promote}may write',
  '{error=}{request.type=release}released',
  '{acquired=no}{request.type=acquire}busy',
  '{acquired=no}{request.type=promote}rejected',
];

export const LABELS: DiagramLabels = {
  messages: {
    acquire: [
      '{blocking=no}try {receiver}',
      '{blocking=yes}acquire {receiver}',
      '{blocking=}acquire {receiver}',
    ],
    acquire_read: ['acquire read lock', 'read lock'],
    acquire_write: ['acquire write lock', 'write lock'],
    promote: ['promote to write lock', 'promote'],
    release: ['release {receiver}', 'release'],
    result: LOCK_RESULTS,
  },
};
