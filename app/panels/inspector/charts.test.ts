/** Sample state machines of real protocols: their text, their rules and their steps. */
import { expect, it } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import { chartsOf, stepsTaken, type ChartPicture } from '../../../sim-core/run/charts.ts';
import { prepareRun } from '../../../sim-core/run/prepare.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import { chartText, turnText, withTimerNames } from './chart/chart-words.ts';
import { firstToRead, usesIn } from './chart/uses.ts';
import { stepsOf } from '../../survey/changes.ts';
import { findRule } from './source/find-rule.ts';
import { FAMILIES } from '../../../scenarios/families.ts';
import { protocolFiles } from './source/protocol-files.ts';

const PROTOCOL_FILES = await protocolFiles(FAMILIES.flatMap(({ protocols }) => protocols));

it.each([
  ['store/put-versus-update', 'store'],
  ['locks/lease', 'program'],
  ['raft/election', 'raft'],
])('formats a state machine as text: %s, %s', async (lesson, part) => {
  const file = `testdata/${lesson.replace('/', '-')}.txt`;
  await expect(chartText(findChart(lesson, part))).toMatchFileSnapshot(file);
});

it('extracts a rule from its file, from its comment to its closing brace', () => {
  const raft = findChart('raft/election', 'raft');
  const { file, line, lines } = findRule(
    raft,
    { verb: 'when', rule: 'mayVoteFor' },
    PROTOCOL_FILES,
  )!;
  expect(file).toBe('raft/elections.ts');
  expect(lines.join('\n')).toMatch(/^\/\*\*\n \* One vote per term/);
  expect(lines.at(-1)).toBe('}');
  expect(PROTOCOL_FILES.get(file)!.split('\n')[line - 1]).toMatch(/^export function mayVoteFor/);
  expect(findRule(raft, { verb: 'send', rule: 'appendEntries' }, PROTOCOL_FILES)?.file).toBe(
    'raft/replication.ts',
  );
  expect(findRule(raft, { verb: 'update', rule: 'noSuchRule' }, PROTOCOL_FILES)).toBeNull();
});

it('reports the deciding vote of an election and the transition to leader', () => {
  const { spec, trace, built } = madeRun('raft/election');
  const leads = indexOf(trace, ({ kind, type }) => kind === 'fact' && type === 'leads');
  const steps = stepsOf(trace, leads);
  const [step] = stepsTaken(built, spec, steps);
  const { node } = trace.event(leads);
  const { picture } = chartsOf(built).find((chart) => chart.node === node)!;
  expect(step!.step).toBe(trace.cause(leads));
  expect(
    step!.microsteps.map((one) => one.transitions.map((n) => turnText(picture.transitions[n]!))),
  ).toEqual([['RequestVoteReply [isVote]: update(countVote)'], ['always [hasMajority] -> leader']]);
  expect(step!.microsteps[0]!.rejected.map((n) => picture.transitions[n]!.guard)).toEqual([
    'isNewer',
  ]);
  expect(step!.microsteps[1]).toMatchObject({ left: ['candidate'], entered: ['leader'] });
  expect(firstToRead(usesIn(picture, [step!]))).toEqual({ verb: 'update', rule: 'countVote' });
});

it('reports the same resulting state as the trace for every step', () => {
  const { spec, trace, built } = madeRun('store/put-versus-update');
  const all = Array.from({ length: trace.length }, (_, event) => event);
  const steps = all.filter((event) => trace.kind(event) === 'step');
  const taken = stepsTaken(built, spec, steps);
  expect(taken.map(({ step }) => step)).toEqual(steps);
  for (const { step, microsteps } of taken) {
    const { part } = trace.event(step);
    const left = trace.stateAt(trace.lane(step), step)!.parts.find(({ name }) => name === part)!;
    expect(microsteps.at(-1)!.value).toEqual(left.value);
  }
});

it('shows timers by their display names', () => {
  const words = { timers: { rest: 'idle time' } };
  const text = chartText(withTimerNames(findChart('locks/lease', 'program'), words));
  expect(text).toContain('after idle time ->');
  expect(text).not.toContain('after rest');
});

it('ignores events that are not steps', () => {
  const { spec, trace, built } = madeRun('store/put-versus-update');
  const send = indexOf(trace, ({ kind }) => kind === 'send');
  expect(stepsTaken(built, spec, [send])).toEqual([]);
});

function madeRun(scenario: string) {
  const { lesson } = SCENARIOS.find((one) => one.lesson.id === scenario)!;
  const { spec, trace } = sampleRun({ scenario, variant: lesson.variants[0]!.id });
  const prepared = prepareRun(SCENARIOS, spec);
  if (!prepared.ok) throw new Error(prepared.error);
  return { spec, trace, built: prepared.value.built };
}

type Trace = ReturnType<typeof sampleRun>['trace'];

function indexOf(trace: Trace, is: (event: ReturnType<Trace['event']>) => boolean): number {
  for (let index = 0; index < trace.length; index++) if (is(trace.event(index))) return index;
  throw new Error('no such event');
}

function findChart(lesson: string, part: string): ChartPicture {
  return chartsOf(madeRun(lesson).built).find(({ picture }) => picture.part === part)!.picture;
}
