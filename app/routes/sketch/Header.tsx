/** The sketch screen's header, with the choice of kind and between typing and practising. */
import { useEffect, useState } from 'react';
import type { SketchKind } from '../../../sim-core/sketches/notation/sketch.ts';
import { Banners } from '../../panels/notices/Banners.tsx';
import { Brand } from '../../ui/controls/Brand.tsx';
import { Button } from '../../ui/controls/Button.tsx';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { WindowButton } from '../../ui/controls/OverlayButton.tsx';
import { Segments } from '../../ui/controls/Segments.tsx';
import { ThemeSwitch } from '../../ui/controls/ThemeSwitch.tsx';
import controls from '../../ui/style/controls.module.css';
import { CourseBar } from './course/CourseBar.tsx';
import type { CourseSketch } from './course/use-course-sketch.ts';
import { KIND_NAMES } from './kinds.ts';
import { changeLink, completeLink, linkToAnother, openLink } from './navigation.ts';
import { setPresenting, type FullLink } from './navigation.ts';
import styles from './sketch.module.css';
import { findTypedKind } from './typed-sketches.ts';
import type { Exercise } from './use-exercise.ts';

const ShareSketch = lazyComponent(async () => (await import('./ShareSketch.tsx')).ShareSketch);

const MODES = { edit: 'Edit', practise: 'Practise' } as const;

export interface HeaderProps {
  readonly link: FullLink;
  readonly exercise: Exercise | null;
  readonly course: CourseSketch | null;
}

export function Header({ link, exercise, course }: HeaderProps) {
  const isValid = exercise?.sketch.text === link.text;
  const openKind = (kind: SketchKind): void =>
    openLink(link.ask ? linkToAnother(link, kind, link.level ?? 1) : completeLink({ kind }));
  const openMode = (mode: keyof typeof MODES): void => {
    if (mode === 'practise') exercise?.restart();
    changeLink({ ...link, ask: mode === 'practise', cell: undefined });
  };
  return (
    <div>
      <header className={styles['header']}>
        <Brand label="Lightcone: all lessons" />
        <h1>{course?.title ?? 'Sketch'}</h1>
        {!course && (
          <div className={styles['switches']}>
            <Segments
              name="Kind of sketch"
              words={KIND_NAMES}
              value={exercise?.sketch.kind ?? findTypedKind(link.text)}
              onChange={openKind}
            />
            <Segments
              name="Mode"
              words={MODES}
              value={link.ask ? 'practise' : 'edit'}
              onChange={openMode}
            />
          </div>
        )}
        <div className={styles['tools']}>
          <ThemeSwitch />
          {!course?.isWithheld && (
            <>
              <Button disabled={!isValid} onClick={() => setPresenting(link, true)}>
                Present
              </Button>
              <ShareButton exercise={exercise} disabled={!isValid} />
            </>
          )}
        </div>
      </header>
      <Banners />
      <CourseBar link={link} />
    </div>
  );
}

interface ShareButtonProps {
  readonly exercise: Exercise | null;
  readonly disabled: boolean;
}

/** The dialog closes when the address changes to another sketch. */
function ShareButton({ exercise, disabled }: ShareButtonProps) {
  const [isOpen, setOpen] = useState(false);
  useEffect(() => {
    const close = (): void => setOpen(false);
    addEventListener('hashchange', close);
    return () => removeEventListener('hashchange', close);
  }, []);
  return (
    <WindowButton
      button={{ className: controls['button'], disabled, children: 'Share' }}
      title="Share this sketch"
      open={isOpen}
      onOpenChange={setOpen}
    >
      {exercise && <ShareSketch exercise={exercise} />}
    </WindowButton>
  );
}
