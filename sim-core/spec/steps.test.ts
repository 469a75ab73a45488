/** Step-by-step runs: their events, timing, end reason and links. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { SCENARIOS } from '../../scenarios/store/scenarios.ts';
import { ms } from '../base/time.ts';
import { at } from '../kernel/schedule/script.ts';
import { crashAfter } from '../testing/crash-after.ts';
import { crash, heal, isolate, restart } from '../network/faults.ts';
import { anySteps } from '../testing/any-intervention.ts';
import { pingPong } from '../testing/ping-pong.ts';
import { runTiny, type TinyWorld } from '../testing/tiny.ts';
import { writeLink } from './link.ts';
import { prepareRun } from '../run/prepare.ts';
import { run } from '../run/run.ts';
import { parseInterventions, parseLink } from './schema.ts';
import type { RunSpec, Step, Steps } from './spec.ts';
import { withSteps } from './steps.ts';
import { describeNotApplied } from '../lesson/words/describe-fault.ts';

const SERVE = { take: 'A>B:ball#0~0' };
const RETURN = { take: 'B>A:ball#0~0' };
const TWO_MS = { type: 'latency', latency: { shape: 'fixed', micros: ms(2) } } as const;
const ALWAYS = { num: 1, of: 1 };

/**
 * Runs ping-pong with these steps, and lists the notable events with their times in milliseconds.
 */
function rally(
  steps: readonly Step[],
  more: Partial<TinyWorld> = {},
  options: Partial<Steps> = {},
) {
  const { events, outcome } = runTiny({
    ...pingPong(2),
    network: { links: 'unordered', rules: [TWO_MS] },
    interventions: [{ do: 'steps', steps, ...options }],
    ...more,
  });
  const shown = events.filter(({ kind }) => !['start', 'step', 'send', 'weather'].includes(kind));
  return { outcome, told: shown.map(({ kind, node, at }) => `${kind} ${node} ${at / 1000}`) };
}

describe('a step-by-step run', () => {
  it('takes each step when it is due, and stops after the last', () => {
    const { told: log, outcome } = rally([SERVE, RETURN]);
    expect(log).toEqual(['deliver B 2', 'deliver A 4']);
    expect(outcome).toMatchObject({ ended: 'steps', followed: { pending: ['A>B:ball#1~0'] } });
  });

  it('delays a step to its given time, but never takes it early', () => {
    const steps = [
      { ...SERVE, at: ms(7) },
      { ...RETURN, at: ms(8) },
    ];
    expect(rally(steps).told).toEqual(['deliver B 7', 'deliver A 9']);
  });

  it('injects a fault 1 ms after the previous step, or at its given time', () => {
    const steps = [SERVE, { fault: crash('B') }, { fault: restart('B'), at: ms(9) }, RETURN];
    const { told: log, outcome } = rally(steps);
    expect(log).toEqual(['deliver B 2', 'crash B 3', 'restart B 9', 'deliver A 9']);
    expect(outcome.followed?.taken.map((one) => one?.late)).toEqual([0, 0, 0, ms(5)]);
  });

  it('lets a step’s delivery outcome override a partition', () => {
    const partition = { fault: isolate('B') };
    expect(rally([{ ...SERVE, fate: 'lose' }]).told).toEqual(['lose B 2']);
    expect(rally([{ ...SERVE, fate: 'duplicate' }]).told).toEqual(['deliver B 2', 'duplicate B 2']);
    expect(rally([partition, SERVE]).told.at(-1)).toBe('lose B 2');
    expect(rally([partition, { ...SERVE, fate: 'deliver' }]).told.at(-1)).toBe('deliver B 2');
  });

  it('ignores random loss and duplication rules', () => {
    const rules = [{ type: 'loss', chance: ALWAYS } as const, TWO_MS];
    const conditions = {
      type: 'weather',
      rules: [{ type: 'duplication', chance: ALWAYS }],
    } as const;
    const { told: log } = rally([SERVE, { fault: conditions }, RETURN], {
      network: { links: 'unordered', rules },
    });
    expect(log).toEqual(['deliver B 2', 'deliver A 4']);
  });

  it('ignores the script except for crashes in the middle of a step', () => {
    const script = [at(ms(1), crash('B')), crashAfter('A', 'racket', 'reply')];
    const { told: log } = rally([SERVE, RETURN], { script });
    expect(log).toEqual(['deliver B 2', 'deliver A 4', 'crash A 4']);
  });

  it('skips a step that matches nothing, without advancing time', () => {
    const { told: log, outcome } = rally([RETURN, { fault: heal(), at: ms(50) }, SERVE]);
    expect(log).toEqual(['deliver B 2']);
    expect(outcome.followed?.taken.map((one) => one !== null)).toEqual([false, false, true]);
  });

  it('continues as a timed run if asked to, starting with overdue events', () => {
    const { told: log, outcome } = rally(
      [{ fault: { type: 'clockStep', node: 'A', by: 1 }, at: ms(5) }],
      {},
      { goesOn: true },
    );
    expect(log.slice(1, 4)).toEqual(['deliver B 5', 'deliver A 7', 'deliver B 9']);
    expect(outcome.ended).toBe('quiet');
  });

  it('stays within its bounds', () => {
    expect(rally([SERVE, RETURN], { bounds: { time: ms(3) } }).outcome.ended).toBe('time');
    expect(rally([SERVE, RETURN], { bounds: { events: 6 } }).outcome.ended).toBe('events');
  });
});

