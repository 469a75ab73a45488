/** Verdicts and diagnoses describe the edited run that they belong to. */
import { expect, it } from 'vitest';
import { heal, isolate, pause } from '../../sim-core/network/faults.ts';
import { explainEdits } from '../testing/diagnosed-run.ts';
import { drop, faultAt } from '../testing/run-edited.ts';

it('does not blame a timeout that the unedited lesson has too', () => {
  const text = explainEdits(
    'store/reply-means-done process-dies 22173',
    faultAt(74.511, pause('A')),
  );
  expect(text).toContain('Progress assumes');
});

it('cites the read that got no reply', () => {
  const text = explainEdits('store/reply-means-done sync 14', drop('A', 'server', 'get'));
  expect(text).toContain('At 208 ms, A’s get timed out.');
});

it('does not say that a client that repeats its get never retries', () => {
  const text = explainEdits('store/aba versioned 3', drop('server', 'B', 'reply'));
  expect(text).toContain('A client that calls only once');
});

it('cites the call that took the lock', () => {
  const text = explainEdits(
    'store/put-as-lock put-and-remove 604080',
    drop('server', 'A', 'reply'),
  );
  expect(text).toContain('A began a put that took effect but got no reply');
});

it('cites the timed-out call that took the lock', () => {
  const text = explainEdits(
    'store/put-as-lock put-and-remove 604080',
    faultAt(20, isolate('A')),
    faultAt(200, heal()),
  );
  expect(text).toContain('A timed out on a put that still took effect');
});

it('names the process whose thread did not finish', () => {
  const text = explainEdits('store/thread-safe compare-and-swap 8', faultAt(0.1, isolate('B')));
  expect(text).toContain('Not every thread of B');
});
