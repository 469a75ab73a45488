/** The caption: what happened, and why. A click opens the earlier captions. */
import { useLayoutEffect, useRef, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { CaptionText } from '../../../sim-core/run/live/captions/caption.ts';
import { joinUnits } from '../../model/text/format-data.ts';
import { findStepNumber } from '../../panels/live/rows/steps.ts';
import { useLiveData } from '../../panels/live/use-live.ts';
import { live, type LiveState } from '../../session/live/live.ts';
import { shownCaption } from '../../session/live/shown-caption.ts';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { useSize } from '../../ui/page/use-size.ts';
import { EarlierCaptions, HistoryButton } from './History.tsx';
import { findLimit } from './next-steps.ts';
import styles from './caption.module.css';

/** @param children the next steps */
export function CaptionBar({ children }: { readonly children: ReactNode }) {
  const limit = useStore(live, findLimit);
  const caption = useStore(shownCaption, (state) => (limit === null ? state.caption : null));
  const intro = useLiveData(readIntro);
  const number = useStore(live, ({ view }) => view && caption && findStepNumber(view, caption));
  const isNewRun = useStore(shownCaption, (state) => state.isNewRun);
  const { text, reason } = caption ?? intro;
  const told = { text: isNewRun ? `New run. ${text}` : text, reason };
  const words = limit === null ? told : { text: limit, reason: AT_LIMIT };
  const isAlert = limit !== null || caption?.kind === 'finding';
  return (
    <div className={styles['bar']} data-tone={limit === null ? caption?.tone : 'observed'}>
      <div className={styles['caption']}>
        {number !== null && (
          <b className={styles['number']} aria-hidden>
            {number}
          </b>
        )}
        <div className={styles['log']} role="log" aria-label="Results">
          <EarlierCaptions shown={caption?.id} />
          {/* A screen reader announces a new entry whole. */}
          <Entry key={`${words.text} ${words.reason}`} words={words} isAlert={isAlert} />
        </div>
        <HistoryButton />
      </div>
      {children}
    </div>
  );
}

const AT_LIMIT = 'Save it, or start over.';

function readIntro({ view }: LiveState): CaptionText {
  return view?.narration.intro ?? { text: '', reason: '' };
}

/** The bar's height is fixed, so that the pictures stay in place. A long caption shrinks to fit. */
const SCALES = [1, 0.92, 0.85, 0.78, 0.72, 0.66];

function Entry({ words, isAlert }: { readonly words: CaptionText; readonly isAlert: boolean }) {
  const entry = useRef<HTMLDivElement>(null);
  const size = useSize(entry);
  useLayoutEffect(() => {
    const element = entry.current;
    if (!element || !size) return;
    for (const scale of SCALES) {
      element.style.setProperty('--scale', String(scale));
      if (element.scrollHeight <= element.clientHeight) return;
    }
  }, [size]);
  return (
    <div ref={entry} className={styles['entry']} role={isAlert ? 'alert' : undefined}>
      <p>
        <strong>
          <SafeText text={joinUnits(words.text)} />
        </strong>{' '}
        <SafeText text={joinUnits(words.reason)} />
      </p>
    </div>
  );
}
