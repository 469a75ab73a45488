/** Checks of one random run: its guarantees, and its replay from a link. */
import { canonical, type Loose } from '../../sim-core/base/json.ts';
import { LONGEST_LINK, parseLink, writeLink } from '../../sim-core/run/link.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import { builtOf, runBuilt, type RunResult } from '../../sim-core/run/run.ts';
import type { Scenario } from '../../sim-core/run/scenario.ts';
import type { RunSpec } from '../../sim-core/run/spec.ts';
import { ENGINE_FORMAT } from '../../sim-core/trace/fingerprint.ts';
import { brokenPromises } from './promises.ts';

export interface RandomRun {
  /** The link that reproduces the run. */
  readonly link: string;
  readonly events: number;
  /** Failure messages. Empty if the run passed. */
  readonly wrong: readonly string[];
}

/** Runs a spec, replays it from its link, and checks its guarantees. */
export function trySpec(
  scenarios: readonly Scenario[],
  scenario: Scenario,
  spec: RunSpec,
): RandomRun {
  const bare = writeLink({ spec, view: {} });
  try {
    const built = builtOf(scenario, spec);
    const first = runBuilt(built, spec);
    const link = linkOf(first);
    const promises = brokenPromises(scenario.lesson, spec, built.script, first.verdicts);
    const broken = promises.map(
      ({ claim, sentence }) => `Guarantee ${claim} was violated: ${sentence}`,
    );
    return {
      link,
      events: first.events,
      wrong: [...differencesOf(first, link, scenarios), ...broken],
    };
  } catch (error) {
    return { link: bare, events: 0, wrong: [`Uncaught error: ${String(error)}`] };
  }
}

/** Replays the run from its link with recording on, which must not change the result. */
function differencesOf(
  first: RunResult,
  link: string,
  scenarios: readonly Scenario[],
): readonly string[] {
  if (link.length > LONGEST_LINK) return []; // The page reports that such a run cannot be shared.
  const parsed = parseLink(link);
  if (!parsed.ok) return [`The link was rejected: ${parsed.error}`];
  const prepared = prepareRun(scenarios, parsed.value.spec);
  if (!prepared.ok) return [`The link was rejected: ${prepared.error}`];
  const { built, spec } = prepared.value;
  if (textOf(spec) !== textOf(first.spec)) return ['The link parses to a different spec.'];
  const second = runBuilt(built, spec, { record: true });
  const wrong: string[] = [];
  if (second.fingerprint !== first.fingerprint) {
    wrong.push(`The replay has fingerprint ${second.fingerprint} instead of ${first.fingerprint}.`);
  }
  if (textOf(second.verdicts) !== textOf(first.verdicts))
    wrong.push('The replay has different verdicts.');
  return wrong;
}

function linkOf({ spec, fingerprint }: RunResult): string {
  return writeLink({ spec, view: {}, fingerprint, format: ENGINE_FORMAT });
}

function textOf(value: object): string {
  return canonical(value as Loose);
}
