/** Tests of connection breaks, notifications and reconnects. */
import { describe, expect, it } from 'vitest';
import { ms } from '../../base/time.ts';
import { crash, heal, partition, restart, type Fault } from '../../network/faults.ts';
import type { Network, Rule } from '../../network/rules.ts';
import { pal } from '../../network/testing/pals.ts';
import { formatEvents, runTiny } from '../../testing/tiny.ts';
import type { Intervention } from '../schedule/interventions.ts';
import { at, type TimedFault } from '../schedule/script.ts';

const slow: Rule = { type: 'latency', latency: { shape: 'fixed', micros: ms(5) } };

describe('a connection', () => {
  const network: Network = { links: 'ordered', rules: [slow] };

  it('that was never used does not break', () => {
    const reset: Fault = { type: 'reset', between: ['A', 'B'] };
    const by: Intervention = { do: 'fault', at: 5, fault: reset };
    const run = runTiny({ nodes: [pal('A'), pal('B')], network, interventions: [by] });
    expect(formatEvents(run.events, 'linkDown', 'linkUp')).toEqual([]);
    expect(run.outcome.acted.size).toBe(0);
  });

  it('to a crashed node reconnects when the node restarts', () => {
    const nodes = [pal('A', ['5 B a', '30 B b']), pal('B')];
    const script = [at(ms(1), crash('B')), at(ms(20), restart('B'))];
    const { events } = runTiny({ nodes, network, script });
    expect(formatEvents(events, 'lose', 'linkUp', 'deliver')).toEqual([
      '5000 B/album lose a reset',
      '20000 A/ linkUp',
      '20000 B/ linkUp',
      '35000 B/album deliver b',
    ]);
  });

  it('to a crashed node is reported as broken to the first sender', () => {
    const nodes = [pal('A', ['5 B a', '6 B b']), pal('B')];
    const { events } = runTiny({ nodes, network, script: [at(ms(1), crash('B'))] });
    expect(formatEvents(events, 'linkDown', 'lose')).toEqual([
      '5000 A/ linkDown',
      '5000 B/album lose a reset',
      '6000 B/album lose b reset',
    ]);
    const down = events.find(({ kind }) => kind === 'linkDown');
    expect(events.find(({ type }) => type === 'link.down')?.cause).toBe(down?.index);
  });

  it('between two crashed nodes notifies neither, and reconnects after restart', () => {
    const nodes = [pal('A', ['0 B a']), pal('B')];
    const script = [
      at(ms(1), crash('A')),
      at(ms(2), crash('B')),
      at(ms(3), restart('A')),
      at(ms(9), restart('B')),
    ];
    const { events } = runTiny({ nodes, network, script });
    expect(formatEvents(events, 'linkDown', 'linkUp')).toEqual([
      '1000 B/ linkDown',
      '9000 A/ linkUp',
      '9000 B/ linkUp',
    ]);
  });

  it('records why it broke, so that the light cone is complete', () => {
    const nodes = [pal('A', ['0 B a']), pal('B')];
    const { events } = runTiny({ nodes, network, script: [at(ms(1), crash('B'))] });
    const [down] = events.filter(({ kind }) => kind === 'linkDown');
    expect(events[down?.cause ?? -1]?.kind).toBe('crash');
    const notification = events.find(({ type }) => type === 'link.down');
    expect(events[notification?.cause ?? -1]).toBe(down);
  });

  it('breaks after stalling for the full timeout, and no sooner', () => {
    const timeout: Rule = { type: 'connection', connect: { low: 0, high: 0 }, patience: ms(20) };
    const held: Network = { links: 'ordered', rules: [slow, timeout] };
    const nodes = [pal('A', ['0 B a', '30 B b']), pal('B', ['9 A c'])];
    const healAt = (time: number) => {
      const script = [at(ms(1), partition(['A'], ['B'])), at(ms(time), heal())];
      return formatEvents(runTiny({ nodes, network: held, script }).events, 'linkDown', 'deliver');
    };
    // The message is held from 5 ms on.
    expect(healAt(24)).toEqual([
      '24000 A/album deliver c',
      '24000 B/album deliver a',
      '35000 B/album deliver b',
    ]);
    expect(healAt(26)).toEqual([
      '25000 A/ linkDown',
      '25000 B/ linkDown',
      '35000 B/album deliver b',
    ]);
  });

  it('that resumes in one direction can still time out in the other', () => {
    const timeout: Rule = { type: 'connection', connect: { low: 0, high: 0 }, patience: ms(20) };
    const held: Network = { links: 'ordered', rules: [slow, timeout] };
    const nodes = [pal('A', ['0 B a']), pal('B', ['9 A c'])];
    const script: TimedFault[] = [
      at(0, { type: 'clog', from: 'A' }),
      at(0, { type: 'clog', from: 'B' }),
      at(ms(20), { type: 'unclog', from: 'A' }),
    ];
    const { events } = runTiny({ nodes, network: held, script });
    expect(formatEvents(events, 'delay', 'linkDown', 'deliver', 'lose')).toEqual([
      '5000 B/album delay a clog',
      '14000 A/album delay c clog',
      '20000 B/album deliver a',
      '34000 A/ linkDown',
      '34000 B/ linkDown',
      '34000 A/album lose c reset',
    ]);
  });
});

