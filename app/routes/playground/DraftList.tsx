/** The menu of drafts. A deleted draft moves to a second list, from which it can be restored. */
import { useRef, useState } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../ui/controls/Button.tsx';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { drafts, eraseDraft, listKept, setDeleted, type Draft } from './drafts.ts';
import { countLines, describeDifference, describeSavedAt, findTitle } from './source-text.ts';
import { workspace } from './workspace.ts';
import styles from './playground.module.css';

export function DraftList({ onChoose }: { readonly onChoose: (source: string) => void }) {
  const all = useStore(drafts);
  const text = useStore(workspace, (state) => state.text);
  const { problem } = useStore(drafts.status);
  const menu = useRef<HTMLDivElement>(null);
  const kept = listKept(all);
  const deleted = all.filter(({ isDeleted }) => isDeleted);
  return (
    <div ref={menu} tabIndex={-1} className={styles['drafts']}>
      <ul aria-label="Saved drafts">
        {kept.map((draft) => (
          <li key={draft.id}>
            <button
              type="button"
              className={styles['choice']}
              aria-current={draft.source === text}
              onClick={() => onChoose(draft.source)}
            >
              <Summary draft={draft} all={all} />
            </button>
            <Button
              aria-label={`Delete ${findTitle(draft.source)}`}
              onClick={() => change(() => setDeleted(draft.id, true))}
            >
              Delete
            </Button>
          </li>
        ))}
      </ul>
      <p>
        {kept.length === 0 && 'You have no drafts. '}
        {problem
          ? `Edits are not saved: browser storage is ${problem}.`
          : 'This browser saves each edit as you type.'}
      </p>
      {deleted.length > 0 && <h2>Deleted</h2>}
      <ul aria-label="Deleted drafts">
        {deleted.map((draft) => (
          <DeletedRow key={draft.id} draft={draft} all={all} change={change} />
        ))}
      </ul>
    </div>
  );

  /** The button that was pressed disappears, so the focus moves to the menu. */
  function change(action: () => void): void {
    menu.current?.focus({ preventScroll: true });
    action();
  }
}

interface SummaryProps {
  readonly draft: Draft;
  readonly all: readonly Draft[];
}

function DeletedRow({ draft, all, change }: SummaryProps & { change(action: () => void): void }) {
  const [isConfirming, setConfirming] = useState(false);
  const title = findTitle(draft.source);
  const erase = isConfirming ? 'Really erase' : 'Erase';
  return (
    <li>
      <span className={styles['choice']}>
        <Summary draft={draft} all={all} />
      </span>
      <Button
        aria-label={`Restore ${title}`}
        onClick={() => change(() => setDeleted(draft.id, false))}
      >
        Restore
      </Button>
      <Button
        aria-label={`${erase} ${title}`}
        onClick={() => (isConfirming ? change(() => eraseDraft(draft.id)) : setConfirming(true))}
        onBlur={() => setConfirming(false)}
      >
        {erase}
      </Button>
    </li>
  );
}

function Summary({ draft: { source, savedAt }, all }: SummaryProps) {
  const difference = describeDifference(
    source,
    all.map((one) => one.source),
  );
  return (
    <>
      <SafeText text={findTitle(source)} />{' '}
      <small>{`${countLines(source)}, ${describeSavedAt(savedAt)}`}</small>{' '}
      {difference !== null && (
        <small className={styles['difference']}>
          <SafeText text={difference} />
        </small>
      )}
    </>
  );
}
