/** A step's sentence. One that is generated from a user's names and values has no markup. */
import type { Step } from '../../model/figure/steps.ts';
import { hasSpec, type OpenRecording } from '../../model/run/open-run.ts';
import { hasStory } from '../../model/run/race.ts';
import { Prose } from './Prose.tsx';

interface StepTextProps {
  readonly run: OpenRecording;
  readonly step: Pick<Step, 'text' | 'authored'>;
}

export function StepText({ run, step }: StepTextProps) {
  const hasMarkup = step.authored !== undefined || (hasSpec(run) && hasStory(run.lesson));
  return <span>{hasMarkup ? <Prose text={step.text} /> : step.text}</span>;
}
