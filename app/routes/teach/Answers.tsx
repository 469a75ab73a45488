/** View of a student's submission. Lists each answer with a link to its run. */
import { useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { CARDS } from '../../../scenarios/cards.ts';
import { assert } from '../../../sim-core/base/assert.ts';
import { count } from '../../../sim-core/base/text/format.ts';
import { writeLink } from '../../../sim-core/spec/link.ts';
import { splitSource } from '../../../sim-core/spec/protocol-source.ts';
import {
  getConfidence,
  type LessonChoices,
  type RunAnswer,
  type StudentAnswer,
} from '../../../sim-core/teaching/answer.ts';
import { fullName, isNamed } from '../../../sim-core/teaching/pack.ts';
import { unpackText } from '../../../sim-core/teaching/packed-text.ts';
import { writeSketchLink } from '../../../sim-core/sketches/notation/link.ts';
import { readAnswersInLink } from '../../../sim-core/teaching/read-answers.ts';
import { MAX_SUBMISSION_SIZE } from '../../../sim-core/teaching/submission.ts';
import { SafeText as Quoting } from '../../ui/controls/SafeText.tsx';
import { course } from '../../session/course.ts';
import { classDownload, showGrading } from '../../session/grading/class-download.ts';
import { getStepTarget } from '../../session/courses/targets.ts';
import { findAnswer, note } from '../../session/answers/give-answers.ts';
import { notebook } from '../../session/answers/notebook.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { Courses } from './Courses.tsx';
import { CodeConflict } from './code/CodeConflict.tsx';
import { listPacks, packs } from '../../session/courses/packs.ts';
import { hasConflict } from './restore-answers.ts';
import { Restore } from './Restore.tsx';
import controls from '../../ui/style/controls.module.css';
import styles from './parts/teach.module.css';

export function Answers({ packed }: { readonly packed: string }) {
  const read = useMemo(() => readAnswersInLink(packed), [packed]);
  const [isRestored, setIsRestored] = useState(false);
  if (!read.ok) return <Courses error={read.error} />;
  const { name, pack, answers } = read.value.handed;
  return (
    <>
      <h1>{name ?? 'Anonymous answers'}</h1>
      <p className={styles['lead']}>
        {count(answers.length, 'answer')} submitted.{' '}
        <Button onClick={() => grade(packed, pack)}>Grade these answers</Button>
      </p>
      {read.value.notices.length > 0 && (
        <p role="status" className={styles['notice']}>
          <Quoting text={read.value.notices.join(' ')} />
        </p>
      )}
      {answers.length > 0 && <Restore handed={read.value.handed} onChange={setIsRestored} />}
      <h2 className={controls['hidden']}>Answers</h2>
      <ol className={styles['steps']}>
        {answers.map((answer, index) => (
          <li key={index}>
            <span className={styles['sign']}>{index + 1}</span>
            <div>
              <AnswerSummary answer={answer} />
              {isRestored && <Conflict answer={answer} />}
            </div>
          </li>
        ))}
      </ol>
    </>
  );
}

/** Grades against the course that the answers name, or else against the open one. */
function grade(packed: string, id = course.getState().open?.id): void {
  const written = unpackText(packed, MAX_SUBMISSION_SIZE);
  assert(written.ok, 'the answers on the screen can be unpacked');
  const { dropped } = classDownload.getState();
  const name = dropped?.link === location.hash ? dropped.name : 'answers.json';
  showGrading([new File([written.value], name)], id ? `course=${id}` : '');
}

/** Marks an answer that was not restored. Free text is not a prediction, so it can be replaced. */
function Conflict({ answer }: { readonly answer: StudentAnswer }) {
  const { answers } = useStore(notebook);
  if ('assignment' in answer) return <CodeConflict answer={answer} />;
  if (!hasConflict(answers, answer)) return null;
  const isText = 'question' in answer && answer.choice === undefined;
  return (
    <>
      <p className={styles['soft']}>Not restored: this browser has another answer.</p>
      {isText && (
        <>
          <p className={styles['own']}>{findAnswer(answers, answer)?.text}</p>
          <Button onClick={() => note(answer)}>Replace it with the file’s text</Button>
        </>
      )}
    </>
  );
}

/** Gives no choice numbers, because a stored index is not the position on the screen. */
function describeChoices(answer: LessonChoices): string {
  if ('choice' in answer) return 'One outcome predicted';
  const { length } = answer.possible;
  return `${length} ${length === 1 ? 'outcome' : 'outcomes'} ticked`;
}

function describeConfidence(answer: RunAnswer): string {
  return getConfidence(answer) ?? 'confidence not chosen';
}

/** The title of a teacher's own step is known only if its course is on this device. */
function findTitle(name: string): string {
  for (const pack of listPacks(packs.getState().opened)) {
    const step = pack.steps.find((one) => {
      const isOwn = isNamed(one) || 'assignment' in one;
      return isOwn && fullName(pack, one) === name;
    });
    if (step && 'question' in step) return step.ask;
    if (step) return getStepTarget(step, pack.id)?.title ?? name;
  }
  return name.replace(/^.*\//, '');
}

function AnswerSummary({ answer }: { readonly answer: StudentAnswer }) {
  if ('lesson' in answer) {
    const { lesson: scenario, variant, seed, parameters } = answer;
    const spec = { scenario, variant, seed, parameters, interventions: [] };
    const title = CARDS.find(({ id }) => id === scenario)?.title ?? scenario;
    return (
      <>
        <h3>
          <a href={writeLink({ spec, view: {} })}>{title}</a>
        </h3>
        <p
          className={styles['soft']}
        >{`${describeChoices(answer)}, ${describeConfidence(answer)}`}</p>
      </>
    );
  }
  if ('protocol' in answer) {
    return (
      <>
        <h3>{findTitle(answer.protocol)}</h3>
        <p className={styles['soft']}>
          {`${answer.texts?.join('; ') ?? describeChoices(answer)}, ${describeConfidence(answer)}`}
        </p>
      </>
    );
  }
  if ('assignment' in answer) {
    return (
      <>
        <h3>{findTitle(answer.assignment)}</h3>
        <details>
          <summary>Code</summary>
          <pre className={styles['code']}>{splitSource(answer.source).main}</pre>
        </details>
      </>
    );
  }
  if ('sketch' in answer) {
    const { sketch, number, text, reading, replies } = answer;
    const filled = count(Object.keys(replies).length, 'cell');
    return (
      <>
        <h3>
          <a href={writeSketchLink({ ask: true, text, reading })}>{findTitle(sketch)}</a>
        </h3>
        <p className={styles['soft']}>{`Sketch ${number}, ${filled} filled in`}</p>
      </>
    );
  }
  if ('challenge' in answer) return <h3>{getStepTarget(answer, '')?.title}</h3>;
  return (
    <>
      <h3>{findTitle(answer.question)}</h3>
      <p className={styles['own']}>{answer.text}</p>
    </>
  );
}
