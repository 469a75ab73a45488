/** Header chip that shows that the run was edited, with a button to undo the edits. */
import { useStore } from 'zustand';
import { count as counted } from '../../../../sim-core/base/text/format.ts';
import { isLiveSpec } from '../../../../sim-core/lesson/live.ts';
import { findSteps } from '../../../../sim-core/spec/steps.ts';
import { current } from '../../../session/current.ts';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { intervene, undo } from '../../../session/change-run.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { NARROW, useMedia } from '../../../ui/page/use-media.ts';
import { openPanel } from '../../../panels/open-panels.ts';
import styles from './changes-chip.module.css';

/** The chip of a screen without panels. It appears after the user's first edit. */
export function UndoChip({ run }: { readonly run: OpenRun }) {
  const canUndo = useStore(current, (state) => state.history.before.length > 0);
  const { length } = run.spec.interventions;
  if (!canUndo) return null;
  return (
    <span className={styles['changes']}>
      <span className={styles['count']}>{`${counted(length, 'change')} · `}</span>
      <Button look="link" title="Undo (Ctrl Z)" onClick={() => void undo()}>
        Undo
      </Button>
    </span>
  );
}

export function ChangesChip({ run }: { readonly run: OpenRun }) {
  const { length } = run.spec.interventions;
  const canUndo = useStore(current, (state) => state.history.before.length > 0);
  const narrow = useMedia(NARROW);
  const steps = findSteps(run.spec)?.steps;
  const isLive = isLiveSpec(run.spec);
  const changes = isLive
    ? counted(length, 'action')
    : `${counted(length, 'change')} ${canUndo ? 'by you' : 'in the link'}`;
  const summary = steps ? `follows ${counted(steps.length, 'step')}` : changes;
  // Edits that came with the link are not in the undo history, so the button clears them.
  return (
    <span className={styles['changes']}>
      {narrow ? (
        summary
      ) : (
        <Button
          look="link"
          title="List the edits in the inspector"
          onClick={() => openPanel('inspector')}
        >
          {summary}
        </Button>
      )}
      <span aria-hidden="true"> · </span>
      <Button look="link" onClick={() => void (canUndo ? undo() : intervene(() => []))}>
        {canUndo ? 'Undo' : 'Clear'}
      </Button>
    </span>
  );
}
