/**
 * The tour, for a user who has never seen a space-time diagram. The URL holds the step, so reload
 * and the browser's Back button work. Nothing is stored.
 */
import { useState } from 'react';
import { useStore } from 'zustand';
import type { MessageName } from '../../../sim-core/spec/spec.ts';
import { Section } from '../../ui/failures/Section.tsx';
import { takeFocus } from '../../ui/page/take-focus.ts';
import { Banners } from '../../panels/notices/Banners.tsx';
import { course } from '../../session/course.ts';
import { followStarters } from '../../session/next-lesson.ts';
import { Brand } from '../../ui/controls/Brand.tsx';
import { Button } from '../../ui/controls/Button.tsx';
import controls from '../../ui/style/controls.module.css';
import { describeDrop } from './narration.ts';
import { parseStep, STEPS, toStepHash } from './steps.ts';
import { FIRST_READ, useTourRun } from './tour-run.ts';
import { TourDiagram } from './TourDiagram.tsx';
import { useInteraction } from './use-interaction.ts';
import styles from './tour.module.css';

export interface TourProps {
  /** Query string of the URL, without the `?`. */
  readonly query: string;
}

export function Tour({ query }: TourProps) {
  const index = parseStep(query);
  const step = STEPS[index] ?? STEPS[0];
  const { subject } = step;
  const [dropped, setDropped] = useState<MessageName | null>(null);
  // The earlier steps describe the unedited run.
  const shown = useTourRun(subject === 'drop' || subject === 'end' ? dropped : null);
  const interaction = useInteraction(subject, shown, setDropped);
  const result = subject === 'drop' && shown?.dropped && describeDrop(shown.run, shown.dropped);
  return (
    <div className={styles['page']}>
      <header className={styles['top']}>
        <Brand />
        <a href="#/" className={controls['button']}>
          Exit the tour
        </a>
      </header>
      <Banners />
      <main className={styles['tour']}>
        <div className={styles['card']}>
          <div aria-live="polite" aria-atomic="true">
            <h1 ref={takeFocus} tabIndex={-1}>
              <span className={controls['hidden']}>{`Step ${index + 1} of ${STEPS.length}: `}</span>
              {result ? 'The run changed' : step.title}
            </h1>
            <p>{result || step.text}</p>
          </div>
          <div className={styles['actions']}>
            {subject === 'drop' && (
              <Button onClick={() => setDropped(dropped ? null : FIRST_READ)}>
                {dropped ? 'Undo' : 'Do it for me'}
              </Button>
            )}
            <p role="status">{interaction.status}</p>
          </div>
        </div>
        <div className={styles['diagram']} data-subject={subject}>
          <Section name="The diagram" about={shown}>
            {shown && <TourDiagram subject={subject} shown={shown} interaction={interaction} />}
          </Section>
        </div>
        <StepButtons index={index} />
      </main>
    </div>
  );
}

function StepButtons({ index }: { readonly index: number }) {
  return (
    <nav className={styles['steps']} aria-label="Tour">
      {/* A disabled button would lose the focus. */}
      <Button aria-disabled={index === 0} onClick={() => index > 0 && goToStep(index - 1)}>
        Back
      </Button>
      <span>{`${index + 1} of ${STEPS.length}`}</span>
      {index < STEPS.length - 1 ? (
        <Button look="primary" onClick={() => goToStep(index + 1)}>
          Next
        </Button>
      ) : (
        <WayOn />
      )}
    </nav>
  );
}

/** A course may have sent its student here. */
function WayOn() {
  const { open } = useStore(course);
  return (
    <a
      ref={takeFocus}
      className={controls['primary']}
      href={open ? `#/teach?course=${open.id}` : '#/store/counter'}
      onClick={open ? undefined : followStarters}
    >
      {open ? 'Back to the course' : 'Next: the first lesson'}
    </a>
  );
}

function goToStep(index: number): void {
  location.hash = toStepHash(index);
}
