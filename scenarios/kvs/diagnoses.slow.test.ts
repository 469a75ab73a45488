/** Verdicts and diagnoses describe the edited run that they belong to. */
import { expect, it } from 'vitest';
import { isolate, pause } from '../../sim-core/network/faults.ts';
import { explainEdits } from '../testing/diagnosed-run.ts';
import { drop, faultAt, reboot } from '../testing/run-edited.ts';

it('cites the message that was lost with the announcement', () => {
  const text = explainEdits('kvs/lost-setroot resend 4', ...reboot('rank0', 0.361, 106));
  expect(text).toContain('At 142 ms, another message was lost');
});

it('does not blame a restart before the first commit', () => {
  const text = explainEdits(
    'kvs/request-response touch-point 300116',
    ...reboot('rank0', 27.5, 200),
    faultAt(62, isolate('rank1')),
  );
  expect(text).toContain('Progress assumes');
  expect(text).not.toContain('checkpoint');
});

it('shows a log on one line', () => {
  const text = explainEdits('kvs/centralised-triggers grouped-append 538259', {
    ...drop('A', 'rank1', 'kvs-watch.lookup'),
    do: 'duplicate',
  });
  expect(text).toContain('places.db was “n1:7001, n2:7002”.');
});

it('lists the missed values', () => {
  const text = explainEdits(
    'kvs/replacement-updates counter-by-one 472812',
    faultAt(85.4, isolate('scheduler')),
  );
  expect(text).toContain('3, 4, 5 or 6.');
});

it('does not say that a client that never called had a call', () => {
  const text = explainEdits('kvs/blocked-reactor coroutine 1', faultAt(0.1, pause('A')));
  expect(text).toContain('A did not complete every planned call');
});

it('does not say that a lost commit got a response', () => {
  const text = explainEdits('kvs/out-of-band-trigger in-band', drop('A', 'rank1', 'kvs.commit'));
  expect(text).toContain('1 commit got none');
});
