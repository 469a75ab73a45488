import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { anyGossip } from '../../testing/gossip.ts';
import { runTiny } from '../../testing/tiny.ts';
import {
  begins,
  delivers,
  duplicates,
  executes,
  loses,
  sends,
} from '../../testing/events/request-events.ts';
import type { EventBuilder } from '../../testing/events/event-builder.ts';
import { RequestLedger } from './requests.ts';

describe('the request ledger', () => {
  it('distinguishes requests from replies by their direction', () => {
    const [record] = ledger([
      begins('A', 'A#1'),
      sends('A', 'S1', 'A#1'),
      delivers(1, 'S1'),
      sends('S1', 'S2', 'A#1'),
      sends('S1', 'A', 'A#1'),
    ]);
    expect(record?.client).toBe('A');
    expect(record?.copies.map(({ direction }) => direction)).toEqual(['out', 'on', 'back']);
    expect(record?.copies.map(({ fate }) => fate)).toEqual(['delivered', 'underway', 'underway']);
  });

  it('treats the first sender as the client if no operation began', () => {
    const [record] = ledger([sends('S1', 'S2', 'r'), delivers(0, 'S2'), sends('S2', 'S1', 'r')]);
    expect(record).toMatchObject({ client: 'S1', asked: 0, operation: null });
  });

  it('tracks each copy of a message separately', () => {
    const [record] = ledger([
      sends('A', 'S', 'A#1'),
      delivers(0, 'S'),
      duplicates(0, 'A', 'S', 'A#1'),
      loses(0, 'partition', 1),
    ]);
    expect(record?.copies.map(({ sent, fate, why }) => [sent, fate, why])).toEqual([
      [0, 'delivered', ''],
      [0, 'lost', 'partition'],
    ]);
  });

  it('does not attribute an execution to a message for another request', () => {
    const [, other] = ledger([sends('A', 'S', 'A#1'), delivers(0, 'S'), executes('S', 'B#1', 1)]);
    expect(other?.executed).toMatchObject([{ node: 'S', trigger: null }]);
  });

  it('agrees with the event counts of random gossip runs', async () => {
    await fc.assert(
      fc.property(anyGossip(3), (tiny) => {
        const { events } = runTiny(tiny);
        const requests = new RequestLedger();
        for (const event of events) requests.see(event);
        for (const { request, copies, executed, client, operation } of requests.all) {
          const about = events.filter((event) => event.request === request);
          const of = (kind: string) => about.filter((event) => event.kind === kind).length;
          expect(copies.length).toBe(of('send') + of('duplicate'));
          expect(copies.filter(({ fate }) => fate === 'delivered').length).toBe(of('deliver'));
          expect(copies.filter(({ fate }) => fate === 'lost').length).toBe(of('lose'));
          // A talker executes a request every time that it is delivered.
          const delivered = copies.filter(
            ({ direction, fate }) => direction === 'out' && fate === 'delivered',
          );
          expect(executed.map(({ trigger }) => trigger)).toEqual(
            delivered.toSorted((a, b) => a.decided - b.decided),
          );
          expect(operation?.node).toBe(client);
        }
      }),
      { numRuns: 40 },
    );
  });
});

function ledger(builders: readonly EventBuilder[]) {
  const requests = new RequestLedger();
  builders.forEach((build, index) => void requests.see(build(index)));
  return requests.all;
}
