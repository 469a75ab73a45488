/** The history of captions. Each entry rewinds to its moment. */
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import {
  MAX_HISTORY,
  readContinuation,
  type Caption,
} from '../../../sim-core/run/live/captions/caption.ts';
import { holdLive, seekLive } from '../../session/live/controls.ts';
import { live } from '../../session/live/live.ts';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { formatClock } from '../../model/text/format-clock.ts';
import { ListButton, ListItem } from './ListButton.tsx';
import controls from '../../ui/style/controls.module.css';
import styles from './caption.module.css';
import { listLiveSteps } from '../../panels/live/rows/steps.ts';

export function HistoryButton() {
  return (
    <ListButton name="History" className={styles['opener']} align="start">
      <History />
    </ListButton>
  );
}

/** The clock stops while the history is open. */
function History() {
  const [view] = useState(() => live.getState().view);
  useEffect(holdLive, []);
  if (!view) return null;
  const { history, intro } = view.narration;
  const numbers = new Map(listLiveSteps(view).map(({ caption, number }) => [caption.id, number]));
  return (
    <ol className={styles['history']}>
      {history.toReversed().map(({ id, at, text, reason, tone }) => (
        <li key={id} data-tone={tone}>
          <ListItem title="Rewind to this moment" onChoose={() => seekLive(at)}>
            <time>{formatClock(at)}</time>
            <b className={styles['number']}>{numbers.get(id)}</b>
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
          {history.length < MAX_HISTORY ? (
            <SafeText text={`${intro.text} ${intro.reason}`} />
          ) : (
            'Rewind to see earlier captions.'
          )}
        </p>
      </li>
    </ol>
  );
}

/** The log's earlier entries, which a screen reader can browse but does not announce. */
export function EarlierCaptions({ shown }: { readonly shown: Caption['id'] | undefined }) {
  const text = useStore(live, ({ view }) => {
    const earlier = view?.narration.history.filter(({ id }) => id !== shown) ?? [];
    return earlier.map((one) => `${one.text} ${readContinuation(one)} `).join('');
  });
  return (
    <div className={controls['hidden']} aria-live="off">
      {text}
    </div>
  );
}
