/** “Show the bug”, for a buggy or tempting variant whose run does not show its bug. */
import { useEffect, useEffectEvent, useState } from 'react';
import { isBugHidden } from '../../../sim-core/lesson/bug.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { addNotices, current, reportRunFailure } from '../../session/current.ts';
import { openBug, requestBug } from './show-bug.ts';
import { ViolatedIcon } from '../../ui/controls/icons.tsx';
import styles from './verdict-chip.module.css';

export interface ShowBugButtonProps {
  readonly run: Pick<OpenRun, 'lesson' | 'variant' | 'verdicts' | 'spec'>;
  /**
   * Receives the run that shows the bug, and sentences about what differs besides the seed. The run
   * may be of another variant, or be given as steps. By default, the run opens in the lab.
   */
  readonly onFound?: (spec: RunSpec, notices: readonly string[]) => unknown;
}

/** Renders nothing if the variant has no bug, or if the run shows it. */
export function ShowBugButton({ run, onFound = openBug }: ShowBugButtonProps) {
  const { lesson, variant, verdicts, spec } = run;
  const [searched, setSearched] = useState<RunSpec | null>(null);
  // Another run cancels the search.
  const isSearching = searched === spec;
  const report = useEffectEvent(onFound);
  useEffect(() => {
    if (!isSearching) return;
    const pending = requestBug(spec);
    pending.answer
      .then((found) => {
        if (found.ok) return report(found.value.spec, found.value.notices);
        return current.setState(addNotices([found.error]));
      })
      .catch(reportRunFailure)
      .finally(() => setSearched(null));
    return pending.stop;
  }, [isSearching, spec]);
  if (!isBugHidden(lesson, variant, verdicts)) return null;
  return (
    <button
      type="button"
      className={styles['bug']}
      title={isSearching ? 'Stop the search' : 'This variant has a bug. Open a run that shows it.'}
      onClick={() => setSearched(isSearching ? null : spec)}
    >
      <ViolatedIcon /> <span aria-live="polite">{isSearching ? 'Searching…' : 'Show the bug'}</span>
    </button>
  );
}
