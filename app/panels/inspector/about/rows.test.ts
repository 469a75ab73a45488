/** Event details, tested on real runs. */
import { expect, it } from 'vitest';
import { sampleRun } from '../../../testing/sample-run.ts';
import { getEventDetails, type DetailGroup } from './rows.ts';
import { findThread } from './requests.ts';

const run = sampleRun();
const { trace, spans } = run;

it('shows the same message details at both ends, with links between them', () => {
  const { sent, until } = spans.messages[0]!;
  expect(topic(sent, 'Message')).toEqual(topic(until, 'Message'));
  const { rows, data } = topic(sent, 'Message');
  expect(rows.find(({ name }) => name === 'sent')?.event).toBe(sent);
  expect(rows.find(({ name }) => name === 'arrived')?.event).toBe(until);
  expect(data).toEqual(trace.event(sent).data);
});

it('shows why a message was lost', () => {
  const { sent } = spans.messages[0]!;
  const { node, peer, type, n } = trace.event(sent);
  const drop = { do: 'drop', from: node, to: peer, type, n, copy: 0 } as const;
  const lossy = sampleRun({ interventions: [drop] });
  const [about] = getEventDetails(lossy, lossy.spans.messages[0]!.until);
  expect(about?.rows).toContainEqual(expect.objectContaining({ name: 'lost' }));
  expect(about?.rows.find(({ name }) => name === 'why')?.words).not.toBe('');
});

it('shows an operation’s outcome and where its request was executed', () => {
  const operation = spans.operations.find(({ name }) => name === 'update')!;
  const { begun, ended } = operation;
  const { rows } = topic(begun, 'Operation');
  expect(rows.find(({ name }) => name === 'succeeded')?.event).toBe(ended);
  const [executed] = rows.filter(({ name }) => name === 'executed');
  expect(trace.event(executed!.event)).toMatchObject({ kind: 'fact', type: 'executed' });
  expect(topic(ended, 'Operation').rows).toEqual(rows);
});

it('finds every retry and duplicate of a request', () => {
  const spec = { scenario: 'raft/duplicate-command', variant: 'no-session', seed: 1 };
  const retried = sampleRun(spec).trace;
  const begins = Array.from({ length: retried.length }, (_, index) => index).filter(
    (index) => retried.kind(index) === 'begin',
  );
  const threads = begins.map((index) => findThread(retried, retried.event(index).request)!);
  expect(threads.every(({ begun }) => begins.includes(begun))).toBe(true);
  expect(threads.some(({ sends, copies }) => 2 < sends.length + copies.length)).toBe(true);
  expect(findThread(retried, '')).toBeNull();
});

it('shows when a timer was set, its duration and how it ended', () => {
  const { set, ended } = spans.timers.find((timer) => timer.ended >= 0)!;
  const { rows } = topic(set, 'Timer');
  expect(rows.map(({ name }) => name)).toContain('duration');
  expect(rows.map((row) => row.event)).toContain(ended);
});

it('shows the fields of a fact', () => {
  const facts = Array.from({ length: trace.length }, (_, index) => index).filter(
    (index) => trace.kind(index) === 'fact' && trace.type(index) === 'committed',
  );
  const { rows } = topic(facts[0]!, 'Details');
  expect(rows.map(({ name }) => name)).toContain('version');
});

function topic(event: number, title: DetailGroup['title']): DetailGroup {
  const about = getEventDetails(run, event).find((one) => one.title === title);
  if (!about) throw new Error(`no ${title} of event ${event}`);
  return about;
}
