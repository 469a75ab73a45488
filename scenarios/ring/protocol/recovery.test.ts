/** Recovery of the repaired ring from restarts and takeovers, each in a run that needs one rule. */
import { describe, expect, it } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import type { Intervention } from '../../../sim-core/kernel/schedule/interventions.ts';
import { at, when, type ScriptedFault } from '../../../sim-core/kernel/schedule/script.ts';
import {
  crash,
  heal,
  isolate,
  partition,
  pause,
  restart,
  resume,
} from '../../../sim-core/network/faults.ts';
import { MASTER, type RingOptions } from './index.ts';
import { exactly, runResize, summarizeOutcome, type ResizeRun } from './testing/outcome.ts';

const STANDBY = { repairs: { deputies: ['Deputy'] } };
const RECOVERED = 'normal, ABCD work';

it('the record keeps its decisions and results over a restart', () => {
  expect(summarize(run({}, reboot('Record', 900)))).toBe(RECOVERED);
});

it('a standby that takes over before the first round does not wait for a restarted member', () => {
  const script = [at(ms(50), crash(MASTER)), ...reboot('A', 60)];
  expect(summarize(run(STANDBY, script))).toBe(RECOVERED);
});

it('the only member resumes although it was silent throughout phase 3', () => {
  const release = { kind: 'send', node: MASTER, type: 'SYNC', data: { phase: 3 } } as const;
  const script = [when(release, isolate('A')), at(ms(3000), heal())];
  expect(summarize(run({ to: ['A'] }, script))).toBe('normal, A work, BCD stopped');
});

describe('a restarted member that receives delayed SYNCs', () => {
  /** Delays D's first SYNC of each phase until just after its restart, between two checks. */
  function replay(phases: readonly number[], options: Partial<RingOptions> = {}): ResizeRun {
    const script = reboot('D', 5020);
    const delays = [] as Intervention[];
    for (const phase of phases) {
      const { n, at: sent } = run(options, script, delays).events.find(
        ({ kind, node, peer, text }) =>
          kind === 'send' && node === MASTER && peer === 'D' && text.includes(`"phase":${phase}`),
      )!;
      const by = ms(5040 + phase) - sent;
      delays.push({ do: 'delay', from: MASTER, to: 'D', type: 'SYNC', n, copy: 0, by });
    }
    const { events } = run(options, script, delays);
    // The Master also misses the only reply that says that D has no list.
    const { n } = events.find(
      (one) => one.kind === 'send' && one.node === 'D' && one.at > ms(5040),
    )!;
    return run(options, script, [
      ...delays,
      { do: 'drop', from: 'D', to: MASTER, type: 'SYNC', n, copy: 0 },
    ]);
  }

  it('is not left waiting for the end of a finished round', () => {
    expect(summarize(replay([1, 2]))).toMatch(/^normal, ABCD work(, twice [\d ]+)?$/);
  });

  it('does not work under the list of an old round', () => {
    const secondResize = { to: ['A', 'B', 'C'], after: ms(50) };
    const { events } = replay([1, 2, 3], { repairs: { secondResize } });
    expect(
      events.filter((one) => one.node === 'D' && one.type === 'holds' && one.at > ms(5020)),
    ).toEqual([]);
  });
});

it('a standby that cannot reach the record asks to take over only once', () => {
  const script = [at(ms(50), crash(MASTER)), at(ms(50), isolate('Deputy')), at(ms(2000), heal())];
  const requests = run(STANDBY, script).events.filter(
    (one) => one.kind === 'call' && one.text.includes('take over') && one.at < ms(2000),
  );
  expect(requests).toHaveLength(1);
});

it('a slow record does not shorten the second for which the Master waits', () => {
  const script = [
    at(ms(212), { type: 'clog', from: 'A', to: MASTER }),
    at(ms(401), pause('Record')),
    at(ms(570), { type: 'unclog' }),
    at(ms(580), partition([MASTER], ['A'])),
    at(ms(590), resume('Record')),
  ];
  const { events } = run({ ...STANDBY, jobs: 0, resize: exactly(9000) }, script);
  const reply = events.findLast(
    (one) => one.kind === 'deliver' && one.node === MASTER && one.peer === 'A',
  )!;
  const drop = events.find(({ type }) => type === 'noticed')!;
  expect(drop.at - reply.at).toBeGreaterThanOrEqual(ms(1000));
});

describe('the claims about a round ignore', () => {
  it('a member that was dropped after it had stopped', () => {
    const cut = { kind: 'send', node: MASTER, type: 'SYNC', data: { phase: 2 } } as const;
    expect(summarize(run({}, [when(cut, isolate('A')), at(ms(4000), heal())]))).toBe(RECOVERED);
  });

  it('a Master that was replaced during a pause', () => {
    const script = [at(ms(512), pause(MASTER)), at(ms(2500), resume(MASTER))];
    expect(summarize(run(STANDBY, script))).toBe(RECOVERED);
  });
});

function run(
  options: Partial<RingOptions>,
  script: readonly ScriptedFault[],
  interventions: readonly Intervention[] = [],
): ResizeRun {
  return runResize(
    '3 to 4',
    { repairs: {}, ...options },
    { script, interventions, ends: ms(8000) },
  );
}

function summarize(resize: ResizeRun): string {
  return summarizeOutcome(resize, '3 to 4');
}

function reboot(node: string, millis: number): ScriptedFault[] {
  return [at(ms(millis), crash(node)), at(ms(millis + 10), restart(node))];
}
