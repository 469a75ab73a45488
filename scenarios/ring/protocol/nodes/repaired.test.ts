/** Faults that would lose a job or leave two lists in use, each in one run of the repaired ring. */
import { expect, it } from 'vitest';
import { ms } from '../../../../sim-core/base/time.ts';
import { at } from '../../../../sim-core/kernel/schedule/script.ts';
import {
  crash,
  heal,
  partition,
  pause,
  restart,
  resume,
} from '../../../../sim-core/network/faults.ts';
import { MASTER } from '../index.ts';
import {
  countJobRuns,
  DEFAULT_OPTIONS,
  exactly,
  JOBS,
  runResize,
  summarizeOutcome,
} from '../testing/outcome.ts';

const STANDBY = { repairs: { deputies: ['Deputy'] } };
const NO_RESIZE = { resize: exactly(9000) };

function run(options, script) {
  return runResize('3 to 4', { repairs: {}, ...options }, { script, ends: ms(8000) });
}

it('the record persists a command before it replies', () => {
  const kinds = run({}, [])
    .events.filter(({ node, kind }) => node === 'Record' && ['persist', 'send'].includes(kind))
    .map(({ kind }) => kind);
  expect(kinds.slice(0, 2)).toEqual(['persist', 'send']);
});

it('a standby that takes over a release reassigns the unfinished jobs', () => {
  const reboot = [at(ms(10), crash('A')), at(ms(490), restart('A'))];
  const release = run(STANDBY, reboot).events.find(
    ({ kind, node, text }) => kind === 'send' && node === MASTER && text.includes('"release"'),
  );
  const { events } = run(STANDBY, [...reboot, at(release.at + ms(1), crash(MASTER))]);
  expect(countJobRuns(events, JOBS)).not.toContain(0);
});

it('a replaced Master renews no lease', () => {
  const script = [
    at(ms(50), pause(MASTER)),
    at(ms(50), partition(['A'], ['Deputy', 'Record'])),
    at(ms(1000), resume(MASTER)),
  ];
  const resize = run({ ...STANDBY, ...NO_RESIZE }, script);
  expect(summarizeOutcome(resize, '3 to 4')).not.toContain('two lists');
});

it('a member runs a job that it selected just before its lease expired', () => {
  // The record confirms A's first result at 600 ms, as the lease expires.
  const work = { ...DEFAULT_OPTIONS.work, A: exactly(590) };
  const script = [at(ms(1), partition([MASTER], ['A'])), at(ms(700), heal())];
  expect(countJobRuns(run({ ...NO_RESIZE, work }, script).events, JOBS)).not.toContain(0);
});
