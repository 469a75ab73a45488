/** The free-text answers to one question, each with the lecturer's points. */
import { useStore } from 'zustand';
import type { FreeText } from '../../../grading/class/free-text.ts';
import type { GradedStudent } from '../../../grading/class/graded-class.ts';
import { StorageNotice } from '../../panels/notices/StorageNotice.tsx';
import { RadioButtons } from '../../ui/controls/RadioButtons.tsx';
import controls from '../../ui/style/controls.module.css';
import styles from './grading.module.css';
import { setTextCredit, textCredits } from './text-credits.ts';

interface TextMarksProps {
  readonly question: FreeText;
  readonly students: readonly GradedStudent[];
}

const NOT_MARKED = 'Not marked';
const OPTIONS = [NOT_MARKED, '0', '0.25', '0.5', '0.75', '1'].map((id) => {
  return { id, label: id, hint: undefined };
});

export function TextMarks({ question: { model, texts }, students }: TextMarksProps) {
  const credits = useStore(textCredits);
  return (
    <>
      {model !== '' && <p className={styles['soft']}>{`Model answer: ${model}`}</p>}
      <StorageNotice stored={textCredits} subject="Your points" />
      <dl>
        {texts.map(({ row, text, key }) => (
          <div key={row}>
            <dt>
              <bdi>{students[row]?.called}</bdi>
            </dt>
            <dd dir="auto">{text}</dd>
            <dd>
              <RadioButtons
                name={`Points for ${students[row]?.called}`}
                className={controls['segments']}
                options={OPTIONS}
                value={String(credits[key] ?? NOT_MARKED)}
                onChange={(id) => setTextCredit(key, id === NOT_MARKED ? null : Number(id))}
              />
            </dd>
          </div>
        ))}
      </dl>
    </>
  );
}
