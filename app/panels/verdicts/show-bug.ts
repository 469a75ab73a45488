/** “Show the bug”: the search for a run that shows a variant's bug, and the move to that run. */
import { HIDDEN_BUGS } from '../../../scenarios/hidden-bugs.ts';
import { formatNumber } from '../../../sim-core/base/text/format.ts';
import { err, ok, type Result } from '../../../sim-core/base/result.ts';
import type { JobRequest, JobResult } from '../../../sim-core/jobs/schemas.ts';
import { withoutEdits, type RunSpec } from '../../../sim-core/spec/spec.ts';
import { prefersReducedMotion } from '../../ui/page/motion.ts';
import { arriveByLink } from '../../session/arrive.ts';
import { vary } from '../../session/change-run.ts';
import { requestJob, type PendingRequest } from '../../session/client.ts';
import { addNotices, current } from '../../session/current.ts';

export interface FoundBug {
  readonly spec: RunSpec;
  /** Sentences about what differs from the given run, besides the seed. */
  readonly notices: readonly string[];
}

const LIMITS = { seeds: 1000, states: 200_000 };

const NOT_FOUND =
  `No run shows this bug in ${formatNumber(LIMITS.seeds)} seeds, or in up to ` +
  `${formatNumber(LIMITS.states)} states of the model checker. ` +
  'In Explore, “Search harder” can search further.';

export function requestBug(spec: RunSpec): PendingRequest<FoundBug> {
  const pending = requestJob<'bug'>(createBugRequest(spec));
  const answer = pending.answer.then((result): Result<FoundBug> => {
    if (!result.ok) return result;
    const found = result.value.report;
    return found ? ok({ spec: found.spec, notices: listChanges(spec, found) }) : err(NOT_FOUND);
  });
  return { ...pending, answer };
}

/** @internal */
export function createBugRequest(spec: RunSpec): JobRequest<'bug'> {
  const variant = findHiddenBug(spec)?.shownBy ?? spec.variant;
  return { job: 'bug', spec: { ...withoutEdits(spec), variant }, ...LIMITS };
}

/** Opens the run in the lab, on its figure. */
export async function openBug(spec: RunSpec, notices: readonly string[]): Promise<void> {
  await vary(
    () => spec,
    (run, { show, tab, speed }) => {
      return { ...arriveByLink(run, {}, prefersReducedMotion()).player, show, tab, speed };
    },
  );
  current.setState(addNotices(notices));
}

function findHiddenBug({ scenario, variant }: RunSpec) {
  return HIDDEN_BUGS.find((one) => one.lesson === scenario && one.variant === variant);
}

type BugReport = NonNullable<JobResult<'bug'>['report']>;

function listChanges(given: RunSpec, { spec: found, isGuided }: BugReport): readonly string[] {
  const finder = isGuided ? 'guided search' : 'model checker';
  const hasParameters = ({ parameters }: RunSpec) => Object.keys(parameters).length > 0;
  return [
    findHiddenBug(given)?.why,
    found.interventions.length > 0 && `No seed showed the bug. The ${finder} found this run.`,
    hasParameters(given) && !hasParameters(found) && 'This run has the default parameters.',
  ].filter((sentence) => typeof sentence === 'string');
}
