import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Choices } from '../base/random/choices.ts';
import { ratio } from '../base/random/integers.ts';
import { keyedRng } from '../base/random/rng.ts';
import { ms } from '../base/time.ts';
import {
  drawOffset,
  decideOutcome,
  messageRngKey,
  transmissionTime,
  drawTravelTime,
  type DeliveryOutcome,
  type DeliveryAttempt,
  type LinkConditions,
} from './delivery-outcome.ts';
import { withoutFaults, findConnectionSettings, resolveBehaviour } from './link-behaviour.ts';
import {
  indexInterventions,
  findIntervention,
  mayIntervene,
  type Envelope,
} from './intervention-index.ts';
import type { NetworkIntervention, MessageIntervention } from './interventions.ts';
import type { Latency, Network, Rule } from './rules.ts';

const link = { from: 'A', to: 'B' };
const attempt: DeliveryAttempt = { rngKey: 'A>B:ping', n: 0, attempts: 0 };
const always = ratio(1, 1);
const never = ratio(0, 1);
const lostPackets: Rule = { type: 'loss', chance: always };
const duplicated: Rule = { type: 'duplication', chance: always };

describe('on datagrams, a message', () => {
  it('passes if no rule applies', () => {
    expect(outcomeFor(datagrams())).toEqual({ type: 'pass' });
    expect(travel(datagrams(), throwingRng)).toBe(0);
  });

  it('can be lost, duplicated, dropped by a partition or held by a clog', () => {
    expect(outcomeFor(datagrams(lostPackets))).toEqual({ type: 'lose', why: 'loss' });
    expect(outcomeFor(datagrams(duplicated))).toEqual({ type: 'duplicate', why: '' });
    expect(outcomeFor(datagrams(), { partitioned: true })).toEqual({
      type: 'lose',
      why: 'partition',
    });
    expect(outcomeFor(datagrams(), { clogged: true })).toEqual(held('clog'));
    expect(outcomeFor(datagrams(), { partitioned: true, clogged: true })).toEqual(held('clog'));
  });

  it('gets its outcome from the first rule that hits', () => {
    expect(outcomeFor(datagrams(duplicated, lostPackets)).type).toBe('duplicate');
    expect(outcomeFor(datagrams(lostPackets, duplicated)).type).toBe('lose');
    expect(outcomeFor(datagrams({ type: 'loss', chance: never }, duplicated)).type).toBe(
      'duplicate',
    );
  });

  it('is not affected by a rule for another link', () => {
    expect(outcomeFor(datagrams({ ...lostPackets, to: 'C' }))).toEqual({ type: 'pass' });
    expect(outcomeFor(datagrams({ ...lostPackets, from: 'B' }))).toEqual({ type: 'pass' });
    expect(outcomeFor(datagrams({ ...lostPackets, from: 'A', to: 'B' })).type).toBe('lose');
  });
});

describe('on a connection, a message', () => {
  it('is retransmitted after 200 ms, with exponential backoff', () => {
    const waits = Array.from({ length: 12 }, (_, attempts) =>
      outcomeFor(connections(lostPackets), { attempts }),
    );
    const doubling = [200, 400, 800, 1600, 3200, 6400, 12_800, 25_600, 51_200, 102_400];
    expect(waits).toEqual([...doubling, 120_000, 120_000].map((wait) => retransmission(ms(wait))));
  });

  it('is held by a partition or a clog until that ends', () => {
    expect(outcomeFor(connections(), { partitioned: true })).toEqual(held('partition'));
    expect(outcomeFor(connections(), { clogged: true })).toEqual(held('clog'));
  });

  it('is never duplicated or reordered by the network', () => {
    const overtaken: Rule = { type: 'reordering', chance: always, by: { low: 9, high: 9 } };
    expect(outcomeFor(connections(duplicated))).toEqual({ type: 'pass' });
    expect(travel(connections(overtaken), throwingRng)).toBe(0);
    expect(travel(datagrams(overtaken), keyedRng(1))).toBe(9);
  });
});

