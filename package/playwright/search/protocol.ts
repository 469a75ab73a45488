/** The search of a user's protocol. It is the job of `lightcone check`, for one variant. */
import { CALLS_RETURN } from '../../../sim-core/conventions/calls-return.ts';
import { runJob } from '../../../sim-core/jobs/execute.ts';
import type { CheckRow } from '../../../sim-core/lesson/check-row.ts';
import type { Scenario } from '../../../sim-core/lesson/scenario.ts';
import { unwrap } from '../../input-error.ts';
import { omitUndefined, toLink } from '../../convert.ts';
import { resolveSpec } from '../../../sim-core/lesson/resolve.ts';
import { MISSED_BUG, noProof, SKIPPED, toProof } from './evidence.ts';
import type { Evidence, Proof, Sampled, SearchRequest, SearchResult } from './evidence.ts';

export function searchProtocol(request: SearchRequest): SearchResult {
  const { scenario, spec, claims, seeds, states, effort } = request;
  const limits = omitUndefined({ seeds, states, effort });
  const { rows } = unwrap(
    runJob({ job: 'check', spec, fixesParameters: true, ...limits }, [scenario]),
  );
  const own = rows.filter(({ claim }) => claims.includes(claim));
  const evidence = own.map((row): Evidence => {
    const sampled = readRow(scenario, row);
    const proof = readProof(row);
    return {
      ...sampled,
      isExercised: sampled.isExercised || proof.isProved,
      proof,
    };
  });
  const isProved = evidence.every(({ proof }) => proof.isProved);
  return { evidence, warnings: listWarnings(request, rows, isProved) };
}

function readRow({ lesson }: Scenario, row: CheckRow): Sampled {
  const { claim, example, search } = row;
  const isViolated = row.violated > 0 || search?.outcome === 'violated';
  const isFailure = example && (isViolated || example.code === 'claim-error');
  return {
    claim,
    failing: isFailure ? unwrap(resolveSpec(toLink(example.link).spec, lesson)) : null,
    undecided: row.unknown,
    isExercised: row.tested > 0,
  };
}

function readProof({ search, expect, observation }: CheckRow): Proof {
  if (!search) return noProof(SKIPPED);
  const proof = toProof(search);
  return proof.isProved && expect !== 'holds' && !observation ? noProof(MISSED_BUG) : proof;
}

/** A lesson's text has no bearing on a claim. Nor has a timer that only the model checker fired. */
function listWarnings(
  { scenario, spec: { variant }, seeds }: SearchRequest,
  rows: readonly CheckRow[],
  isProved: boolean,
): string[] {
  const warnings = rows.flatMap((row) => [...(row.warnings ?? []), ...describeStuck(row)]);
  if (warnings.length === 0) return [];
  const unused = (isProved && scenario.findWarnings?.(variant, seeds)) || [];
  const harmless = [
    ...(scenario.reviewLesson?.(variant).warnings ?? []),
    ...unused.filter(({ kind }) => kind === 'timer').map(({ sentence }) => sentence),
  ];
  return warnings.filter((warning) => !harmless.includes(warning));
}

/** Like a deadlock, an operation that never returns can make every other claim hold. */
function describeStuck({ claim, expect, ok, example }: CheckRow): string[] {
  if (claim !== CALLS_RETURN || expect !== 'holds' || ok || !example) return [];
  return [`An operation never returns, although no fault occurs. ${example.sentence}`];
}
