/** Search for a violating seed, shown when the current run does not violate the claim. */
import { useMemo } from 'react';
import { formatNumber } from '../../../../sim-core/base/text/format.ts';
import { withoutEdits } from '../../../../sim-core/spec/spec.ts';
import { toExploreHash } from '../../../session/routes.ts';
import { labLink, type ExploreTarget } from '../target.ts';
import { Progress } from '../Finding.tsx';
import { useSearch } from './use-search.ts';

const SEEDS = 2000;

/**
 * Searches another variant if a lesson's variant is not expected to fail. Any variant of a user's
 * protocol may fail.
 */
export function NoFailure({ run, verdict }: ExploreTarget) {
  const { claim, isLiteral, isObservation } = verdict;
  const isWanted = isLiteral && isObservation;
  const failing = [run.variant, ...run.lesson.variants].find(({ expect }) => {
    return run.spec.code !== undefined || (expect[claim]?.is ?? 'holds') !== 'holds';
  });
  const search = useMemo(() => {
    if (!failing) return null;
    const spec = { ...withoutEdits(run.spec), variant: failing.id };
    return { job: 'failure', spec, claim, seeds: SEEDS } as const;
  }, [run, failing, claim]);
  const { found, is, trouble, stop } = useSearch<'failure'>(search);
  const { tried = 0, seed } = found;
  if (!failing || !search) {
    return (
      <p>
        No variant of this lesson is expected to violate this claim. Use model checking, below, to
        find out whether any variant can.
      </p>
    );
  }
  if (is === 'running') {
    const target = isWanted ? 'an example' : 'a violating run';
    const words = `Searching for ${target}: ${formatNumber(tried)} seeds tried.`;
    return <Progress label={words} fraction={tried / SEEDS} onStop={stop} />;
  }
  const of = failing === run.variant ? '' : ` of “${failing.title}”`;
  const verb = isWanted ? 'shows' : 'violates';
  if (seed === undefined) {
    const advice = isLiteral
      ? ' Model checking, below, also finds runs that are too rare for seeds.'
      : '';
    return (
      <p>{trouble ?? `None of the first ${formatNumber(tried)} seeds${of} ${verb} it.${advice}`}</p>
    );
  }
  const link = toExploreHash(labLink({ ...search.spec, seed }, { claim }));
  return (
    <p>
      {`Seed ${seed}${of} ${verb} it. `}
      <a href={link}>{`Minimal ${isWanted ? 'example' : 'counterexample'} for that run`}</a>
    </p>
  );
}
