import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ms } from '../../base/time.ts';
import type { ScriptedFault, TimedFault } from '../../kernel/script.ts';
import type { Rule } from '../../network/rules.ts';
import { gossips, anyGossip } from '../../testing/gossip.ts';
import { pingPong } from '../../testing/ping-pong.ts';
import { begins, caused, crashes, ends, executes } from '../../testing/request-events.ts';
import { runTiny, type TinyWorld } from '../../testing/tiny.ts';
import { event, judgeEvents, type EventBuilder } from '../../testing/event-builder.ts';
import { createMonitors, type ClaimInfo, type Verdict } from '../claim.ts';
import { converges, type ConvergenceOptions, type SettledCondition } from './converges.ts';

const WORDS: ClaimInfo = {
  name: 'converges',
  kind: 'eventually',
  sentence: 'After a core is healed, its clients get responses.',
  source: 'TigerBeetle, VOPR: liveness mode',
};

const healed = event('liveness', { data: { core: ['A', 'S'] } });

function verdict(story: readonly EventBuilder[], convergence?: ConvergenceOptions, cut = false) {
  return judgeEvents(converges(WORDS, convergence), story, cut);
}

describe('convergence of a healed core', () => {
  it('holds if operations from before and after the healing complete', () => {
    const before = [begins('A', 'A#1'), healed, ends('A', 'A#1')];
    expect(verdict([...before, begins('A', 'A#2'), ends('A', 'A#2', 'fail')])).toEqual({
      outcome: 'holds',
      sentence: 'The core completed 2 operations after it was healed.',
      witness: [1],
      premises: 2,
    });
  });

  it('is violated by an open operation, and lists what each node waits for', () => {
    const timer = event('timerSet', { node: 'S', type: 'heartbeat' });
    const story = [crashes('T'), healed, timer, begins('A', 'A#1')];
    const each = [
      'A waited for a response to its put of car (begun at 0.003 ms)',
      'S waited for its timer heartbeat (for 0.001 ms)',
      'T had been down since 0 ms.',
    ];
    const what = "A's put of car, begun at 0.003 ms, got no response";
    const sentence = `${what}: ${each.join('; ')}`;
    expect(verdict(story)).toEqual({ outcome: 'violated', sentence, witness: [1, 3], premises: 1 });
    const closed = caused(ends('A', 'A#1', 'info'), 3);
    expect(verdict([...story, closed]).outcome).toBe('violated');
    expect(verdict(story, {}, true)).toMatchObject({ outcome: 'unknown', sentence });
  });

  it('is violated if a client gives up an operation begun after the healing', () => {
    const story = [healed, begins('A', 'A#1'), ends('A', 'A#1', 'info')];
    const { outcome, sentence, witness } = verdict(story);
    expect({ outcome, witness }).toEqual({ outcome: 'violated', witness: [0, 1, 2] });
    expect(sentence).toContain('got no response, and the client gave up at 0.002 ms: A waited for');
    expect(verdict([begins('A', 'A#1'), healed, ends('A', 'A#1', 'info')]).outcome).toBe('holds');
    // In a truncated run, only an operation that may still complete is unknown.
    expect(verdict(story, {}, true)).toEqual(verdict(story));
  });

  it('ignores other nodes, and operations of a client that crashed earlier', () => {
    expect(verdict([healed, begins('B', 'B#1')]).outcome).toBe('holds');
    expect(verdict([begins('A', 'A#1'), crashes('A'), healed]).outcome).toBe('holds');
  });

  it('allows the given time for a response', () => {
    const story = [begins('A', 'A#1'), healed, event('note', {}), event('note', {})];
    expect(verdict(story, { within: 2 }).outcome).toBe('violated');
    expect(verdict(story, { within: 3 }).outcome).toBe('holds');
    expect(verdict([healed, event('note', {}), ...story.slice(0, 1)], { within: 1 }).outcome).toBe(
      'holds',
    );
  });

  it('requires the settled condition', () => {
    const convergence = { settled: hits(1) };
    expect(verdict([healed, executes('S', 'r')], convergence)).toMatchObject({
      outcome: 'holds',
      sentence: 'The core completed 0 operations after it was healed, and it converged.',
      premises: 1,
    });
    expect(verdict([healed], convergence)).toMatchObject({
      outcome: 'violated',
      sentence: 'The ball was hit too seldom: A waited for nothing; S waited for nothing.',
      witness: [0],
    });
  });

  it('holds vacuously if nothing was healed', () => {
    expect(verdict([begins('A', 'A#1')])).toMatchObject({ outcome: 'holds', premises: 0 });
  });
});

describe('tiny worlds', () => {
  it('converge in gossip once all nodes are healed, whatever happened before', async () => {
    await fc.assert(
      fc.property(anyGossip(6), (tiny) => {
        const names = tiny.nodes.map(({ name }) => name);
        const heal: TimedFault = { at: ms(20), fault: { type: 'liveness', core: names } };
        const faultRules = tiny.network?.rules.filter(({ type }) => type !== 'latency') ?? [];
        const rules: Rule[] = [...faultRules, { type: 'latency', latency: FIXED }];
        const script = [...(tiny.script ?? []).filter(isBefore(ms(20))), heal];
        const [result] = run({ ...tiny, script, network: { links: 'unordered', rules } });
        expect(result).toMatchObject({ outcome: 'holds' });
      }),
      { numRuns: 40 },
    );
  });

  it('do not converge if the core calls a crashed node outside it', () => {
    const script: TimedFault[] = [
      { at: 100, fault: { type: 'crash', node: 'B' } },
      { at: 200, fault: { type: 'liveness', core: ['A'] } },
    ];
    const [result] = run({ nodes: gossips(['A', 'B'], 2), script });
    expect(result).toMatchObject({ outcome: 'violated' });
    expect(result?.sentence).toMatch(/^A's ask of news, begun at .* ms, got no response/);
    expect(result?.sentence).toContain('B had been down since 0.1 ms.');
  });

  it('converge in ping-pong unless the ball was lost before the healing', () => {
    const game = pingPong(5, { talks: true });
    const heal: TimedFault = { at: 100, fault: { type: 'liveness', core: ['A', 'B'] } };
    const partition: TimedFault = {
      at: 0,
      fault: { type: 'partition', wall: { type: 'groups', groups: [['A'], ['B']] } },
    };
    expect(run({ ...game, script: [heal] }, { settled: hits(10) })[0]).toMatchObject({
      outcome: 'holds',
      premises: 1,
    });
    const late = { ...heal, at: ms(10) };
    expect(run({ ...game, script: [partition, late] }, { settled: hits(10) })[0]).toMatchObject({
      outcome: 'violated',
      sentence: 'The ball was hit too seldom: A waited for nothing; B waited for nothing.',
    });
  });
});

const FIXED = { shape: 'fixed', micros: 1000 } as const;

function isBefore(moment: number) {
  return (one: ScriptedFault): boolean => 'at' in one && one.at < moment;
}

function hits(times: number): SettledCondition {
  return {
    otherwise: 'The ball was hit too seldom',
    watch() {
      let seen = 0;
      return {
        see({ kind }) {
          if (kind === 'fact') seen++;
        },
        holds: () => seen >= times,
      };
    },
  };
}

function run(tiny: TinyWorld, convergence?: ConvergenceOptions): Verdict[] {
  const { outcome, events } = runTiny(tiny);
  const monitors = createMonitors([converges(WORDS, convergence)]);
  for (const one of events) monitors.see(one);
  return monitors.verdicts({ events: events.length, cut: outcome.bound >= 0 });
}
