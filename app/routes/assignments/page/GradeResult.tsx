/** The grader's progress, and then its result in words. */
import type { Checked } from '../../../../sim-core/teaching/code-grade.ts';
import { HoldsIcon, UnknownIcon, ViolatedIcon } from '../../../ui/controls/icons.tsx';
import { SafeText } from '../../../ui/controls/SafeText.tsx';
import type { Grading } from '../../../worker/assignment-messages.ts';
import styles from './workbench.module.css';

export interface GradeResultProps {
  readonly grading: Grading | null;
  readonly isOutdated: boolean;
}

const MARKS = {
  right: { headline: 'Your code passes.', Icon: HoldsIcon },
  wrong: { headline: 'Your code fails.', Icon: ViolatedIcon },
  unread: { headline: 'Your code was not marked.', Icon: UnknownIcon },
} as const;

export function GradeResult({ grading, isOutdated }: GradeResultProps) {
  const done = grading?.status === 'done' ? grading : null;
  const mark = done ? done.mark : grading?.status;
  return (
    <div className={styles['result']} data-mark={done && isOutdated ? 'outdated' : mark}>
      <div role="status">
        {done && isOutdated && <p>This result is out of date. You have edited the code since.</p>}
        {grading && <Sentence grading={grading} />}
        {done?.checked && <Claims checked={done.checked} />}
      </div>
      {/* A screen reader should not read out each report of progress. */}
      {grading?.status === 'working' && <small>{grading.text}</small>}
    </div>
  );
}

function Sentence({ grading }: { readonly grading: Grading }) {
  if (grading.status === 'working') return <strong>Grading…</strong>;
  const { headline, Icon } =
    grading.status === 'done' ? MARKS[grading.mark] : { ...MARKS.unread, headline: STOPPED };
  return (
    <p>
      <strong>
        <Icon /> {headline}
      </strong>{' '}
      <SafeText text={grading.status === 'done' ? grading.sentence : grading.text} />
    </p>
  );
}

const STOPPED = 'The grader stopped.';

function Claims({ checked }: { readonly checked: Checked }) {
  return (
    <>
      <ul aria-label="Claims that were checked">
        {checked.claims.map((claim, index) => (
          <li key={index}>
            <SafeText text={claim} />
          </li>
        ))}
      </ul>
      <small>
        This is not a proof, because other runs may fail. The result is advisory: your teacher
        grades the code that you hand in.
      </small>
    </>
  );
}
