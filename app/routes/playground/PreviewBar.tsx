/** “Preview as a student”, for a protocol that declares a lesson or an assignment. */
import { useMemo } from 'react';
import type { OpenRun } from '../../model/run/open-run.ts';
import { getStudentsLinks, isForTeaching } from '../../model/run/students-links.ts';
import { buildHash } from '../../session/build-link.ts';
import { player } from '../../session/player.ts';
import { setPreview } from '../../session/protocol/preview.ts';
import { Button } from '../../ui/controls/Button.tsx';
import type { LineError } from './editor/code-editor.ts';
import { toLineError } from './line-errors.ts';
import styles from './playground.module.css';

interface PreviewBarProps {
  readonly run: OpenRun | null;
  /** False while the run is of an earlier text. */
  readonly isFresh: boolean;
}

export function PreviewBar({ run, isFresh }: PreviewBarProps) {
  const lesson = run?.lesson;
  const links = useMemo(
    () => lesson && isForTeaching(lesson) && getStudentsLinks(lesson),
    [lesson],
  );
  if (!run || !links) return null;
  const open = (): void => {
    if (!links.ok) return;
    const back = buildHash(run, player.getState());
    setPreview({ ...links.value, source: run.spec.code ?? '', back });
    location.hash = links.value.lesson ?? links.value.assignment ?? back;
  };
  const note = !links.ok
    ? 'Correct the error below first.'
    : links.value.hasSolution && 'Students do not get the marked solution.';
  return (
    <p className={styles['preview']}>
      <Button disabled={!isFresh || !links.ok} onClick={open}>
        Preview as a student
      </Button>
      {note && <span>{note}</span>}
    </p>
  );
}

/** Lists the error that prevents a students' copy, if there is one. */
export function listMarkerErrors(run: OpenRun | null): readonly LineError[] {
  const links = run && isForTeaching(run.lesson) ? getStudentsLinks(run.lesson) : null;
  return links && !links.ok ? [toLineError(links)] : [];
}