const scenario = SCENARIOS.find(({ lesson }) => lesson.id === 'store/put-versus-update')!;
const spec: RunSpec = {
  scenario: scenario.lesson.id,
  variant: 'both-update',
  parameters: {},
  seed: 1,
  interventions: [],
};

/**
 * Builds a step list by always taking the earliest event that is not a timeout, until none is left.
 */
function earliestFirst(options: Pick<Steps, 'smallest'>): Step[] {
  const steps: Step[] = [];
  for (;;) {
    const { followed } = run(scenario, withSteps(spec, steps, options));
    const take = followed?.pending.find((name) => !name.includes('/timeout@'));
    if (take === undefined) return steps;
    steps.push({ take });
  }
}

describe('the verdicts of a step-by-step run', () => {
  const livenessOutcomes = ({ verdicts }: ReturnType<typeof run>) =>
    verdicts.filter(({ kind }) => kind === 'eventually').map(({ outcome }) => outcome);

  it('are unknown for pending liveness claims, and do not mention bounds', () => {
    const stopped = run(scenario, withSteps(spec, []));
    expect(livenessOutcomes(stopped)).toContain('unknown');
    expect(livenessOutcomes(stopped)).not.toContain('violated');
    expect(stopped.verdicts.map(({ claim }) => claim)).not.toContain('run-is-bounded');
  });

  it('are final if only disabled timers are pending', () => {
    const options = { smallest: true } as const;
    const steps = earliestFirst(options);
    const lost = steps.findIndex((step) => 'take' in step && step.take.startsWith('A>server'));
    const start = [...steps.slice(0, lost), { fault: { type: 'pause', node: 'server' } as const }];
    const paused = run(scenario, withSteps(spec, [...start, ...steps.slice(lost)], options));
    expect(paused.followed?.pending.length).toBeGreaterThan(0);
    expect(paused.ended).toBe('quiet');
    expect(livenessOutcomes(paused)).toContain('violated');
  });

  it('are unknown after unmatched steps; fuzzy matching takes a step of the same kind', () => {
    const steps = earliestFirst({});
    const shifted = steps.map((step) => {
      return 'take' in step ? { take: step.take.replace('#0~', '#5~') } : step;
    });
    const [words] = run(scenario, withSteps(spec, shifted)).notApplied.map(describeNotApplied);
    expect(words).toMatch(/^The step “deliver update 6 from [AB] to server” and \d+ more matched/);
    const outcomes = run(scenario, withSteps(spec, shifted)).verdicts.map((one) => one.outcome);
    expect(new Set(outcomes)).toEqual(new Set(['unknown']));
    const loose = run(scenario, withSteps(spec, shifted), { fuzzySteps: true });
    expect(loose.followed?.taken.map((one) => one?.step)).toEqual(steps);
  });
});

describe('untrusted steps', () => {
  it('round-trip through a link', async () => {
    await fc.assert(
      fc.property(anySteps, (steps) => {
        const link = { spec: { ...spec, interventions: [steps] }, view: {} };
        expect(parseLink(writeLink(link))).toEqual({ ok: true, value: link });
      }),
      { numRuns: 30 },
    );
  });

  const steps = (...list: unknown[]) => ({ do: 'steps', steps: list });
  it.each([
    [[steps({})], 'either a “take”'],
    [[steps({ ...SERVE, fault: heal() })], 'either a “take”'],
    [[steps({ fault: heal(), fate: 'lose' })], 'either a “take”'],
    [[steps({ take: '' })], 'should be a name like'],
    [[steps({ ...SERVE, at: -1 })], 'The time of a step'],
    [[steps(...Array.from({ length: 1001 }, () => SERVE))], 'a list of at most 1000'],
    [[{ ...steps(), smallest: false }], '“smallest” should be true'],
    [[steps(), steps()], 'Steps define the whole run'],
    [[steps(), { do: 'fault', at: 0, fault: heal() }], 'Steps define the whole run'],
  ])('are rejected with an error message: %#', (list, sentence) => {
    expect(parseInterventions(list)).toEqual({
      ok: false,
      error: expect.stringContaining(sentence),
    });
  });

  it('are rejected if they need an unknown node or a missing minimal model', () => {
    const unknownNode = prepareRun([scenario], withSteps(spec, [{ fault: crash('C') }]));
    expect(unknownNode).toEqual({
      ok: false,
      error: expect.stringContaining('names the unknown node “C”'),
    });
    const without = { ...scenario, minimalModel: () => null };
    const smallest = prepareRun([without], withSteps(spec, [], { smallest: true }));
    expect(smallest).toEqual({ ok: false, error: expect.stringContaining('has none') });
  });
});
