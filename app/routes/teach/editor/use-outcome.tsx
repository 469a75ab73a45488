/** The outcome of adding or replacing a step, which may wait for the sandbox. */
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { err, ok, type Result } from '../../../../sim-core/base/result.ts';
import { SafeText } from '../../../ui/controls/SafeText.tsx';
import { reportPageError } from '../../../ui/failures/page-error.ts';
import { trackWork } from '../../../ui/page/loads.ts';
import { drafts, updateDraft, type Draft } from './draft.ts';
import { ErrorNotice } from '../parts/ErrorNotice.tsx';
import type { DraftChange, InspectedCode, OfferedCode } from './code-rows.ts';
import { inspectCode } from './inspect-code.ts';
import styles from '../parts/teach.module.css';

export type CodeChange = (draft: Draft, code: InspectedCode) => Result<DraftChange>;

export interface Outcome {
  readonly notice: ReactNode;
  readonly isBusy: boolean;
  show(outcome: Result<string>): void;
  /** Resolves to true if the draft was changed. */
  apply(offered: OfferedCode, change: CodeChange, notice?: string): Promise<boolean>;
}

export function useOutcome(): Outcome {
  const [outcome, show] = useState<Result<string>>(ok(''));
  const [isBusy, setBusy] = useState(false);
  const work = useRef<AbortController | null>(null);
  useEffect(() => () => work.current?.abort(), []);
  const apply: Outcome['apply'] = async (offered, change, notice = '') => {
    work.current = new AbortController();
    setBusy(true);
    show(ok('Loading the code in the sandbox …'));
    const code = await trackWork(inspectCode(offered, work.current.signal)).catch((error) => {
      reportPageError(error);
      return err('The sandbox could not be started.');
    });
    if (!code) return false;
    const changed = code.ok ? change(drafts.getState().draft, code.value) : code;
    if (changed.ok) updateDraft(() => changed.value.draft);
    show(changed.ok ? ok(`${changed.value.sentence} ${notice}`.trim()) : changed);
    setBusy(false);
    return changed.ok;
  };
  const notice = outcome.ok ? (
    <p role="status" className={styles['outcome']}>
      <SafeText text={outcome.value} />
    </p>
  ) : (
    <ErrorNotice sentence={outcome.error} />
  );
  return { notice, isBusy, show, apply };
}
