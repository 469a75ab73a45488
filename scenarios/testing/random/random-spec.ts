/**
 * Random specs: any variant, parameters and seed, with a few faults and edits from
 * `random-faults.ts`.
 */
import type { Recorder } from '../../../sim-core/kernel/events/recorder.ts';
import type { Lesson } from '../../../sim-core/lesson/lesson.ts';
import { prepareRun } from '../../../sim-core/run/prepare.ts';
import { run } from '../../../sim-core/run/run.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import type { Picker } from './pick.ts';
import { randomFaults, type RunContents } from './random-faults.ts';

/** Half of the specs get no extra faults, so that the variant's own expectations can apply. */
export function randomSpec(scenario: Scenario, pick: Picker): RunSpec {
  const spec = randomPlainSpec(scenario.lesson, pick);
  return pick([true, false]) ? spec : withRandomFaults(scenario, spec, pick);
}

/** Generates a spec with only the lesson's own faults. */
export function randomPlainSpec(lesson: Lesson, pick: Picker): RunSpec {
  // Text parameters keep their defaults, because random text is meaningless to a lesson.
  const numbers = lesson.parameters.filter((one) => one.unit !== 'text');
  const values = numbers.map(({ name, least, most, usual }): [string, number] => [
    name,
    pick([usual, least + pick.below(most - least + 1)]),
  ]);
  const defaultValue = new Map(numbers.map(({ name, usual }) => [name, usual]));
  return {
    scenario: lesson.id,
    variant: pick(lesson.variants).id,
    // Omit default values, as a link does.
    parameters: Object.fromEntries(
      values.filter(([name, value]) => defaultValue.get(name) !== value),
    ),
    seed: pick.below(2 ** 32),
    interventions: [],
  };
}

/** Adds random faults to a spec, unless they conflict. */
function withRandomFaults(scenario: Scenario, spec: RunSpec, pick: Picker): RunSpec {
  const contents = scanRun(scenario, spec);
  if (contents === null) return spec;
  const faulty = { ...spec, interventions: randomFaults(contents, pick) };
  return prepareRun([scenario], faulty).ok ? faulty : spec;
}

/**
 * Lists the fault targets in a run. Returns null if the run throws, which the soak reports later.
 */
export function scanRun(scenario: Scenario, spec: RunSpec): RunContents | null {
  const recorder = recordContents();
  try {
    return recorder.finish(run(scenario, spec, { recorder, skipFingerprint: true }).ends);
  } catch {
    return null;
  }
}

export function recordContents(): Recorder & { finish(ends: number): RunContents } {
  const nodes = new Set<string>();
  const parts = new Map<string, RunContents['parts'][number]>();
  const messages: RunContents['messages'][number][] = [];
  const timers: RunContents['timers'][number][] = [];
  const moments: number[] = [];
  return {
    ignoresPayloadText: true,
    event({ kind, at, node, part, peer, peerPart, type, n, copy }) {
      if (kind === 'start') nodes.add(node);
      if (kind === 'step') parts.set(`${node}/${part}`, { node, part });
      if (kind === 'send') messages.push({ from: node, to: peer, type, n, copy });
      if (kind === 'timerSet') timers.push({ node, part, timer: type, key: peerPart, n });
      if (at !== moments.at(-1)) moments.push(at);
    },
    finish(ends) {
      return { nodes: [...nodes], parts: [...parts.values()], messages, timers, moments, ends };
    },
  };
}