describe('a connection', () => {
  it('is instant and never times out unless a rule names either direction', () => {
    const rule = { type: 'connection', connect: { low: 1, high: 2 }, patience: 3 } as const;
    const free = { connect: { low: 0, high: 0 }, patience: null };
    expect(findConnectionSettings([], 'A', 'B')).toEqual(free);
    expect(findConnectionSettings([{ ...rule, from: 'C' }], 'A', 'B')).toEqual(free);
    expect(findConnectionSettings([{ ...rule, from: 'B', to: 'A' }], 'A', 'B')).toMatchObject(rule);
    expect(findConnectionSettings([{ ...rule, from: 'C' }, rule], 'A', 'B')).toMatchObject(rule);
  });
});

describe('an intervention', () => {
  const drop: MessageIntervention = { do: 'drop', from: 'A', to: 'B', type: 'ping', n: 0, copy: 0 };
  const twice: MessageIntervention = { ...drop, do: 'duplicate' };
  const envelope: Envelope = { ...link, type: 'ping', n: 0, copy: 0, reply: false, applied: 0 };

  it('drops, delays or duplicates a message', () => {
    const by = (intervention: NetworkIntervention) => outcomeFor(datagrams(), { intervention });
    expect(by(drop)).toEqual({ type: 'lose', why: 'you' });
    expect(by({ ...drop, do: 'delay', by: 7 })).toEqual({ type: 'delay', why: 'you', by: 7 });
    expect(by({ ...drop, do: 'last' })).toEqual({ type: 'last' });
    expect(by(twice)).toEqual({ type: 'duplicate', why: 'you' });
  });

  it('that drops a message on a connection breaks the connection', () => {
    expect(outcomeFor(connections(), { intervention: drop })).toEqual({ type: 'reset' });
    expect(
      outcomeFor(connections(), { intervention: { do: 'loseReplies', from: 0, until: 1 } }).type,
    ).toBe('reset');
    expect(outcomeFor(connections(), { intervention: twice })).toEqual({
      type: 'duplicate',
      why: 'you',
    });
  });

  it('duplicates only messages that survive partitions and loss', () => {
    expect(outcomeFor(datagrams(lostPackets), { intervention: twice })).toEqual({
      type: 'lose',
      why: 'loss',
    });
    expect(outcomeFor(datagrams(), { intervention: twice, partitioned: true }).type).toBe('lose');
    expect(outcomeFor(connections(), { intervention: twice, partitioned: true }).type).toBe(
      'delay',
    );
  });

  it('takes priority over partitions, clogs and rules', () => {
    const circumstances = { intervention: drop, partitioned: true, clogged: true };
    expect(outcomeFor(datagrams(lostPackets), circumstances)).toEqual({ type: 'lose', why: 'you' });
  });

  it.each<Partial<Envelope>>([
    { from: 'C' },
    { to: 'C' },
    { type: 'pong' },
    { n: 1 },
    { copy: 1 },
    { applied: 1 },
  ])('ignores other messages: %j', (other) => {
    expect(findIntervention(indexInterventions([drop]), { ...envelope, ...other }, 0)).toBe(null);
    expect(findIntervention(indexInterventions([drop]), envelope, 0)).toBe(drop);
  });

  it('applies once, in spec order', () => {
    const delay: MessageIntervention = { ...drop, do: 'delay', by: 7 };
    const index = indexInterventions([delay, { ...drop, n: 1 }, drop]);
    const found = [0, 1, 2].map((acted) =>
      findIntervention(index, { ...envelope, applied: acted }, 0),
    );
    expect(found).toEqual([delay, drop, null]);
  });

  it('that delivers at a fixed time is not applied on arrival', () => {
    const index = indexInterventions([{ ...drop, do: 'deliver', at: 5 }]);
    expect(findIntervention(index, envelope, 5)).toBe(null);
    expect(mayIntervene(index, 'A', 'B')).toBe(false);
  });

  it('on replies drops only those in its interval and to its node', () => {
    const replyLoss: NetworkIntervention = { do: 'loseReplies', from: 10, until: 20, to: 'B' };
    const reply = { ...envelope, reply: true };
    const on = (one: Envelope, now: number) =>
      findIntervention(indexInterventions([twice, replyLoss]), one, now);
    expect([9, 10, 19, 20].map((now) => on(reply, now)?.do)).toEqual([
      'duplicate',
      'loseReplies',
      'loseReplies',
      'duplicate',
    ]);
    expect(on(envelope, 10)).toBe(twice);
    expect(on({ ...reply, to: 'C' }, 10)).toBe(null);
    expect(mayIntervene(indexInterventions([replyLoss]), 'C', 'B')).toBe(true);
    expect(mayIntervene(indexInterventions([replyLoss]), 'B', 'C')).toBe(false);
    expect(mayIntervene(indexInterventions([drop]), 'B', 'A')).toBe(false);
    expect(
      mayIntervene(indexInterventions([{ do: 'loseReplies', from: 0, until: 1 }]), 'B', 'C'),
    ).toBe(true);
  });
});

