/** Sample runs, which show the messages that a system sends beyond those of the test's run. */
import type { Variant } from '../../../sim-core/lesson/lesson.ts';
import { isLiveId, listVariantBugs } from '../../../sim-core/lesson/live.ts';
import { prepareRun } from '../../../sim-core/run/prepare.ts';
import { withoutEdits } from '../../../sim-core/spec/spec.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { InputError } from '../../input-error.ts';
import type { TestRun } from './test-run.ts';

const samples = new WeakMap<TestRun, TraceEvent[]>();

/** A live system also has a variant for each combination of its bugs. */
export function listMainVariants(run: TestRun): Variant[] {
  return run.prepared.scenario.lesson.variants.filter(({ id }) => listVariantBugs(id).length < 2);
}

/** One run may end before it sends every type, and a live system waits for commands. */
export function listSampleSends(run: TestRun): readonly TraceEvent[] {
  const sends =
    samples.get(run) ?? listSamples(run).flatMap((one) => one.previewEnd().readLog().listSends());
  samples.set(run, sends);
  return sends;
}

function listSamples(run: TestRun): TestRun[] {
  const spec = withoutEdits(run.getSpec());
  if (isLiveId(spec.scenario)) return [giveEachCommand(run.copy(spec))];
  return listMainVariants(run).flatMap(({ id: variant }) => {
    const prepared = prepareRun([run.prepared.scenario], { ...spec, variant });
    return prepared.ok ? run.copy(prepared.value.spec, prepared.value) : [];
  });
}

function giveEachCommand(run: TestRun): TestRun {
  for (const { node, name, args } of run.look().status.commands) {
    try {
      run.act([{ type: 'command', node, name, args: args.map(({ example = '' }) => example) }]);
    } catch (error) {
      // A system may refuse an example, such as the removal of a node that is no member.
      if (!(error instanceof InputError)) throw error;
    }
  }
  return run;
}
