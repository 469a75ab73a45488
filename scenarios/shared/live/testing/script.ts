/** Plays console lines on a live system, for tests that read what the user would see. */
import { toBugVariant } from '../../../../sim-core/lesson/live.ts';
import type { Suggestion } from '../../../../sim-core/lesson/live.ts';
import type { Scenario } from '../../../../sim-core/lesson/scenario.ts';
import { readLastMoment } from '../../../../sim-core/run/live/status.ts';
import { openTrace } from '../../../../sim-core/trace/trace.ts';
import { startLive, unwrap } from './play.ts';

/** A console line, or a time to wait. */
type ScriptStep = string | number;

export function playScript(
  scenario: Scenario,
  steps: readonly ScriptStep[],
  bugs: readonly string[] = [],
  parameters: Suggestion['parameters'] = {},
) {
  const player = startLive(scenario, { variant: toBugVariant(bugs), parameters });
  for (const step of steps)
    unwrap(typeof step === 'string' ? player.act(step) : player.advance(step));
  const { ends, verdicts } = player.view;
  const trace = openTrace(unwrap(player.look(ends, ends)).trace);
  const events = Array.from({ length: trace.length }, (_, event) => trace.event(event));
  const listViolated = (all: typeof verdicts) =>
    all.filter(({ outcome }) => outcome === 'violated').map(({ claim }) => claim);
  return {
    player,
    nodes: readLastMoment(trace).nodes,
    notes: events.filter(({ kind }) => kind === 'note').map((one) => `${one.node} ${one.data}`),
    results: events.filter(({ kind }) => kind === 'end').map(({ data }) => data),
    violated: listViolated(verdicts),
    /** Finishes the run, and returns the violated claims. */
    finish: () => listViolated(unwrap(player.finish()).verdicts),
  };
}

/** @param delay the time that the user waits before each step */
export function playSuggestion(scenario: Scenario, suggestion: Suggestion, delay: number) {
  const { steps, bugs, parameters } = suggestion;
  const script = steps.flatMap(({ lines, takes }) => [delay, lines.join('; '), takes]);
  return playScript(scenario, script, bugs, parameters);
}