describe('the RNG', () => {
  it('is not used by a disabled fault or a fixed latency', () => {
    const defaultValue = { low: 5, high: 5 };
    const off: Rule[] = [
      { type: 'loss', chance: never },
      { type: 'duplication', chance: never },
      { type: 'reordering', chance: never, by: { low: 1, high: 2 } },
      { type: 'latency', latency: { shape: 'fixed', micros: 1000 } },
      { type: 'offset', range: defaultValue },
    ];
    expect(outcomeFor(datagrams(...off), { rng: throwingRng })).toEqual({ type: 'pass' });
    expect(travel(datagrams(...off), throwingRng)).toBe(1000);
    expect(drawOffset(linkBehaviour(datagrams(...off)), throwingRng, 'A>B')).toBe(5);
    expect(drawOffset(linkBehaviour(datagrams()), throwingRng, 'A>B')).toBe(0);
  });

  it('is not used on partitioned or clogged links, or to duplicate on TCP', () => {
    expect(outcomeFor(datagrams(lostPackets), { partitioned: true, rng: throwingRng }).type).toBe(
      'lose',
    );
    expect(outcomeFor(datagrams(lostPackets), { clogged: true, rng: throwingRng }).type).toBe(
      'delay',
    );
    expect(outcomeFor(connections(duplicated), { rng: throwingRng }).type).toBe('pass');
  });

  it('is keyed only by link, type and number', () => {
    const { asked: draws, rngKey } = recordingRng();
    const bimodal: Latency = {
      shape: 'bimodal',
      usual: { low: 0, high: 9 },
      tail: { low: 10, high: 19 },
      chance: always,
    };
    const rules: Rule[] = [
      { type: 'latency', latency: bimodal },
      { type: 'reordering', chance: always, by: { low: 1, high: 9 } },
    ];
    const third = { ...attempt, n: 3 };
    drawTravelTime(linkBehaviour(datagrams(...rules)), rngKey, third);
    outcomeFor(datagrams({ type: 'loss', chance: ratio(1, 2) }, duplicated), { rng: rngKey, n: 3 });
    drawOffset(
      linkBehaviour(datagrams({ type: 'offset', range: { low: 0, high: 9 } })),
      rngKey,
      'A>B',
    );
    expect(draws).toEqual([
      'latency A>B:ping 3',
      'tail A>B:ping 3',
      'reordering A>B:ping 3',
      'overtaken A>B:ping 3',
      'loss A>B:ping 3',
      'duplication A>B:ping 3',
      'offset A>B 0',
    ]);
  });

  it('uses a distinct key for every copy and retransmission', () => {
    const keys = [0, 1, 2].flatMap((copy) =>
      [0, 1, 2].map((attempts) => messageRngKey('A>B:ping', copy, attempts)),
    );
    expect(new Set(keys).size).toBe(9);
    expect(keys[0]).toBe('A>B:ping');
  });

  it('drops messages at the rule’s rate', () => {
    const quarter = datagrams({ type: 'loss', chance: ratio(1, 4) });
    const rng = keyedRng(4);
    let lost = 0;
    for (let n = 0; n < 8000; n++) if (outcomeFor(quarter, { rng, n }).type === 'lose') lost++;
    expect(Math.abs(lost - 2000)).toBeLessThan(155); // four standard deviations
  });

  it('draws the tail of a bimodal latency at the stated rate', () => {
    const latency: Latency = {
      shape: 'bimodal',
      usual: { low: 0, high: 10 },
      tail: { low: 100, high: 200 },
      chance: ratio(1, 4),
    };
    const network = datagrams({ type: 'latency', latency });
    const times = Array.from({ length: 8000 }, (_, n) => travel(network, keyedRng(4), n));
    const tail = times.filter((time) => time >= 100);
    expect(Math.abs(tail.length - 2000)).toBeLessThan(155);
    expect(Math.max(...times)).toBeLessThanOrEqual(200);
    expect(times.filter((time) => time > 10 && time < 100)).toEqual([]);
  });

  it('draws latencies within the bounds of their distribution', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.nat(10_000), fc.nat(10_000), (n, low, more) => {
        const uniform = { shape: 'uniform', low, high: low + more } as const;
        const tail = { shape: 'exponential', least: low, mean: more } as const;
        const of = (latency: Latency) =>
          travel(datagrams({ type: 'latency', latency }), keyedRng(1), n);
        expect(of(uniform)).toBeGreaterThanOrEqual(low);
        expect(of(uniform)).toBeLessThanOrEqual(low + more);
        expect(of(tail)).toBeGreaterThanOrEqual(low);
        expect(of(tail)).toBeLessThanOrEqual(low + 16 * more);
      }),
    );
  });

  it('uses the first latency rule that matches the link', () => {
    const rule = (micros: number, to: string): Rule => ({
      type: 'latency',
      latency: { shape: 'fixed', micros },
      to,
    });
    expect(travel(datagrams(rule(1, 'C'), rule(2, 'B'), rule(3, 'B')), throwingRng)).toBe(2);
  });
});

