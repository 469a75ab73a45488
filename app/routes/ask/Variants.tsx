/** Variant chips: the bug and its fix, and on request the lesson's other variants. */
import { useState } from 'react';
import { canonical } from '../../../sim-core/base/json.ts';
import { count } from '../../../sim-core/base/text/format.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { KindBadge } from '../../panels/story/KindBadge.tsx';
import { ShowBugButton } from '../../panels/verdicts/ShowBugButton.tsx';
import type { QuestionState } from '../../model/run/question-state.ts';
import { findFix } from '../../model/run/race.ts';
import { addNotices, current } from '../../session/current.ts';
import { openBug } from '../../panels/verdicts/show-bug.ts';
import { Button } from '../../ui/controls/Button.tsx';
import styles from './answer.module.css';
import type { StageProps } from './PredictionView.tsx';
import { loadExample, showVariant } from './stages.ts';

export function Variants({ run, asking }: Omit<StageProps, 'mode'>) {
  const { lesson, variant: bug } = asking.whole;
  const featured = [bug.id, findFix(asking.whole)?.variant?.id, run.variant.id];
  const folded = lesson.variants.filter(({ id }) => !featured.includes(id));
  const [isOpen, setOpen] = useState(false);
  const choose = (variant: string): void => {
    setOpen(false);
    showVariant(asking, variant);
  };
  return (
    <div role="group" aria-label="Variants" className={styles['variants']}>
      {lesson.variants
        .filter((variant) => isOpen || !folded.includes(variant))
        .map(({ id, title, kind }) => (
          <button
            key={id}
            type="button"
            aria-pressed={id === run.variant.id}
            onClick={() => choose(id)}
          >
            {title} <KindBadge kind={kind} />
          </button>
        ))}
      {folded.length > 0 && (
        <Button look="link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {isOpen ? 'Fewer variants' : count(folded.length, 'more variant')}
        </Button>
      )}
      <ShowBugButton run={run} onFound={(spec, notices) => showBug(asking, spec, notices)} />
    </div>
  );
}

/** A stage's link names only a variant and a seed, so any other run opens in the lab. */
async function showBug(asking: QuestionState, spec: RunSpec, notices: readonly string[]) {
  const isSame = canonical(spec.parameters) === canonical(asking.whole.spec.parameters);
  if (!isSame || spec.interventions.length > 0) return openBug(spec, notices);
  await loadExample(asking, 'variant', spec);
  current.setState(addNotices(notices));
}
