/** Tests of link capacity and bandwidth. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ms } from '../../base/time.ts';
import { crash, type Fault } from '../../network/faults.ts';
import type { Network, Rule, WhenFull } from '../../network/rules.ts';
import { pal, type Letter } from '../../network/testing/pals.ts';
import { formatEvents, runTiny, type ObservedRun } from '../../testing/tiny.ts';
import { runTinyTwice } from '../../testing/twice.ts';
import type { TraceEvent } from '../events/event.ts';
import { at } from '../schedule/script.ts';

const slow: Rule = { type: 'latency', latency: { shape: 'fixed', micros: ms(5) } };
const links = fc.constantFrom('ordered', 'unordered');
const letter = fc
  .tuple(fc.nat(40), fc.constantFrom('a', 'b', 'c'), fc.integer({ min: 1, max: 3 }))
  .map(([time, type, times]): Letter => `${time} B ${type}*${times}`);
const anyLetters = fc.array(letter, { maxLength: 6 });

describe('a link with limited capacity', () => {
  const anyFull = fc.constantFrom<WhenFull>('drop newest', 'drop oldest', 'block sender');

  it('never has more messages in flight than its capacity', async () => {
    await fc.assert(
      fc.property(
        anyFull,
        links,
        fc.integer({ min: 1, max: 4 }),
        anyLetters,
        (full, link, limit, letters) => {
          const capacity: Rule = { type: 'capacity', messages: limit, whenFull: full };
          const nodes = [pal('A', letters), pal('B')];
          const { events } = runTinyTwice({
            nodes,
            network: { links: link, rules: [slow, capacity] },
          });
          let inFlight = 0;
          for (const { kind, peer } of events.filter(
            ({ kind }) => kind === 'send' || kind === 'deliver' || kind === 'lose',
          )) {
            const out = kind === 'send' ? peer === 'B' : peer === 'A';
            if (out) inFlight += kind === 'send' ? 1 : -1;
            // The send is recorded before the loss of the message that it evicts.
            expect(inFlight).toBeLessThanOrEqual(full === 'block sender' ? limit : limit + 1);
          }
          expect(inFlight).toBe(0);
        },
      ),
    );
  });

  it('that blocks its sender loses nothing and preserves send order', async () => {
    await fc.assert(
      fc.property(links, fc.integer({ min: 1, max: 4 }), anyLetters, (links, messages, letters) => {
        const capacity: Rule = { type: 'capacity', messages, whenFull: 'block sender' };
        const nodes = [pal('A', letters), pal('B')];
        const held = runTinyTwice({ nodes, network: { links, rules: [slow, capacity] } });
        const free = runTiny({ nodes, network: { links, rules: [slow] } });
        expect(eventTypes(held, 'send')).toEqual(eventTypes(free, 'send'));
        expect(eventTypes(held, 'deliver').toSorted()).toEqual(
          eventTypes(free, 'deliver').toSorted(),
        );
        expect(eventTypes(held, 'blocked')).toHaveLength(eventTypes(held, 'unblocked').length);
      }),
    );
  });

  it('unblocks a sender when the connection breaks, and forgets a crashed one', () => {
    const capacity: Rule = { type: 'capacity', messages: 1, whenFull: 'block sender' };
    const network: Network = { links: 'ordered', rules: [slow, capacity] };
    const nodes = [pal('A', ['0 B a', '1 B b', '2 B c']), pal('B')];
    const reset: Fault = { type: 'reset', between: ['A', 'B'] };
    const broken = runTiny({ nodes, network, script: [at(ms(3), reset)] });
    expect(formatEvents(broken.events, 'send', 'lose', 'deliver')).toEqual([
      '0 A/pen send a',
      '3000 B/album lose a reset',
      // The sender resumes before the reconnect, even though reconnecting takes no time.
      '3000 A/pen send b',
      '3000 B/album lose b reset',
      '3000 A/pen send c',
      '3000 B/album lose c reset',
    ]);
    const crashed = runTiny({ nodes, network, script: [at(ms(3), crash('A'))] });
    expect(formatEvents(crashed.events, 'send', 'deliver')).toEqual(['0 A/pen send a']);
  });
});

describe('a link with limited bandwidth', () => {
  it('transmits messages one at a time', async () => {
    await fc.assert(
      fc.property(anyLetters, fc.integer({ min: 1, max: 9 }), (letters, kilobytes) => {
        const bandwidth: Rule = { type: 'bandwidth', bytesPerSecond: kilobytes * 1000 };
        const nodes = [pal('A', letters), pal('B')];
        const { events } = runTinyTwice({
          nodes,
          network: { links: 'unordered', rules: [bandwidth] },
        });
        const times = events.filter(({ kind, node }) => kind === 'deliver' && node === 'B');
        // "{}" plus a one-character type is three bytes.
        const each = Math.ceil(3000 / kilobytes);
        times.forEach((event, i) => {
          const before = times[i - 1];
          if (before) expect(event.at - before.at).toBeGreaterThanOrEqual(each);
        });
      }),
    );
  });

  it('unblocks a sender when a rule change makes room', () => {
    const full: Rule = { type: 'capacity', messages: 1, whenFull: 'block sender' };
    const run = runTiny({
      nodes: [pal('A', ['5 B a*3']), pal('B')],
      network: { links: 'unordered', rules: [slow] },
      script: [
        at(0, { type: 'clog' }),
        at(0, { type: 'weather', rules: [full] }),
        at(ms(20), { type: 'weather', rules: [] }),
        at(ms(90), { type: 'unclog' }),
      ],
    });
    expect(formatEvents(run.events, 'send', 'blocked', 'unblocked')).toEqual([
      '5000 A/pen send a',
      '5000 A/pen blocked full',
      '20000 A/pen unblocked full',
      '20000 A/pen send a',
      '20000 A/pen send a',
    ]);
  });

  it('discards its backlog when the connection breaks', () => {
    const rules: Rule[] = [{ type: 'bandwidth', bytesPerSecond: 1000 }];
    const nodes = [pal('A', ['0 B a*9', '8 B z']), pal('B')];
    const reset: Fault = { type: 'reset', between: ['A', 'B'] };
    const run = runTiny({
      nodes,
      network: { links: 'ordered', rules },
      script: [at(ms(7), reset)],
    });
    expect(formatEvents(run.events, 'deliver')).toEqual([
      '3000 B/album deliver a',
      '6000 B/album deliver a',
      '11000 B/album deliver z',
    ]);
  });
});

function eventTypes({ events }: ObservedRun, kind: TraceEvent['kind']): string[] {
  return events.filter((event) => event.kind === kind).map(({ type }) => type);
}
