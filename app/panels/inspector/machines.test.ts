/** Sample state machines of real protocols: their text, their rules and their steps. */
import { expect, it } from 'vitest';
import { SCENARIOS } from '../../../scenarios/all.ts';
import {
  listMachines,
  explainSteps,
  type StateDiagram,
} from '../../../sim-core/run/display/inspect-machines.ts';
import { prepareRun } from '../../../sim-core/run/prepare.ts';
import { sampleRun } from '../../testing/sample-run.ts';
import { formatMachine, formatTransition, withTimerNames } from './machine/machine-text.ts';
import { pickDefaultRule, listRuleUses } from './machine/rule-uses.ts';
import { findInputSteps } from '../../model/trace-index/changes.ts';
import { findRule } from './source/find-rule.ts';
import { FAMILIES } from '../../../scenarios/families.ts';
import { loadProtocolFiles } from './source/protocol-files.ts';

const PROTOCOL_FILES = await loadProtocolFiles(FAMILIES.flatMap(({ protocols }) => protocols));

it.each([
  ['store/put-versus-update', 'store'],
  ['locks/lease', 'program'],
  ['raft/election', 'raft'],
])('formats a state machine as text: %s, %s', async (lesson, part) => {
  const file = `testdata/${lesson.replace('/', '-')}.txt`;
  await expect(formatMachine(findMachine(lesson, part))).toMatchFileSnapshot(file);
});

it('extracts a rule from its file, from its comment to its closing brace', () => {
  const raft = findMachine('raft/election', 'raft');
  const { file, line, lines } = findRule(
    raft,
    { verb: 'when', rule: 'canVoteFor' },
    PROTOCOL_FILES,
  )!;
  expect(file).toBe('raft/protocol/nodes/elections.ts');
  expect(lines.join('\n')).toMatch(/^\/\*\*\n \* One vote per term/);
  expect(lines.at(-1)).toBe('}');
  expect(PROTOCOL_FILES.get(file)!.split('\n')[line - 1]).toMatch(/^export function canVoteFor/);
  expect(findRule(raft, { verb: 'send', rule: 'appendEntries' }, PROTOCOL_FILES)?.file).toBe(
    'raft/protocol/nodes/replication.ts',
  );
  expect(findRule(raft, { verb: 'update', rule: 'noSuchRule' }, PROTOCOL_FILES)).toBeNull();
});

it('reports the deciding vote of an election and the transition to leader', () => {
  const { spec, trace, built } = createRun('raft/election');
  const leads = indexOf(trace, ({ kind, type }) => kind === 'fact' && type === 'leads');
  const steps = findInputSteps(trace, leads);
  const [step] = explainSteps(built, spec, steps);
  const { node } = trace.event(leads);
  const { diagram } = listMachines(built).find((machine) => machine.node === node)!;
  expect(step!.step).toBe(trace.cause(leads));
  expect(
    step!.microsteps.map((one) =>
      one.transitions.map((n) => formatTransition(diagram.transitions[n]!)),
    ),
  ).toEqual([['RequestVoteReply [isVote]: update(countVote)'], ['always [hasMajority] -> leader']]);
  expect(step!.microsteps[0]!.rejected.map((n) => diagram.transitions[n]!.guard)).toEqual([
    'isNewer',
  ]);
  expect(step!.microsteps[1]).toMatchObject({ left: ['candidate'], entered: ['leader'] });
  expect(pickDefaultRule(listRuleUses(diagram, [step!]))).toEqual({
    verb: 'update',
    rule: 'countVote',
  });
});

it('reports the same resulting state as the trace for every step', () => {
  const { spec, trace, built } = createRun('store/put-versus-update');
  const all = Array.from({ length: trace.length }, (_, event) => event);
  const steps = all.filter((event) => trace.kind(event) === 'step');
  const taken = explainSteps(built, spec, steps);
  expect(taken.map(({ step }) => step)).toEqual(steps);
  for (const { step, microsteps } of taken) {
    const { part } = trace.event(step);
    const left = trace.stateAt(trace.lane(step), step)!.parts.find(({ name }) => name === part)!;
    expect(microsteps.at(-1)!.value).toEqual(left.value);
  }
});

it('shows timers by their display names', () => {
  const words = { timers: { rest: 'idle time' } };
  const text = formatMachine(withTimerNames(findMachine('locks/lease', 'program'), words));
  expect(text).toContain('after idle time ->');
  expect(text).not.toContain('after rest');
});

it('ignores events that are not steps', () => {
  const { spec, trace, built } = createRun('store/put-versus-update');
  const send = indexOf(trace, ({ kind }) => kind === 'send');
  expect(explainSteps(built, spec, [send])).toEqual([]);
});

function createRun(scenario: string) {
  const { lesson } = SCENARIOS.find((one) => one.lesson.id === scenario)!;
  const { spec, trace } = sampleRun({ scenario, variant: lesson.variants[0]!.id });
  const prepared = prepareRun(SCENARIOS, spec);
  if (!prepared.ok) throw new Error(prepared.error);
  return { spec, trace, built: prepared.value.cluster };
}

type Trace = ReturnType<typeof sampleRun>['trace'];

function indexOf(trace: Trace, is: (event: ReturnType<Trace['event']>) => boolean): number {
  for (let index = 0; index < trace.length; index++) if (is(trace.event(index))) return index;
  throw new Error('no such event');
}

function findMachine(lesson: string, part: string): StateDiagram {
  return listMachines(createRun(lesson).built).find(({ diagram }) => diagram.part === part)!
    .diagram;
}