describe('liveness mode', () => {
  it('immediately reconnects a broken connection in the core', () => {
    const slowConnect: Rule = {
      type: 'connection',
      connect: { low: ms(500), high: ms(500) },
      patience: 1,
    };
    const { events } = runTiny({
      nodes: [pal('A', ['0 B,C a', '60 B,C b']), pal('B'), pal('C')],
      network: { links: 'ordered', rules: [slow, slowConnect] },
      script: [
        at(ms(10), { type: 'reset', between: ['A', 'B'] }),
        at(ms(10), { type: 'reset', between: ['A', 'C'] }),
        at(ms(30), { type: 'liveness', core: ['B', 'A'] }),
      ],
    });
    expect(formatEvents(events, 'linkUp', 'deliver', 'lose')).toEqual([
      '5000 B/album deliver a',
      '5000 C/album deliver a',
      '30000 A/ linkUp',
      '30000 B/ linkUp',
      '60000 C/album lose b reset',
      '65000 B/album deliver b',
      '510000 A/ linkUp',
      '510000 C/ linkUp',
    ]);
  });

  it('ignores interventions on messages', () => {
    const { events, outcome } = runTiny({
      nodes: [pal('A', ['0 B a', '20 B a']), pal('B')],
      network: { links: 'unordered', rules: [slow] },
      script: [at(ms(10), { type: 'liveness', core: ['A', 'B'] })],
      interventions: [0, 1].map((n) => ({
        ...({ do: 'drop', from: 'A', to: 'B', type: 'a', n, copy: 0 } as const),
      })),
    });
    expect(formatEvents(events, 'deliver', 'lose')).toEqual([
      '5000 B/album lose a you',
      '25000 B/album deliver a',
    ]);
    expect(outcome.acted.size).toBe(1);
  });

  it('delivers held messages in the core and unblocks their senders', () => {
    const full: Rule = { type: 'capacity', messages: 1, whenFull: 'block sender' };
    const { events } = runTiny({
      nodes: [pal('A', ['0 B a', '1 B b', '2 B c']), pal('B')],
      network: { links: 'unordered', rules: [slow, full] },
      script: [at(0, { type: 'clog' }), at(ms(30), { type: 'liveness', core: ['B', 'A'] })],
    });
    expect(formatEvents(events, 'deliver')).toEqual([
      '30000 B/album deliver a',
      '35000 B/album deliver b',
      '35000 B/album deliver c',
    ]);
  });
});
