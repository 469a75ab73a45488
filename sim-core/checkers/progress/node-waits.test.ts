import { describe, expect, it } from 'vitest';
import {
  begins,
  caused,
  crashes,
  delivers,
  duplicates,
  ends,
  sends,
  reports,
} from '../../testing/request-events.ts';
import { event, type EventBuilder } from '../../testing/event-builder.ts';
import { awaits, has, resumes, wants } from '../../testing/waiting.ts';
import { NodeWaits } from './node-waits.ts';

const timer = { node: 'A', part: 'client', type: 'patience', peerPart: 'waiting' };
const sets = event('timerSet', timer);
const THREAD = ['wants', 'holds'] as const;
const SHARE = { resource: 'x', mode: 'shared' } as const;
const ask = sends('B', 'A', 'B#1');

describe('a node waits', () => {
  it.each<[string, EventBuilder[], string]>([
    ['a response', [begins('A', 'A#1')], 'a response to its put of car (begun at 0 ms)'],
    ['a timer', [sets], 'its timer patience (for 0.001 ms)'],
    ['a reply to a blocking call', [awaits('A', 'A#1', 'B')], "B's reply to A#1 (for 0.001 ms)"],
    ['a lock', [wants('A', 'x')], 'x (for 0.001 ms)'],
    ['a message', [ask], 'ask from B (for 0.001 ms)'],
    [
      'space on a link',
      [event('blocked', { node: 'A', peer: 'B', why: 'full' })],
      'space on its link to B (for 0.001 ms)',
    ],
    [
      'an input',
      [event('blocked', { node: 'A', data: { state: 'asking' } })],
      'an input in state asking (for 0.001 ms)',
    ],
    [
      'its own work',
      [event('take', { node: 'A', part: 'p', type: 'get' })],
      'the end of its work on get (begun at 0 ms)',
    ],
    [
      'several things',
      [sets, ask, wants('A', 'x')],
      'x (for 0.001 ms), its timer patience (for 0.003 ms) and ask from B (for 0.002 ms)',
    ],
    [
      'many messages',
      [ask, ask, ask, ask, ask],
      `${[5, 4, 3].map((n) => `ask from B (for 0.00${n} ms)`).join(', ')} and 2 more messages`,
    ],
  ])('for %s', (_, story, what) => {
    expect(describeAfter([...story, note])).toBe(`A waited for ${what}`);
  });

  it.each<[string, EventBuilder[]]>([
    ['its call completes', [begins('A', 'A#1'), ends('A', 'A#1')]],
    ['its timer fires', [sets, event('timerFired', timer)]],
    ['its timer is cancelled', [sets, event('timerCancelled', timer)]],
    ['its blocking call returns', [awaits('A', 'A#1', 'B'), resumes('A', 'A#1')]],
    ['its lock is granted', [wants('A', 'x'), has('A', 'x')]],
    [
      'its thread gets the lock',
      [...THREAD.map((fact) => reports('A', { fact, ...SHARE, by: 'A/t' }))],
    ],
    [
      'the wait belongs to another node',
      [reports('A', { fact: 'wants', resource: 'x', mode: 'shared', by: 'B' })],
    ],
    ['the message arrives', [ask, delivers(0, 'A')]],
    ['the message is lost', [ask, caused(event('lose', { node: 'A' }), 0)]],
    [
      'its work is done',
      [
        event('take', { node: 'A', part: 'p', type: 'get' }),
        event('step', { node: 'A', part: 'p' }),
      ],
    ],
    ['the waiting instance closes', [sets, event('close', { node: 'A', peerPart: 'client' })]],
  ])('for nothing if %s', (_, story) => {
    expect(describeAfter(story)).toBe('A waited for nothing');
  });

  it('for a resource that one of its threads wants', () => {
    const thread = reports('A', { fact: 'wants', ...SHARE, by: 'A/t' });
    expect(describeAfter([thread])).toBe('A waited for x (for 0 ms)');
  });

  it('for a duplicate of a delivered message', () => {
    const story = [ask, delivers(0, 'A'), duplicates(0, 'B', 'A', 'B#1')];
    expect(describeAfter(story)).toBe('A waited for ask from B (for 0 ms)');
    expect(describeAfter([...story, delivers(0, 'A', 1)])).toBe('A waited for nothing');
  });

  it('for a held message, and names the obstacle', () => {
    const held = { node: 'A', peer: 'B', type: 'ask', why: 'partition' };
    const delayed = (by: number | null) => caused(event('delay', { ...held, data: { by } }), 0);
    expect(describeAfter([ask, delayed(null)])).toBe(
      'A waited for ask from B, held back by a partition (for 0.001 ms)',
    );
    expect(describeAfter([ask, delayed(5)])).toBe('A waited for ask from B (for 0.001 ms)');
  });

  it('for a response even after the kernel closes its operations at the end', () => {
    expect(describeAfter([begins('A', 'A#1'), caused(ends('A', 'A#1', 'info'), 0)])).toContain(
      'put of car',
    );
    expect(describeAfter([begins('A', 'A#1'), caused(ends('A', 'A#1', 'info'), -1)])).toContain(
      'nothing',
    );
  });
});

describe('a node is idle', () => {
  it('while it is down, and loses its waits when it restarts', () => {
    const story = [sets, begins('A', 'A#1'), ask, crashes('A')];
    expect(describeAfter(story)).toBe('A had been down since 0.003 ms');
    expect(describeAfter([...story, event('restart', { node: 'A' })])).toBe(
      'A waited for ask from B (for 0.002 ms)',
    );
  });

  it('while it is paused, and keeps its waits when it resumes', () => {
    const story = [sets, event('pause', { node: 'A' })];
    expect(describeAfter(story)).toBe('A had been paused since 0.001 ms');
    expect(describeAfter([...story, event('resume', { node: 'A' })])).toContain(
      'its timer patience',
    );
  });
});

const note = event('note', { node: 'B' });

function describeAfter(story: readonly EventBuilder[]): string {
  const waits = new NodeWaits();
  story.forEach((build, index) => waits.see(build(index)));
  return waits.text('A');
}
