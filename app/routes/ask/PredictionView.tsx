/**
 * Lesson view. The question shows its run up to the deciding event. The other stages, “How it
 * works”, the answer and the fix, show a run one step at a time.
 */
import { useEffect, useRef } from 'react';
import { AfterDiagram } from '../../ui/controls/AfterDiagram.tsx';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { Section } from '../../ui/failures/Section.tsx';
import { Banners } from '../../panels/notices/Banners.tsx';
import { Diagram } from '../../panels/diagram/Diagram.tsx';
import { ChartDock } from '../../panels/inspector/machine/ChartDock.tsx';
import type { QuestionState } from '../../model/run/question-state.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { getStage } from '../../model/run/stage.ts';
import controls from '../../ui/style/controls.module.css';
import { stripMarkup } from '../../../sim-core/base/text/strip-markup.ts';
import styles from './ask.module.css';
import { FullPageLink } from './FullPageLink.tsx';
import { describeOutcome } from './describe-outcome.ts';
import { PredictionHeader } from './PredictionHeader.tsx';
import { Question } from './Question.tsx';
import { Replay } from './Replay.tsx';

const SteppedStage = lazyComponent(async () => (await import('./SteppedStage.tsx')).SteppedStage);

/** Display mode: full page, embedded in a frame, or projected. */
export type DisplayMode = 'whole' | 'framed' | 'large';

export interface StageProps {
  /** The run on the screen. */
  readonly run: OpenRun;
  readonly asking: QuestionState;
  readonly mode: DisplayMode;
}

export function PredictionView({ run, asking, mode }: StageProps) {
  const main = useRef<HTMLElement>(null);
  // On a small screen, the button that opens a stage is below that stage's figure.
  useEffect(() => {
    main.current?.scrollTo(0, 0);
    scrollTo(0, 0);
  }, [asking]);
  return (
    <div className={styles['room']} data-way={mode}>
      {mode === 'whole' && <PredictionHeader run={run} asking={asking} />}
      <Banners />
      <main ref={main} className={styles['main']}>
        {mode !== 'whole' && <h1 className={controls['hidden']}>{asking.whole.lesson.title}</h1>}
        {asking.isRevealed ? (
          <Section name="The lesson" about={asking}>
            <SteppedStage run={run} asking={asking} mode={mode} />
          </Section>
        ) : (
          <QuestionStage run={run} asking={asking} mode={mode} />
        )}
        <ChartDock run={run} />
      </main>
      <p className={controls['hidden']} role="status">
        <AfterDiagram>
          <span>{stripMarkup(getAnnouncement(asking))}</span>
        </AfterDiagram>
      </p>
    </div>
  );
}

function QuestionStage({ run, asking, mode }: StageProps) {
  return (
    <div className={styles['asked']}>
      <Section name="The question" about={asking}>
        <Question asking={asking} mode={mode} />
      </Section>
      <div className={styles['past']}>
        <Section name="The diagram" about={run}>
          <Diagram run={run} />
        </Section>
        {mode !== 'large' && (
          <div className={styles['replay']}>
            <Replay asking={asking} />
            {mode === 'framed' && <FullPageLink run={run} />}
          </div>
        )}
      </div>
    </div>
  );
}

/** Returns the screen-reader text: the question, or the outcome of the run on the screen. */
function getAnnouncement(asking: QuestionState): string {
  if (!asking.isRevealed) return asking.question.text;
  const { question, whole } = asking.example ?? asking;
  if (getStage(asking) === 'intro') return whole.lesson.title;
  if (!question && whole.spec.code !== undefined) return describeOutcome(asking);
  if (!question) return `This variant’s outcome: ${whole.variant.ends}.`;
  return `${question.answer.happened} ${question.answer.because}`;
}
