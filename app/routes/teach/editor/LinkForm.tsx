/** Adds what a link leads to: a run and its view, a sketch, an assignment, or own code. */
import { useId, useState } from 'react';
import { ok } from '../../../../sim-core/base/result.ts';
import { isView } from '../../../../sim-core/teaching/pack.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { addRow, updateDraft } from './draft.ts';
import { OutdatedRun } from './OutdatedRun.tsx';
import { addCode } from './code-rows.ts';
import { readPastedLink } from './pasted-link.ts';
import { addSketch } from './sketch-rows.ts';
import { useOutcome, type CodeChange } from './use-outcome.tsx';
import controls from '../../../ui/style/controls.module.css';
import styles from '../parts/teach.module.css';

const AS_LINKED = 'The step shows what the link shows, and asks no question.';

export function LinkForm() {
  const [link, setLink] = useState('');
  const [lastAdded, setLastAdded] = useState<string | null>(null);
  const { notice, isBusy, show, apply } = useOutcome();
  const id = useId();
  const submit = async (): Promise<void> => {
    const read = readPastedLink(link);
    setLastAdded(read.ok && 'step' in read.value ? link : null);
    if (!read.ok) return show(read);
    const pasted = read.value;
    if ('sketch' in pasted) {
      updateDraft((draft) => addSketch(draft, pasted.sketch));
      show(ok(''));
      return setLink('');
    }
    if ('step' in pasted) {
      updateDraft((draft) => addRow(draft, pasted.step));
      show(ok(`${isView(pasted.step) ? AS_LINKED : ''} ${pasted.notice ?? ''}`.trim()));
      return setLink('');
    }
    const change: CodeChange = (draft, code) => addCode(draft, code, pasted.code);
    if (await apply(pasted.code, change, pasted.notice)) setLink('');
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        void submit();
      }}
    >
      <div className={styles['choice']}>
        <label htmlFor={id}>Link to a run</label>
        <input
          id={id}
          className={controls['field']}
          value={link}
          placeholder="#/store/counter?seed=7"
          onChange={({ target }) => setLink(target.value)}
        />
        <Button type="submit" disabled={link.trim() === '' || isBusy}>
          Add run
        </Button>
      </div>
      {notice}
      {lastAdded !== null && <OutdatedRun key={lastAdded} link={lastAdded} />}
    </form>
  );
}
