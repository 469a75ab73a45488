/** Checks of one random run: its guarantees, and its replay from a link. */
import { canonical, type LooseJson } from '../../sim-core/base/json.ts';
import { writeLink } from '../../sim-core/spec/link.ts';
import { MAX_LINK_LENGTH } from '../../sim-core/spec/link-fields.ts';
import { parseLink } from '../../sim-core/spec/schema.ts';
import { prepareRun } from '../../sim-core/run/prepare.ts';
import { buildCluster, runCluster, type RunResult } from '../../sim-core/run/run.ts';
import type { Scenario } from '../../sim-core/lesson/scenario.ts';
import type { RunSpec } from '../../sim-core/spec/spec.ts';
import { CURRENT_STAMP } from '../../sim-core/spec/stamp.ts';
import { findBrokenGuarantees } from './guarantees.ts';

export interface RandomRun {
  /** The link that reproduces the run. */
  readonly link: string;
  readonly events: number;
  /** Failure messages. Empty if the run passed. */
  readonly wrong: readonly string[];
}

/** Runs a spec, replays it from its link, and checks its guarantees. */
export function checkSpec(
  scenarios: readonly Scenario[],
  scenario: Scenario,
  spec: RunSpec,
): RandomRun {
  const bare = writeLink({ spec, view: {} });
  try {
    const cluster = buildCluster(scenario, spec);
    const first = runCluster(cluster, spec);
    const link = createLink(first);
    const violations = findBrokenGuarantees(scenario.lesson, spec, cluster.script, first.verdicts);
    const broken = violations.map(
      ({ claim, sentence }) => `Guarantee ${claim} was violated: ${sentence}`,
    );
    return {
      link,
      events: first.events,
      wrong: [...checkReplay(first, link, scenarios), ...broken],
    };
  } catch (error) {
    return { link: bare, events: 0, wrong: [`Uncaught error: ${String(error)}`] };
  }
}

/** Replays the run from its link with recording on, which must not change the result. */
function checkReplay(
  first: RunResult,
  link: string,
  scenarios: readonly Scenario[],
): readonly string[] {
  // Skip a link that is too long. The page tells the user that such a run cannot be shared.
  if (link.length > MAX_LINK_LENGTH) return [];
  const parsed = parseLink(link);
  if (!parsed.ok) return [`The link was rejected: ${parsed.error}`];
  const prepared = prepareRun(scenarios, parsed.value.spec);
  if (!prepared.ok) return [`The link was rejected: ${prepared.error}`];
  const { cluster, spec } = prepared.value;
  if (serialize(spec) !== serialize(first.spec)) return ['The link parses to a different spec.'];
  const second = runCluster(cluster, spec, { record: true });
  const wrong: string[] = [];
  if (second.fingerprint !== first.fingerprint) {
    wrong.push(`The replay has fingerprint ${second.fingerprint} instead of ${first.fingerprint}.`);
  }
  if (serialize(second.verdicts) !== serialize(first.verdicts))
    wrong.push('The replay has different verdicts.');
  return wrong;
}

function createLink({ spec, fingerprint }: RunResult): string {
  return writeLink({ spec, view: {}, fingerprint, ...CURRENT_STAMP });
}

function serialize(value: object): string {
  return canonical(value as LooseJson);
}
