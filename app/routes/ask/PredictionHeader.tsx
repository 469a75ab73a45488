/** Header of the prediction view. It does not reveal the outcome. */
import { isOutcomeSecret } from '../../model/run/stage.ts';
import { Share } from '../../panels/share/Share.tsx';
import { Breadcrumb } from '../../ui/controls/Breadcrumb.tsx';
import { ScreenIcon } from '../../ui/controls/icons.tsx';
import { ThemeSwitch } from '../../ui/controls/ThemeSwitch.tsx';
import { present } from '../../session/presenting.ts';
import styles from './ask.module.css';
import { findLessonPosition } from '../../session/next-lesson.ts';
import { Button } from '../../ui/controls/Button.tsx';
import type { StageProps } from './PredictionView.tsx';
import { useWithheld } from './use-withheld.ts';

export function PredictionHeader({ run, asking }: Omit<StageProps, 'mode'>) {
  const { lesson } = asking.whole;
  const { list, label } = findLessonPosition(lesson.id);
  const isWithheld = useWithheld(asking);
  return (
    <header className={styles['head']}>
      <Breadcrumb>
        <a href={list.href}>{list.title}</a>
      </Breadcrumb>
      <h1>{lesson.title}</h1>
      {/* The concept often names the outcome. */}
      {lesson.concept && !isWithheld && <p className={styles['concept']}>{lesson.concept}</p>}
      <span className={styles['space']} />
      {label !== '' && <p className={styles['step']}>{label}</p>}
      <Button
        look="icon"
        aria-label="Present"
        title="Present on a projector"
        onClick={() => present(true)}
      >
        <ScreenIcon />
      </Button>
      <ThemeSwitch />
      {!asking.isRevealed && <Share run={run} question={asking} />}
      {!isOutcomeSecret(asking) && <Share run={run} />}
    </header>
  );
}
