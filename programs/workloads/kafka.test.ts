import { expect, it } from 'vitest';
import { createLogs, type LogOptions } from './testing/clusters.ts';
import { createWorkload, drawRequests, drive, type Cluster } from './testing/drive.ts';

const KAFKA = createWorkload('kafka', { keyCount: 2 });
const REQUESTS = drawRequests(KAFKA, 200);

const check = (cluster: Cluster) => KAFKA.check(drive(KAFKA, cluster, REQUESTS));

it.each<[string, LogOptions]>([
  ['sparse offsets', { toOffset: (index) => 1000 + 7 * index }],
  ['polls of one message', { select: (entries) => entries.slice(0, 1) }],
  ['stale committed offsets', { toListed: () => 0 }],
  ['the next offset as the committed one', { toListed: (offset) => offset + 1 }],
])('accepts %s', (_, options) => {
  expect(check(createLogs(options)).verdicts[0]?.outcome).toBe('holds');
});

it('polls again after a final poll without messages, and warns of a stale committed offset', () => {
  const logs = createLogs({ toListed: () => 0 });
  let polls = 0;
  const { verdicts, warnings } = check((request, server) =>
    request['type'] === 'poll' && polls++ % 3 > 0 ? { msgs: null } : logs(request, server),
  );
  expect(verdicts[0]?.outcome).toBe('holds');
  expect(warnings[0]?.sentence).toContain('listed as committed');
});

it.each<[string, LogOptions]>([
  ['offset-conflict', { toOffset: (index) => index >> 1 }],
  ['lost-write', { select: (entries) => entries.filter(([offset]) => offset !== 2) }],
  ['poll-skip', { select: (entries) => entries.filter((_, index) => index !== 1) }],
  ['nonmonotonic-poll', { select: (entries) => entries.toReversed() }],
  ['unseen-message', { select: () => [] }],
  ['skip-after-assign', { toListed: (offset) => offset + 2 }],
])('finds %s', (type, options) => {
  expect(check(createLogs(options)).findings.map((one) => one.type)).toContain(type);
});

it('stops polling a node that invents messages', () => {
  let offset = 0;
  const { verdicts } = check(() => ({ offset, offsets: {}, msgs: { 0: [[offset++, 1]] } }));
  expect(verdicts[0]?.outcome).toBe('violated');
});

it('has no verdict if the final polls fail', () => {
  const history = drive(KAFKA, ({ type }) => (type === 'poll' ? 0 : { offset: 0 }), [
    { type: 'send', key: '0', msg: 1 },
  ]);
  expect(KAFKA.check(history).sentence).toContain('The final poll of n0 and n1 did not succeed');
});

it('does not take an empty poll for a final one', () => {
  const requests = [
    { type: 'send', key: '0', msg: 1 },
    { type: 'assign', keys: ['0'] },
    { type: 'crash' },
    { type: 'poll' },
  ];
  let polls = 0;
  const cluster: Cluster = ({ type }) =>
    type === 'poll' && polls++ > 0 ? 0 : { offset: 0, offsets: {}, msgs: {} };
  expect(KAFKA.check(drive(KAFKA, cluster, requests)).verdicts[0]?.outcome).toBe('unknown');
});

it('does not let a failed poll excuse a skip', () => {
  const logs = createLogs({ toListed: (offset) => offset + 2 });
  let polls = 0;
  const { findings } = check((request, server) =>
    request['type'] === 'poll' && polls++ === 0 ? 0 : logs(request, server),
  );
  expect(findings.map(({ type }) => type)).toContain('skip-after-assign');
});
