/** A live run is an ordinary run: it has a story, and it can be shrunk, raced and diagnosed. */
import { expect, test } from 'vitest';
import { ms } from '../../../sim-core/base/time.ts';
import { runJob } from '../../../sim-core/jobs/execute.ts';
import { crash, restart } from '../../../sim-core/network/faults.ts';
import { runForDisplay } from '../../../sim-core/run/display/display-run.ts';
import type { LivePlayer } from '../../../sim-core/run/live/player.ts';
import { run } from '../../../sim-core/run/run.ts';
import { withSteps } from '../../../sim-core/spec/steps.ts';
import { writeLink } from '../../../sim-core/spec/link.ts';
import { parseLink } from '../../../sim-core/spec/schema.ts';
import { withoutEdits, type Intervention, type RunSpec } from '../../../sim-core/spec/spec.ts';
import { raft } from '../../raft/live/system.ts';
import { toScenario } from './system.ts';
import { startLive, unwrap } from './testing/play.ts';

const scenario = toScenario(raft);

function play(player: LivePlayer, line: string, time = ms(150)): void {
  unwrap(player.act(line));
  unwrap(player.advance(time));
}

/** Many harmless writes, and then one that a cut-off leader acknowledges alone. */
function loseWrite(): RunSpec {
  const player = startLive(scenario, { variant: 'early-ack' });
  for (let n = 0; n < 24; n++) play(player, `A write ${n}`);
  play(player, `partition A ${player.view.status.aliases['leader']}; A write 99`, ms(1500));
  play(player, 'heal');
  return player.spec;
}

const lost = loseWrite();

function tell(spec: RunSpec): string[] {
  const shown = runForDisplay([scenario], spec, { asks: false, isFrozen: false });
  return unwrap(shown).beats.map(({ text }) => text);
}

test('the story tells the actions before a violation, and counts the others', () => {
  const story = tell(lost);
  expect(story.length).toBeLessThanOrEqual(17);
  expect(story).toContain('You run “write 99” on A.');
  expect(story.at(-2)).toMatch(/ is violated: /);
  expect(story.at(-1)).toMatch(/leaves out \d+ earlier actions and 1 action after the violation/);
});

test('the story names a fault that started before its first step', () => {
  const player = startLive(scenario);
  play(player, 'crash B');
  for (let n = 0; n < 17; n++) play(player, `A write ${n}`, ms(10));
  expect(tell(player.spec).at(-1)).toContain('At its start, B is down.');
});

test('shrinking removes the actions and pauses that the violation does not need', () => {
  const { report } = unwrap(
    runJob({ job: 'shrink', from: 'run', spec: lost, seeds: 1 }, [scenario]),
  );
  if (!report) throw new Error('The run has a counterexample.');
  expect(report.before.events).toBe(run(scenario, lost).events);
  expect(report.steps.length).toBeLessThan(25);
  expect(report.spec.open).toBeUndefined();
  const link = unwrap(parseLink(writeLink({ spec: report.spec, view: {} })));
  expect(run(scenario, { ...report.spec, ...link.spec }).verdicts).toContainEqual(
    expect.objectContaining({ claim: report.claim, outcome: 'violated' }),
  );
});

test('races are sought only just before the violation', () => {
  const { window, races } = unwrap(runJob({ job: 'races', spec: lost, most: 0 }, [scenario]));
  expect(window?.from).toBeGreaterThan(ms(2000));
  expect(races).toBeLessThan(1000);
});

test('a diagnosis blames only actions before the violation', () => {
  const player = startLive(scenario);
  play(player, 'A write 1');
  const wipe = (node: string, at: number): Intervention[] => [
    { do: 'fault', at, fault: crash(node) },
    { do: 'fault', at: at + 1, fault: restart(node, 'empty') },
  ];
  const { ends } = player.view;
  const wipes = ['S1', 'S2', 'S3', 'S4', 'S5'].flatMap((node) => wipe(node, ends + 1));
  const interventions = [...player.spec.interventions, ...wipes, ...wipe('S6', ends + ms(900))];
  const spec = { ...player.spec, interventions, ends: ends + ms(1000) };
  const { diagnoses } = unwrap(runForDisplay([scenario], spec, { asks: false, isFrozen: false }));
  expect(diagnoses?.[0]?.sentence).toMatch(/You restarted S5 with an empty disk/);
});

test('a search refuses a live cluster', () => {
  expect(runJob({ job: 'check', spec: lost, seeds: 1, states: 0 }, [scenario])).toMatchObject({
    error: expect.stringContaining('give no commands'),
  });
});

test('an unedited run and a minimal model have the lesson’s own end', () => {
  for (const spec of [withoutEdits(lost), withSteps(lost, [], { smallest: true })])
    expect([spec.ends, spec.open]).toEqual([undefined, undefined]);
});
