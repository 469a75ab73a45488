/** Verdicts and evidence stay true after a user’s edits of a lesson. */
import { expect, it } from 'vitest';
import { ms } from '../sim-core/base/time.ts';
import { crash, isolate, pause, resume } from '../sim-core/network/faults.ts';
import { runEdits } from './testing/diagnosed-run.ts';
import { drop, faultAt, reboot } from './testing/run-edited.ts';

function delay(message, time) {
  return { ...drop(...message), do: 'delay', by: ms(time) };
}

it.each([
  ['queries/dead-owner lease 687440', [faultAt(41, pause('A'))], 'B found no mark on Q'],
  [
    'queries/dead-owner lease 976993',
    [drop('A', 'FlowDB', 'CREATE TABLE', 2)],
    'A’s call to FlowDB for P failed',
  ],
  ['queries/dead-owner lease', [drop('A', 'FlowDB', 'INSERT')], 'was not committed'],
  [
    'queries/cancel-and-rerun numbered 244368',
    [faultAt(4279, crash('FlowDB'))],
    'At 4.28 s, B’s call to FlowDB',
  ],
  [
    'queries/lost-request before-taking-it',
    [...reboot('C', 2835), faultAt(3500, isolate('C'))],
    'You isolated C',
  ],
  ['queries/lost-request before-taking-it', [faultAt(224, crash('C'))], 'No node takes over'],
  ['queries/run-poll-get in-redis', [drop('FlowAPI', 'A', 'run_query')], 'FlowAPI to A was lost'],
  ['proxy/rejoin cache', [faultAt(20_090, isolate('redis'))], 'Progress assumes'],
  ['proxy/rejoin cache', [delay(['redis', 'master', 'reply', 1], 6400)], 'without worker_1'],
  ['proxy/rejoin cache', [delay(['worker_1', 'redis', 'HSET', 1], 9000)], 'buffered its last task'],
  [
    'proxy/dead-peer expiring 431742',
    [faultAt(4457, pause('worker_2'))],
    'worker_2’s entry expired',
  ],
  [
    'classics/chain-replication read-at-the-tail 301155',
    [faultAt(33, pause('S1'))],
    'the master removed S1,',
  ],
  [
    'classics/consistency-models linearizable-p2-cut-off 400893',
    [drop('P3', 'leader', 'read')],
    'P3 sent a message',
  ],
])('cites the cause of the violation: %s, case %#', (name, edits, text) => {
  expect(runEdits(name, ...edits).diagnoses[0]?.sentence).toContain(text);
});

it.each([
  [
    'pubsub/blocking-subscriber main-loop',
    [...reboot('B', 1100), ...reboot('M', 1150)],
    'shutdown-hangs',
    'and then crashed. After its restart, it did not obey',
  ],
  [
    'pubsub/blocking-subscriber term',
    [faultAt(500, pause('B'))],
    'heartbeat-not-sent',
    'only paused',
  ],
  [
    'pubsub/blocking-subscriber term 447098',
    [faultAt(20, isolate('P'))],
    'last-is-heard',
    'No number was received',
  ],
  [
    'queries/lost-request broker',
    [faultAt(2500, crash('C'))],
    'waits-for-ever',
    'A crash ended every request',
  ],
  ['rpc/retry-storm deadline', [faultAt(100, pause('C5'))], 'done-too-late', 'got no reply'],
  [
    'rpc/blocked-forever backoff',
    [drop('S', 'D', 'reply')],
    'answered-or-given-up',
    'wait that has ended',
  ],
  [
    'proxy/notification answered',
    [faultAt(31, crash('master'))],
    'waits-for-ever',
    '1 call ended in a crash',
  ],
  ['locks/readers-writer fair', reboot('process', 68), 'every-thread-ends', 'ended in a crash'],
  [
    'store/put-versus-update both-update',
    [faultAt(40, crash('A'))],
    'both-clients-read-back',
    'A never read the entry back. A crashed.',
  ],
  [
    'kvs/lost-setroot log-only',
    [faultAt(1, crash('governor'))],
    'watcher-never-told',
    'governor crashed',
  ],
])('describes what an edit left unfinished: %s, case %#', (name, edits, claim, text) => {
  expect(runEdits(name, ...edits).verdicts[claim].sentence).toContain(text);
});

