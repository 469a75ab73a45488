/**
 * A random spec: any variant, changed parameters, an odd seed, and a few faults and interventions
 * from `random-faults.ts`.
 */
import type { Recorder } from '../../sim-core/kernel/recorder.ts';
import type { Lesson } from '../../sim-core/run/lesson.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import { run } from '../../sim-core/run/run.ts';
import type { Scenario } from '../../sim-core/run/scenario.ts';
import type { RunSpec } from '../../sim-core/run/spec.ts';
import type { Pick } from './pick.ts';
import { randomFaults, type RunContents } from './random-faults.ts';

/** Every other spec is left as it is: its variant's claims are then held to what they promise. */
export function randomSpec(scenario: Scenario, pick: Pick): RunSpec {
  const spec = calmSpec(scenario.lesson, pick);
  return pick([true, false]) ? spec : struck(scenario, spec, pick);
}

/** One with no faults but the lesson's own. */
export function calmSpec(lesson: Lesson, pick: Pick): RunSpec {
  // Texts stay as they are: what is random means nothing to a lesson.
  const numbers = lesson.parameters.filter((one) => one.unit !== 'text');
  const turned = numbers.map(({ name, least, most, usual }): [string, number] => [
    name,
    pick([usual, least + pick.below(most - least + 1)]),
  ]);
  const usual = new Map(numbers.map(({ name, usual }) => [name, usual]));
  return {
    scenario: lesson.id,
    variant: pick(lesson.variants).id,
    // As a link says it: what is as usual is left out.
    parameters: Object.fromEntries(turned.filter(([name, value]) => usual.get(name) !== value)),
    seed: pick.below(2 ** 32),
    interventions: [],
  };
}

/** The spec with faults, unless two of them get in each other's way: then as it is. */
function struck(scenario: Scenario, spec: RunSpec, pick: Pick): RunSpec {
  const heard = hear(scenario, spec);
  if (heard === null) return spec;
  const odd = { ...spec, interventions: randomFaults(heard, pick) };
  return prepareRun([scenario], odd).ok ? odd : spec;
}

/** What there is in a run. One that throws has nothing: it is tried as it is, and told. */
export function hear(scenario: Scenario, spec: RunSpec): RunContents | null {
  const nodes = new Set<string>();
  const parts = new Map<string, RunContents['parts'][number]>();
  const messages: RunContents['messages'][number][] = [];
  const timers: RunContents['timers'][number][] = [];
  const recorder: Recorder = {
    event({ kind, node, part, peer, peerPart, type, n, copy }) {
      if (kind === 'start') nodes.add(node);
      if (kind === 'step') parts.set(`${node}/${part}`, { node, part });
      if (kind === 'send') messages.push({ from: node, to: peer, type, n, copy });
      if (kind === 'timerSet') timers.push({ node, part, timer: type, key: peerPart, n });
    },
  };
  try {
    const { ends } = run(scenario, spec, { recorder });
    return { nodes: [...nodes], parts: [...parts.values()], messages, timers, ends };
  } catch {
    return null;
  }
}
