/** Regression tests for story sentences that were once shown in runs where they were false. */
import { describe, expect, it } from 'vitest';
import type { Intervention } from '../sim-core/kernel/schedule/interventions.ts';
import { ms } from '../sim-core/base/time.ts';
import { run } from '../sim-core/run/run.ts';
import type { RunSpec } from '../sim-core/spec/spec.ts';
import { watchStory } from '../sim-core/lesson/story.ts';
import { SCENARIOS } from './all.ts';

type Change = Partial<Pick<RunSpec, 'parameters' | 'interventions'>>;

/** Returns the story of a run, in event order. */
function getStory(id: string, variant: string, seed: number, change: Change = {}): string {
  const scenario = SCENARIOS.find(({ lesson }) => lesson.id === id)!;
  const { story } = scenario.lesson.variants.find((one) => one.id === variant)!;
  const watch = watchStory(story);
  const spec = { scenario: id, variant, seed, parameters: {}, interventions: [], ...change };
  const { verdicts } = run(scenario, spec, { recorder: { event: watch.see } });
  const events = watch.found(verdicts);
  const beats = story.map(({ text }, beat) => ({ text, event: events[beat]! }));
  const inOrder = beats.filter(({ event }) => event >= 0).sort((a, b) => a.event - b.event);
  return inOrder.map(({ text }) => text).join('\n');
}

function crashAt(node: string, at: number): Change {
  const fault = { type: 'crash', node, unsynced: 'lost' } as const;
  const crash: Intervention = { do: 'fault', at: ms(at), fault };
  return { interventions: [crash] };
}

describe('a story says', () => {
  it.each([
    ['store/one-copy', 'two-copies', 6, {}, 'there are two copies again'],
    ['store/put-as-lock', 'expiry-and-remove-if', 39, {}, 'A has crashed, and B gets the lock'],
    ['store/put-as-lock', 'expiry-and-remove-if', 39, {}, 'B learns that it lost the lock'],
    ['store/last-seat', 'look-think-update', 2, {}, 'B also books'],
    ['store/last-seat', 'put-answer-lost', 2, {}, 'A has booked the seat, but the reply'],
    ['store/aba', 'value-only', 6, {}, 'A reads *sedan*, which is not'],
    ['kvs/stale-follower', 'plain-get', 1, { parameters: { far: 200 } }, 'still gets *old*'],
    [
      'kvs/replacement-updates',
      'appended',
      1,
      { parameters: { think: 0 } },
      'The scheduler restarts',
    ],
    [
      'raft/leader-in-the-minority',
      'keeps-on',
      1,
      { parameters: { wall: 100 } },
      'an ack after all',
    ],
  ])('%s, %s, seed %i, %o: %s', (id, variant, seed, change: Change, words) => {
    expect(getStory(id, variant, seed, change)).toContain(words);
  });
});

describe('a story does not say', () => {
  it.each([
    ['store/one-copy', 'two-copies', 1, {}, 'there are two copies again'],
    ['store/aba', 'value-only', 6, {}, 'A reads *roadster* and starts'],
    ['raft/replication', 'after-one', 3, crashAt('A', 330), 'Leader {node} crashes'],
    ['raft/leader-in-the-minority', 'keeps-on', 1, crashAt('A', 420), 'S1 appends'],
    ['raft/leader-in-the-minority', 'keeps-on', 26, { parameters: { wall: 250 } }, 'they elect'],
  ])('%s, %s, seed %i, %o: %s', (id, variant, seed, change: Change, words) => {
    expect(getStory(id, variant, seed, change)).not.toContain(words);
    expect(getStory(id, variant, seed, change)).not.toBe('');
  });
});
