/** The choice between a file's code and a different draft in this browser. Neither is lost. */
import { useState } from 'react';
import { useStore } from 'zustand';
import type { CodeAnswer } from '../../../../sim-core/teaching/answer.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { getDraft } from '../../assignments/drafts.ts';
import { saveDraft } from '../../playground/drafts.ts';
import styles from '../parts/teach.module.css';

export function CodeConflict({ answer }: { readonly answer: CodeAnswer }) {
  const draft = getDraft(answer.assignment);
  const stored = useStore(draft);
  const [isReplaced, setReplaced] = useState(false);
  if (stored === null || stored === answer.source) {
    const sentence = 'Replaced. The earlier code is among the playground’s drafts.';
    return isReplaced && <p className={styles['soft']}>{sentence}</p>;
  }
  const replace = (): void => {
    saveDraft(stored);
    draft.update(() => answer.source);
    setReplaced(true);
  };
  return (
    <>
      <p className={styles['soft']}>Not restored: this browser has other code.</p>
      <Button onClick={replace}>Replace it with the file’s code</Button>
    </>
  );
}
