/** Outcome of one command of the suite, read from its exit code and its JSON output. */
import type { CheckRow } from '../../sim-core/lesson/check-row.ts';
import type { SuiteCommand } from './suite.ts';

export type Outcome =
  | { readonly is: 'passed' }
  /** A safety claim that should hold is violated. `replay` has the arguments that show the run. */
  | { readonly is: 'violated'; readonly claim: string; readonly replay: readonly string[] }
  /** The command failed in another way: a changed rate, a lack of progress or a crash. */
  | { readonly is: 'other failure'; readonly why: string };

interface ExploreOutput {
  readonly claims: readonly {
    readonly claim: string;
    readonly outcome: string;
    readonly observation?: true;
  }[];
}

/** @param output standard output and standard error together */
export function readOutcome(command: SuiteCommand, code: number | null, output: string): Outcome {
  if (code === 0) return { is: 'passed' };
  const json = /^[[{]$[^]*^[\]}]$/m.exec(output)?.[0];
  if (code !== 1 || json === undefined) {
    const lastLine = output.trim().split('\n').at(-1) ?? '';
    return { is: 'other failure', why: `exit code ${code}: ${lastLine.slice(0, 200)}` };
  }
  // The casts are safe because both commands document their JSON output.
  return command.args[0] === 'check'
    ? readCheck(command, JSON.parse(json) as CheckRow[])
    : readExplore(command, JSON.parse(json) as ExploreOutput);
}

function readCheck({ safetyClaims }: SuiteCommand, rows: readonly CheckRow[]): Outcome {
  const failed = rows.filter(({ ok }) => !ok);
  const row = failed.find(
    ({ claim, failingSeed }) => failingSeed !== undefined && safetyClaims.includes(claim),
  );
  if (!row) return describeOthers(failed);
  const seed = String(row.failingSeed);
  const replay = ['run', row.scenario, '--variant', row.variant, '--seed', seed];
  return { is: 'violated', claim: row.claim, replay };
}

function readExplore({ args, safetyClaims }: SuiteCommand, { claims }: ExploreOutput): Outcome {
  const failed = claims.filter(
    ({ outcome, observation }) => outcome === 'violated' && !observation,
  );
  const claim = failed.find((one) => safetyClaims.includes(one.claim))?.claim;
  if (claim === undefined) return describeOthers(failed);
  return { is: 'violated', claim, replay: [...args, '--claim', claim] };
}

function describeOthers(failed: readonly { readonly claim: string }[]): Outcome {
  const claims = [...new Set(failed.map(({ claim }) => claim))].join(', ');
  return { is: 'other failure', why: `a rate or a progress claim differs: ${claims}` };
}
