/** Check results: a heading and a figure for the selected claim, and a list of all claims. */
import type { ReactNode } from 'react';
import type { Guide } from '../../../sim-core/trace/guide.ts';
import { NoticedIcon, UntestedIcon, ViolatedIcon } from '../../controls/icons.tsx';
import { FootingIcon } from '../../panels/verdicts/FootingIcon.tsx';
import { nameWords } from '../../words/claim-words.ts';
import type { Configuration } from '../../worker/search-messages.ts';
import { answerWords, headingOf, type Answer } from './answers.ts';
import styles from './states.module.css';

/** The claims that the results refer to. */
export interface Subject {
  readonly claims: Configuration['claims'];
  /** The selected claim. */
  readonly claim: string;
  readonly observations: Configuration['observations'];
  readonly doubts: Configuration['doubts'];
  readonly leftOut: Configuration['leftOut'];
  readonly guide: Guide | undefined;
}

export interface AnswerViewProps {
  readonly subject: Subject;
  readonly answers: readonly Answer[];
  readonly isRunning: boolean;
  readonly shape: ReactNode;
  /** Caveats shown below the figure. */
  readonly caption: string;
  /** Renders a link to a run that violates a claim. */
  readonly renderLink: (answer: Extract<Answer, { is: 'violated' }>) => ReactNode;
}

export function AnswerView({
  subject,
  answers,
  isRunning,
  shape,
  caption,
  renderLink,
}: AnswerViewProps) {
  const first = answerLookedAt(subject, answers);
  if (!first) return null;
  const isOpen = isRunning && (first.is === 'never' || first.is === 'not exercised');
  const [name, words] = toldOf(subject, first);
  return (
    <div className={styles['answers']}>
      <figure>
        <h3
          data-is={first.is}
        >{`${headingOf(first, findKind(subject, first.claim))}${isOpen ? ', so far' : ''}`}</h3>
        {shape}
        <figcaption>
          <strong>{`${name}: ${words}.`}</strong> {`${reservationOf(subject, first)} ${caption}`}
        </figcaption>
      </figure>
      <ul className={styles['claims']} aria-label="Claims">
        {answers.map((answer) => (
          <li key={answer.claim} data-is={answer.is}>
            {answer.is === 'never' && <FootingIcon on={answer.footing.on} />}
            {answer.is === 'violated' && <ViolatedIcon />}
            {answer.is === 'observation' && <NoticedIcon />}
            {(answer.is === 'not judged' || answer.is === 'not exercised') && <UntestedIcon />}
            <span>
              {`${toldOf(subject, answer)[0]}: `}
              <strong>{toldOf(subject, answer)[1]}</strong>
              <small>{reservationOf(subject, answer)}</small>
              {answer.is === 'violated' && <> {renderLink(answer)}</>}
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
export function answerLookedAt(subject: Subject, answers: readonly Answer[]): Answer | undefined {
  if (answers.length === 0) return undefined;
  const { claim, leftOut } = subject;
  const why = leftOut[claim] ?? 'This variant does not have this claim.';
  return answers.find((one) => one.claim === claim) ?? { claim, is: 'not judged', why };
}

/** Returns why a claim was not checked, or why its result is weaker than it looks. */
function reservationOf({ doubts }: Subject, answer: Answer): string {
  if ('why' in answer) return answer.why ?? '';
  const isOnStates = answer.is === 'never' && answer.footing.on !== 'seeds';
  return (isOnStates && doubts[answer.claim]) || '';
}

function findKind({ claims }: Subject, claim: string) {
  return claims.find(({ name }) => name === claim)?.kind ?? 'always';
}

/** Returns a claim's display name and its result as text. */
function toldOf(subject: Subject, answer: Answer): readonly [string, string] {
  const { claim } = answer;
  const { guide } = subject;
  const kind = findKind(subject, claim);
  const [happened, words] = [guide?.happened?.[claim], guide?.claims?.[claim]];
  return [nameWords({ claim, kind, happened, words }), answerWords(answer, kind)];
}

/** Returns the screen-reader announcement for a finished check. */
export function statusOf(subject: Subject, answers: readonly Answer[]): string {
  const first = answerLookedAt(subject, answers);
  return first ? `${toldOf(subject, first).join(': ')}.` : '';
}
