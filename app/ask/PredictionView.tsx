/**
 * Prediction view of a lesson. The question is above the diagram, and the run is stopped before the
 * deciding event. After the user answers, the outcome replaces the question.
 */
import { useEffect, useState, type ReactNode } from 'react';
import { AfterDiagram } from '../controls/AfterDiagram.tsx';
import { lazyComponent } from '../controls/lazy-component.tsx';
import { Section } from '../failures/Section.tsx';
import { Banners } from '../panels/notices/Banners.tsx';
import { Diagram } from '../diagram/Diagram.tsx';
import type { QuestionState } from '../run/question-state.ts';
import type { OpenRun } from '../run/open-run.ts';
import controls from '../style/controls.module.css';
import { stripMarkup } from '../text/strip-markup.ts';
import styles from './ask.module.css';
import figureStyles from './figure.module.css';
import { PredictionHeader } from './PredictionHeader.tsx';
import { listenForPredictionKeys } from './keys.ts';
import { Question } from './Question.tsx';

/** These components load while the user thinks. */
const AnswerReveal = lazyComponent(
  async () => (await import('./AnswerReveal.tsx')).AnswerReveal,
  null,
);
const NextSteps = lazyComponent(async () => (await import('./NextSteps.tsx')).NextSteps, null);
const StepList = lazyComponent(
  async () => (await import('../panels/story/StepList.tsx')).StepList,
  null,
);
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
  const [rateRequest, setRateRequest] = useState<RateRequest | null>(null);
  useEffect(listenForPredictionKeys, []);
  return (
    <div className={styles['room']} data-way={mode}>
      {mode === 'whole' && <PredictionHeader lesson={run.lesson} />}
      <Banners />
      <main className={styles['main']}>
        <Section name="The question" about={asking}>
          {isRevealed ? <AnswerReveal asking={asking} /> : <Question asking={asking} mode={mode} />}
        </Section>
        {rateRequest === null ? (
          <AnswerFigure run={run} hasSteps={isRevealed && mode !== 'large'} />
        ) : (
          <Section name="The outcome rate" about={whole}>
            <OutcomeRate
              asking={asking}
              guess={rateRequest.guess}
              onClose={() => setRateRequest(null)}
            />
          </Section>
        )}
      </main>
      <footer className={styles['foot']}>
        {(mode === 'framed' || (mode === 'whole' && !isRevealed)) && transport}
        {isRevealed && mode !== 'framed' && (
          <NextSteps
            asking={asking}
            mode={mode}
            isRateShown={rateRequest !== null}
            onShowRate={(guess) => setRateRequest({ guess })}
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

/** @param hasSteps true to list the steps. A presentation shows them one by one instead. */
function AnswerFigure({ run, hasSteps }: { readonly run: OpenRun; readonly hasSteps: boolean }) {
  return (
    <div className={figureStyles['figure']}>
      <Section name="The diagram" about={run}>
        <Diagram run={run} />
      </Section>
      {hasSteps && (
        <Section name="The steps" about={run}>
          <StepList run={run} />
        </Section>
      )}
    </div>
  );
}

/** State of the open outcome-rate view. */
interface RateRequest {
  /** The user's guess out of 100 runs, or null if there is none. */
  readonly guess: number | null;
}

/** Returns the screen-reader text: the question, then nothing during playback, then the outcome. */
function getAnnouncement({ question, given, isRevealed }: QuestionState): string {
  const { happened, because } = question.answer;
  if (isRevealed) return `${happened} ${because}`;
  return given ? '' : question.text;
}