describe('a link', () => {
  it('is busy for the transmission time, rounded up to a microsecond', () => {
    expect(transmissionTime(1000, 1_000_000)).toBe(1000);
    expect(transmissionTime(1, 3)).toBe(333_334);
    expect(transmissionTime(0, 3)).toBe(0);
  });

  it('in a healed core keeps only its latency and bandwidth rules', () => {
    const slow: Rule[] = [
      { type: 'latency', latency: { shape: 'fixed', micros: 1 } },
      { type: 'offset', range: { low: 1, high: 2 } },
      { type: 'bandwidth', bytesPerSecond: 1 },
    ];
    const bad: Rule[] = [
      lostPackets,
      duplicated,
      { type: 'reordering', chance: always, by: { low: 0, high: 1 } },
      { type: 'capacity', messages: 1, whenFull: 'drop oldest' },
      { type: 'connection', connect: { low: 1, high: 1 }, patience: 1 },
    ];
    expect(withoutFaults([...bad, ...slow])).toEqual(slow);
  });
});

interface Circumstances {
  readonly n?: number;
  readonly attempts?: number;
  readonly partitioned?: boolean;
  readonly clogged?: boolean;
  readonly intervention?: NetworkIntervention;
  readonly rng?: Choices;
}

function outcomeFor(network: Network, circumstances: Circumstances = {}): DeliveryOutcome {
  const {
    partitioned = false,
    clogged = false,
    intervention = null,
    rng = keyedRng(1),
    ...overrides
  } = circumstances;
  const conditions: LinkConditions = {
    behaviour: linkBehaviour(network),
    partitioned,
    clogged,
  };
  return decideOutcome(conditions, intervention, rng, { ...attempt, ...overrides });
}

function travel(network: Network, rng: Choices, n = 0): number {
  return drawTravelTime(linkBehaviour(network), rng, { ...attempt, n });
}

function linkBehaviour({ links, rules }: Network) {
  return resolveBehaviour(links, rules, link);
}

function datagrams(...rules: readonly Rule[]): Network {
  return { links: 'unordered', rules };
}

function connections(...rules: readonly Rule[]): Network {
  return { links: 'ordered', rules };
}

function retransmission(by: number): DeliveryOutcome {
  return { type: 'delay', why: 'retransmission', by };
}

function held(why: 'clog' | 'partition'): DeliveryOutcome {
  return { type: 'delay', why, by: null };
}

const throwingRng: Choices = {
  u32(domain) {
    throw new Error(`unexpected draw of a ${domain}`);
  },
};

function recordingRng() {
  const draws: string[] = [];
  const rng: Choices = {
    u32(domain, key, counter) {
      draws.push(`${domain} ${key} ${counter}`);
      return domain === 'loss' ? 0xffffffff : 0;
    },
  };
  return { asked: draws, rngKey: rng };
}
