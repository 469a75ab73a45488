/** Verdicts and evidence stay true after edits of the messaging, query and lock lessons. */
import { expect, it } from 'vitest';
import { ms } from '../sim-core/base/time.ts';
import { crash, isolate, pause } from '../sim-core/network/faults.ts';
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
])('describes what an edit left unfinished: %s, case %#', (name, edits, claim, text) => {
  expect(runEdits(name, ...edits).verdicts[claim].sentence).toContain(text);
});
