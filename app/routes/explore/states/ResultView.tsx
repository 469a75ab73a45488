/** Check results: a heading and a figure for the selected claim, and a list of all claims. */
import type { ReactNode } from 'react';
import type { ModelSummary } from '../../../../sim-core/reports/search.ts';
import type { Guide } from '../../../../sim-core/trace/guide.ts';
import { NoticedIcon, UntestedIcon, ViolatedIcon } from '../../../ui/controls/icons.tsx';
import { CoverageIcon } from '../../../panels/verdicts/CoverageIcon.tsx';
import { formatClaimName } from '../../../model/text/claim-text.ts';
import { describeResult, formatHeading, type ClaimResult } from './results.ts';
import styles from './states.module.css';

/** The claims that the results refer to. */
export interface CheckSubject {
  readonly claims: ModelSummary['claims'];
  /** The selected claim. */
  readonly claim: string;
  readonly observations: ModelSummary['observations'];
  /** The observations of a user's protocol that should happen in some run. */
  readonly possibilities: readonly string[];
  readonly doubts: ModelSummary['doubts'];
  readonly leftOut: ModelSummary['leftOut'];
  readonly guide: Guide | undefined;
}

export interface ResultViewProps {
  readonly subject: CheckSubject;
  readonly answers: readonly ClaimResult[];
  readonly isRunning: boolean;
  readonly shape: ReactNode;
  /** Caveats shown below the figure. */
  readonly caption: string;
  /** Renders a link to a run that violates a claim. */
  readonly renderLink: (answer: Extract<ClaimResult, { is: 'violated' | 'possible' }>) => ReactNode;
}

export function ResultView({
  subject,
  answers,
  isRunning,
  shape,
  caption,
  renderLink,
}: ResultViewProps) {
  const first = findSelectedResult(subject, answers);
  if (!first) return null;
  const isProvisional = isRunning && (first.is === 'never' || first.is === 'not exercised');
  const [name, words] = describeClaimResult(subject, first);
  const exemption = subject.guide?.exemptions?.[first.claim];
  const heading = formatHeading(first, findKind(subject, first.claim), exemption);
  return (
    <div className={styles['answers']}>
      <figure>
        <h3 data-is={first.is}>{heading + (isProvisional ? ', so far' : '')}</h3>
        {shape}
        <figcaption>
          <strong>{`${name}: ${words}.`}</strong> {`${getCaveat(subject, first)} ${caption}`}
        </figcaption>
      </figure>
      <ul className={styles['claims']} aria-label="Claims">
        {answers.map((answer) => (
          <li key={answer.claim} data-is={answer.is}>
            {answer.is === 'never' && <CoverageIcon on={answer.coverage.on} />}
            {answer.is === 'violated' && <ViolatedIcon />}
            {(answer.is === 'observation' || answer.is === 'possible') && <NoticedIcon />}
            {(answer.is === 'not judged' || answer.is === 'not exercised') && <UntestedIcon />}
            <span>
              {`${describeClaimResult(subject, answer)[0]}: `}
              <strong>{describeClaimResult(subject, answer)[1]}</strong>
              <small>{getCaveat(subject, answer)}</small>
              {'how' in answer && <> {renderLink(answer)}</>}
            </span>
          </li>
        ))}
      </ul>
    </div>
  );
}

/**
 * Returns the selected claim's result, never another claim's. Undefined until there are results.
 */
export function findSelectedResult(
  subject: CheckSubject,
  answers: readonly ClaimResult[],
): ClaimResult | undefined {
  if (answers.length === 0) return undefined;
  const { claim, leftOut } = subject;
  const why = leftOut[claim]?.sentence ?? 'This variant does not have this claim.';
  return answers.find((one) => one.claim === claim) ?? { claim, is: 'not judged', why };
}

/** Returns why a claim was not checked, or why its result is weaker than it looks. */
function getCaveat({ doubts }: CheckSubject, answer: ClaimResult): string {
  if ('why' in answer) return answer.why ?? '';
  const isOnStates = answer.is === 'never' && answer.coverage.on !== 'seeds';
  return (isOnStates && doubts[answer.claim]) || '';
}

function findKind({ claims }: CheckSubject, claim: string) {
  return claims.find(({ name }) => name === claim)?.kind ?? 'always';
}

/** Returns a claim's display name and its result as text. */
function describeClaimResult(
  subject: CheckSubject,
  answer: ClaimResult,
): readonly [string, string] {
  const { claim } = answer;
  const { guide } = subject;
  const kind = findKind(subject, claim);
  const happened = guide?.happened?.[claim];
  const words = guide?.claims?.[claim];
  const result = describeResult(answer, kind, guide?.exemptions?.[claim]);
  return [formatClaimName({ claim, kind, happened, words }), result];
}

/** Returns the screen-reader announcement for a finished check. */
export function formatStatus(subject: CheckSubject, answers: readonly ClaimResult[]): string {
  const first = findSelectedResult(subject, answers);
  return first ? `${describeClaimResult(subject, first).join(': ')}.` : '';
}
