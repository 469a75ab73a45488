/** Tests the thread claims on handwritten histories, and a handle that two threads share. */
import { describe, expect, it } from 'vitest';
import { ms } from '../../../../sim-core/base/time.ts';
import { event, judgeEvents } from '../../../../sim-core/testing/events/event-builder.ts';
import { runTiny } from '../../../../sim-core/testing/tiny.ts';
import { countingThreads, storeServer } from '../index.ts';
import { everyThreadAddsOne, incrementLost } from './thread-claims.ts';
import { calls, commits, ends } from '../testing/history-builders.ts';

describe('an increment is lost', () => {
  const lost = incrementLost(10);

  it('when the same number is written again', () => {
    const twice = [commits('A#3', 'counter=11', 2), commits('A#4', 'counter=11', 3)];
    expect(judgeEvents(lost, twice)).toMatchObject({
      outcome: 'violated',
      sentence: '11 was written when the counter held 11.',
      witness: [0, 1],
    });
  });

  it('but not when a crash lost the first write or its version', () => {
    const crash = event('crash', { node: 'server' });
    const first = commits('A#3', 'counter=11', 2);
    const rewritten = [first, crash, commits('A#4', 'counter=11', 2)];
    const torn = [first, crash, commits('A#4', 'counter=12', 2)];
    expect(judgeEvents(lost, rewritten)).toMatchObject({ outcome: 'holds', premises: 2 });
    expect(judgeEvents(lost, torn)).toMatchObject({ outcome: 'holds', premises: 2 });
    const lateWriter = [...rewritten, commits('B#4', 'counter=11', 3)];
    expect(judgeEvents(lost, lateWriter)).toMatchObject({ outcome: 'violated', witness: [2, 3] });
  });

  it('but not when each write adds one to the previous write', () => {
    const sequential = [commits('A#3', 'counter=11', 2), commits('B#4', 'counter=12', 3)];
    expect(judgeEvents(lost, sequential)).toMatchObject({ outcome: 'holds', premises: 2 });
    expect(judgeEvents(lost, [])).toMatchObject({ outcome: 'holds', premises: 0 });
  });
});

it('every-thread-adds-one does not count reads or rejected writes', () => {
  const one = [calls('A#1', 'update', 'counter'), ends('A#1')];
  const others = [
    calls('A#2', 'get', 'counter'),
    ends('A#2', '11'),
    calls('A#3', 'compare_and_swap', 'counter'),
    ends('A#3', '!unmatched_content 11'),
  ];
  const claim = everyThreadAddsOne(2);
  expect(judgeEvents(claim, [...one, ...others])).toMatchObject({ outcome: 'violated' });
  const again = [calls('A#4', 'update', 'counter'), ends('A#4')];
  expect(judgeEvents(claim, [...one, ...others, ...again])).toMatchObject({ outcome: 'holds' });
});

describe('threads that share a handle', () => {
  /** Lists the results of A's calls and the thread that got each. */
  function listResults(mutex: boolean): string[] {
    const threads = ['T1', 'T2'];
    const program = { threads, mutex, alias: 'counter', how: 'update', think: 0 } as const;
    const latency = { shape: 'fixed', micros: ms(1) } as const;
    const { events } = runTiny({
      nodes: [countingThreads('A', 'server', program), storeServer('server', { counter: '10' })],
      network: { links: 'ordered', rules: [{ type: 'latency', latency }] },
    });
    const results = events.filter(({ kind, type, part }) => {
      return kind === 'call' && type === 'result' && part.startsWith('handle');
    });
    return results.map(({ at, peerPart, data }) => {
      const { operation, content } = data as { operation: string; content: string | null };
      return `${at / 1000} ${peerPart} ${operation} ${content ?? 'ok'}`;
    });
  }

  it('can call concurrently, and each gets its own reply', () => {
    expect(listResults(false)).toEqual([
      '2 T1 get 10',
      '2 T2 get 10',
      '4 T1 update ok',
      '4 T2 update ok',
    ]);
  });

  it('run their read and write in turn if they have a mutex', () => {
    expect(listResults(true)).toEqual([
      '2 T1 get 10',
      '4 T1 update ok',
      expect.stringMatching(/^6.* T2 get 11$/),
      expect.stringMatching(/^8.* T2 update ok$/),
    ]);
  });
});
