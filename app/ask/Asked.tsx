/**
 * Prediction view of a lesson. The question is above the diagram, and the run is stopped before the
 * deciding event. After the user answers, the outcome replaces the question.
 */
import { useEffect, useState, type ReactNode } from 'react';
import { AfterPicture } from '../controls/AfterPicture.tsx';
import { fetched } from '../controls/fetched.tsx';
import { Section } from '../failures/Section.tsx';
import { Banners } from '../panels/notices/Banners.tsx';
import { Picture } from '../picture/Picture.tsx';
import type { Asking } from '../run/asking.ts';
import type { OpenRun } from '../run/open-run.ts';
import controls from '../style/controls.module.css';
import { unmarked } from '../words/unmarked.ts';
import styles from './ask.module.css';
import { AskedHead } from './AskedHead.tsx';
import { startAskingKeys } from './keys.ts';
import { Question } from './Question.tsx';

/** These components load while the user thinks. */
const Told = fetched(async () => (await import('./Told.tsx')).Told, null);
const Onwards = fetched(async () => (await import('./Onwards.tsx')).Onwards, null);
const Often = fetched(async () => (await import('./Often.tsx')).Often);

/** Display mode: full page, embedded in a frame, or projected. */
export type AskedWay = 'whole' | 'framed' | 'large';

export interface AskedProps {
  /** The run up to the current point. */
  readonly run: OpenRun;
  readonly asking: Asking;
  readonly way: AskedWay;
  /** Playback controls. */
  readonly transport: ReactNode;
}

export function Asked({ run, asking, way, transport }: AskedProps) {
  const { isRevealed, whole } = asking;
  const [often, setOften] = useState<OftenAsked | null>(null);
  useEffect(startAskingKeys, []);
  return (
    <div className={styles['room']} data-way={way}>
      {way === 'whole' && <AskedHead lesson={run.lesson} />}
      <Banners />
      <main className={styles['main']}>
        <Section name="The question" about={asking}>
          {isRevealed ? <Told asking={asking} /> : <Question asking={asking} way={way} />}
        </Section>
        {often === null ? (
          <Section name="The diagram" about={run}>
            <Picture run={run} />
          </Section>
        ) : (
          <Section name="The outcome rate" about={whole}>
            <Often asking={asking} guess={often.guess} onClose={() => setOften(null)} />
          </Section>
        )}
      </main>
      <footer className={styles['foot']}>
        {(way === 'framed' || (way === 'whole' && !isRevealed)) && transport}
        {isRevealed && way !== 'framed' && (
          <Onwards
            asking={asking}
            way={way}
            isRateShown={often !== null}
            onShowRate={(guess) => setOften({ guess })}
          />
        )}
      </footer>
      <p className={controls['hidden']} role="status">
        <AfterPicture>
          <span>{unmarked(newsOf(asking))}</span>
        </AfterPicture>
      </p>
    </div>
  );
}

/** State of the open outcome-rate view. */
interface OftenAsked {
  /** The user's guess out of 100 runs, or null if there is none. */
  readonly guess: number | null;
}

/** Returns the screen-reader text: the question, then nothing during playback, then the outcome. */
function newsOf({ question, given, isRevealed }: Asking): string {
  const { happened, because } = question.answer;
  if (isRevealed) return `${happened} ${because}`;
  return given ? '' : question.text;
}
