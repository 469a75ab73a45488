/**
 * Question view of a lesson. The setting and question are above the diagram, and the run is stopped
 * before the deciding event. The answer adds the figure's steps, the concept and the fix.
 */
import { useEffect, useState, type ReactNode } from 'react';
import { AfterDiagram } from '../../ui/controls/AfterDiagram.tsx';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { Section } from '../../ui/failures/Section.tsx';
import { Banners } from '../../panels/notices/Banners.tsx';
import { Concept } from '../../panels/story/Concept.tsx';
import { Diagram } from '../../panels/diagram/Diagram.tsx';
import type { QuestionState } from '../../model/run/question-state.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import controls from '../../ui/style/controls.module.css';
import { stripMarkup } from '../../model/text/strip-markup.ts';
import styles from './ask.module.css';
import figureStyles from './figure.module.css';
import { PredictionHeader } from './PredictionHeader.tsx';
import { listenForPredictionKeys } from './keys.ts';
import { Question } from './Question.tsx';

/** These components are needed only after the answer. */
const AnswerReveal = lazyComponent(
  async () => (await import('./AnswerReveal.tsx')).AnswerReveal,
  null,
);
const NextSteps = lazyComponent(async () => (await import('./NextSteps.tsx')).NextSteps, null);
const SideNotes = lazyComponent(async () => (await import('./SideNotes.tsx')).SideNotes, null);
const OutcomeRate = lazyComponent(async () => (await import('./OutcomeRate.tsx')).OutcomeRate);

/** Display mode: full page, embedded in a frame, or projected. */
export type DisplayMode = 'whole' | 'framed' | 'large';

export interface PredictionViewProps {
  /** The run up to the current point. */
  readonly run: OpenRun;
  readonly asking: QuestionState;
  readonly mode: DisplayMode;
  /** Playback controls. */
  readonly transport: ReactNode;
}

export function PredictionView({ run, asking, mode, transport }: PredictionViewProps) {
  const { isRevealed, whole } = asking;
  // The outcome rate replaces one figure, and closes when another run is shown.
  const [rateOver, setRateOver] = useState<QuestionState | null>(null);
  const showsRate = rateOver === asking;
  useEffect(listenForPredictionKeys, []);
  return (
    <div className={styles['room']} data-way={mode}>
      {mode === 'whole' && <PredictionHeader lesson={run.lesson} />}
      <Banners />
      <main className={styles['main']}>
        {mode !== 'whole' && <h1 className={controls['hidden']}>{run.lesson.title}</h1>}
        <Section name="The question" about={asking}>
          {isRevealed ? (
            <AnswerReveal asking={asking} mode={mode} />
          ) : (
            <Question asking={asking} mode={mode} />
          )}
        </Section>
        {showsRate ? (
          <Section name="The outcome rate" about={whole}>
            <OutcomeRate
              asking={asking}
              asksGuess={mode !== 'large'}
              onClose={() => setRateOver(null)}
            />
          </Section>
        ) : (
          <Figure run={run} asking={asking} mode={mode} />
        )}
      </main>
      {isRevealed && mode === 'whole' && run.lesson.concept && (
        <section className={styles['summary']} aria-label="Concept">
          <Concept lesson={run.lesson} />
        </section>
      )}
      <footer className={styles['foot']}>
        {(mode === 'framed' || (mode === 'whole' && !isRevealed)) && transport}
        {isRevealed && mode !== 'framed' && (
          <NextSteps
            asking={asking}
            mode={mode}
            onShowRate={showsRate ? null : () => setRateOver(asking)}
          />
        )}
      </footer>
      <p className={controls['hidden']} role="status">
        <AfterDiagram>
          <span>{stripMarkup(getAnnouncement(asking))}</span>
        </AfterDiagram>
      </p>
    </div>
  );
}

/** A presentation has no list of steps, because it shows them one by one. */
function Figure({ run, asking, mode }: Omit<PredictionViewProps, 'transport'>) {
  return (
    <div className={figureStyles['figure']}>
      <Section name="The diagram" about={run}>
        <Diagram run={run} />
      </Section>
      {asking.isRevealed && mode !== 'large' && (
        <Section name="The steps" about={run}>
          <SideNotes run={run} asking={asking} mode={mode} />
        </Section>
      )}
    </div>
  );
}

/** Returns the screen-reader text: the question, then nothing during playback, then the outcome. */
function getAnnouncement(asking: QuestionState): string {
  if (!asking.isRevealed) return asking.given ? '' : asking.question.text;
  const { question, whole } = asking.example ?? asking;
  return question ? `${question.answer.happened} ${question.answer.because}` : whole.variant.ends;
}