it.each([
  ['queries/ask-the-database row', reboot('A', 90), 'waits-for-ever', 'none is still open'],
  [
    'kvs/slow-handler asynchronous',
    [delay(['B', 'rank1', 'jobs.count', 1], 300)],
    'short-requests-wait',
    'none held up',
  ],
  [
    'kvs/slow-handler asynchronous',
    [faultAt(150, pause('rank1')), faultAt(900, resume('rank1'))],
    'heartbeat-heard-late',
    'none held up',
  ],
  ['kvs/slow-handler asynchronous', reboot('rank1', 169), 'all-is-done', '3 planned calls'],
  ['kvs/lost-setroot resend', reboot('rank0', 105), 'ranks-catch-up', 'known to be behind'],
  ['kvs/notify-and-persist waitcreate', [faultAt(32, crash('A'))], 'everybody-knows', 'learned'],
  [
    'kvs/watch-chaining handshake',
    [faultAt(134, pause('rank1'))],
    'states-missed',
    '3 acknowledged states',
  ],
  [
    'kvs/broker-dies leaf',
    [faultAt(60, pause('rank0'))],
    'others-are-cut-off',
    'No other client was cut off',
  ],
  [
    'kvs/request-response touch-point',
    [faultAt(24, isolate('rank1'))],
    'request-forgotten',
    'stored request',
  ],
  [
    'kvs/replacement-updates counter-by-one',
    [faultAt(40, isolate('rank0'))],
    'value-never-seen',
    '2 acknowledged values',
  ],
  [
    'kvs/replacement-updates counter-by-one',
    [delay(['A', 'rank0', 'kvs.commit', 1], 3000)],
    'history-inferred',
    'seen or inferred',
  ],
  [
    'kvs/unheard-write written',
    [faultAt(37, crash('WATCH'))],
    'unheard-by-watch',
    'never received',
  ],
  [
    'proxy/notification ibroadcast',
    [faultAt(9, crash('worker_1'))],
    'goes-on-at-once',
    'without waiting',
  ],
  [
    'pubsub/slow-subscriber credit',
    [faultAt(90, crash('A'))],
    'fast-reader-has-gaps',
    'while it ran',
  ],
  ['raft/election five', [faultAt(1204, isolate('S1'))], 'leader-completeness', 'later term'],
  ['raft/handing-over restart', [faultAt(587, crash('A'))], 'still-answers', 'stayed up'],
  [
    'raft/expired-session by-the-log',
    [faultAt(1244, crash('S2'))],
    'applied-twice',
    'without a restart',
  ],
  [
    'ring/resize repaired-lossy',
    [faultAt(4000, crash('A'))],
    'master-believes-all-is-well',
    'waits to resume',
  ],
  [
    'rpc/one-at-a-time ready-list',
    [faultAt(282, pause('S'))],
    'answer-for-another',
    'No reply reached a client',
  ],
  [
    'rpc/reconnect fresh-socket',
    [faultAt(44, pause('C'))],
    'late-reply-taken-for-the-new-one',
    'No client accepted a reply',
  ],
  [
    'rpc/reconnect correlated',
    [faultAt(4198, crash('C'))],
    'response-after-reconnect',
    'stayed up',
  ],
  [
    'rpc/should-you-use-this raft-with-sessions',
    reboot('C1', 1936),
    'waits-for-ever',
    'none is still open',
  ],
  [
    'store/replica-read after-restabilisation',
    [drop('A', 'N1', 'update', 0)],
    'reads-the-newest',
    'acknowledged write',
  ],
  ['store/put-versus-update both-put', [faultAt(67, pause('A'))], 'silent-conflict', 'its own'],
  [
    'store/migration-hole try-again',
    [faultAt(60, pause('A'))],
    'present-entry-not-found',
    'none got “not found”',
  ],
  ['store/one-copy replica-down', reboot('A', 114), 'writes-do-not-wait', '1 write completed'],
  [
    'store/unless-otherwise-noted one-entry',
    [faultAt(110, crash('N3'))],
    'everyone-is-answered',
    'call of A got',
  ],
  ['store/put-as-lock put-and-remove', [faultAt(76, isolate('B'))], 'lock-never-free', 'abandoned'],
  [
    'store/streaming stops',
    [faultAt(42, pause('server'))],
    'conflict-is-reported',
    'No stream got a conflict',
  ],
  ['store/replica-read after-restabilisation', [drop('A', 'N1', 'update')], 'found', 'B read'],
])('says no more than the claim checked: %s, case %#', (name, edits, claim, text) => {
  const { outcome, sentence } = runEdits(name, ...edits).verdicts[claim];
  expect(outcome).toBe('holds');
  expect(sentence).toContain(text);
});
