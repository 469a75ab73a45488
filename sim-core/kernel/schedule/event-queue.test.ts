import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { at } from '../../base/time.ts';
import { EventQueue, type QueueEntry } from './event-queue.ts';
import { ACTION_CLASS } from './scheduler.ts';

describe('the event queue', () => {
  it('returns entries in the same order regardless of insertion order', async () => {
    await fc.assert(
      fc.property(entries, fc.iterator(fc.nat()), (items, rng) => {
        expect(takeAll(shuffle(items, rng))).toEqual(takeAll(items));
      }),
    );
  });

  it('returns every entry once, in time order', async () => {
    await fc.assert(
      fc.property(entries, (items) => {
        const order = takeAll(items);
        expect(order.toSorted()).toEqual(items.map(({ name }) => name).toSorted());
        const times = order.map((name) => items.find((entry) => entry.name === name)?.at ?? 0);
        expect(times).toEqual(times.toSorted((a, b) => a - b));
      }),
    );
  });

  it('lists pending entries in the order that take returns them', async () => {
    await fc.assert(
      fc.property(entries, (items) => {
        const queue = createQueue(items);
        expect(queue.pending().map(({ name }) => name)).toEqual(takeAll(items));
        expect(queue.earliest()).toBe(queue.take()?.at ?? null);
      }),
    );
  });

  it('skips cancelled and removed entries', async () => {
    await fc.assert(
      fc.property(entries, fc.nat(), fc.nat(), (items, first, second) => {
        fc.pre(items.length > 1);
        const fresh = items.map((entry) => ({ ...entry }));
        const queue = createQueue(fresh);
        const gone = fresh[first % fresh.length]!;
        gone.cancelled = true;
        const rest = fresh.filter((entry) => entry !== gone);
        const removed = rest[second % rest.length]!;
        queue.remove(removed);
        expect(drain(queue)).toEqual(takeAll(rest.filter((entry) => entry !== removed)));
        expect(queue.earliest()).toBeNull();
      }),
    );
  });

  it('breaks ties by class, target, source, number, copy and name, in this order', () => {
    const tie = entry({
      class: ACTION_CLASS.delivery,
      target: 1,
      source: 1,
      seq: 1,
      copy: 1,
      name: 'm',
    });
    const before: Partial<QueueEntry<null>>[] = [
      { class: ACTION_CLASS.fault, target: 9, name: 'a fault' },
      { target: 0, source: 9, name: 'to an earlier node' },
      { source: 0, seq: 9, name: 'from an earlier node' },
      { seq: 0, copy: 9, name: 'sent earlier' },
      { copy: 0, name: 'the original copy' },
      { name: 'a name' },
    ];
    for (const one of before) {
      const first = { ...tie, ...one };
      expect(takeAll([tie, first])).toEqual([first.name, 'm']);
      expect(takeAll([first, tie])).toEqual([first.name, 'm']);
    }
    const later = { ...tie, at: at(2), class: ACTION_CLASS.fault, name: 'a' };
    expect(takeAll([later, tie])).toEqual(['m', 'a']);
  });

  it('orders faults, then starts, then deliveries, then timers', () => {
    const { fault, start, delivery, timer } = ACTION_CLASS;
    expect([fault, start, delivery, timer]).toEqual([0, 1, 2, 3]);
  });

  it('throws when removing an entry that is not queued', () => {
    expect(() => new EventQueue<null>().remove(entry({}))).toThrow('only a queued entry');
  });
});

/** Small value ranges produce many ties. Names are unique. */
const entries = fc
  .array(
    fc.record({
      at: fc.nat(2).map(at),
      class: fc.nat(3),
      target: fc.nat(1),
      source: fc.nat(1),
      seq: fc.nat(1),
      copy: fc.nat(1),
    }),
    { maxLength: 24 },
  )
  .map((items) => items.map((one, index) => entry({ ...one, name: `#${index % 10}${index}` })));

function entry(fields: Partial<QueueEntry<null>>): QueueEntry<null> {
  const plain = { at: at(1), class: 0, target: 0, source: 0, seq: 0, copy: 0, name: '' };
  return { ...plain, action: null, cancelled: false, ...fields };
}

function createQueue(items: readonly QueueEntry<null>[]): EventQueue<null> {
  const queue = new EventQueue<null>();
  for (const one of items) queue.add(one);
  return queue;
}

function takeAll(items: readonly QueueEntry<null>[]): string[] {
  return drain(createQueue(items));
}

function drain(queue: EventQueue<null>): string[] {
  const names: string[] = [];
  for (let next = queue.take(); next; next = queue.take()) names.push(next.name);
  return names;
}

function shuffle<T>(list: readonly T[], rng: Iterator<number>): T[] {
  const left = [...list];
  const result: T[] = [];
  while (left.length > 0) result.push(...left.splice(Number(rng.next().value) % left.length, 1));
  return result;
}
