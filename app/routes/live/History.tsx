/** The history of captions. Each entry rewinds to its moment. */
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Caption } from '../../../sim-core/run/live/captions/caption.ts';
import { holdLive, seekLive } from '../../session/live/controls.ts';
import { live } from '../../session/live/live.ts';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { formatClock } from './format-clock.ts';
import { ListButton, ListItem } from './ListButton.tsx';
import controls from '../../ui/style/controls.module.css';
import styles from './caption.module.css';

export function HistoryButton() {
  return (
    <ListButton name="History" className={styles['opener']} align="start">
      <History />
    </ListButton>
  );
}

/** The clock stops while the history is open. */
function History() {
  const [narration] = useState(() => live.getState().view?.narration);
  useEffect(holdLive, []);
  if (!narration) return null;
  const { history, intro } = narration;
  return (
    <ol className={styles['history']}>
      {history.toReversed().map(({ id, at, text, reason, tone }) => (
        <li key={id} data-tone={tone}>
          <ListItem title="Rewind to this moment" onChoose={() => seekLive(at)}>
            <time>{formatClock(at)}</time>
            <span>
              <strong>
                <SafeText text={text} />
              </strong>{' '}
              <SafeText text={reason} />
            </span>
          </ListItem>
        </li>
      ))}
      <li>
        <p>
          <SafeText text={`${intro.text} ${intro.reason}`} />
        </p>
      </li>
    </ol>
  );
}

/** The log's earlier entries, which a screen reader can browse but does not announce. */
export function EarlierCaptions({ shown }: { readonly shown: Caption['id'] | undefined }) {
  const text = useStore(live, ({ view }) => {
    const earlier = view?.narration.history.filter(({ id }) => id !== shown) ?? [];
    return earlier.map((caption) => `${caption.text} `).join('');
  });
  return (
    <div className={controls['hidden']} aria-live="off">
      {text}
    </div>
  );
}
