/** Readings that several lessons about queries share. */
import type { Reading } from '../../../sim-core/lesson/lesson.ts';

export const ISOLATION: Reading = {
  title: 'PostgreSQL, Transaction Isolation',
  url: 'https://postgresql.org/docs/9.2/transaction-iso.html',
};
