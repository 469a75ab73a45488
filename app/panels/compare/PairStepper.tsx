/** The stepper of a comparison: the frames of both runs, and then where the runs diverge. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { OpenRun } from '../../model/run/open-run.ts';
import { HALVES, type RunPair } from '../../session/compare/pair.ts';
import {
  getPairedFrames,
  type PairedFrame,
  type PairedSentence,
} from '../../session/compare/paired-frames.ts';
import { player } from '../../session/player.ts';
import { stepInStory } from '../../session/story-steps.ts';
import type { StepperProps } from '../stepper/Stepper.tsx';
import { StepperBar } from '../stepper/StepperBar.tsx';
import { StepNumber } from '../story/StepNumber.tsx';
import { StepText } from '../story/StepText.tsx';
import { nameRun } from './compare-text.ts';
import { describeDivergence } from './describe-divergence.ts';
import { usePair } from './use-pair.ts';
import styles from './compare.module.css';

export interface PairStepperProps extends StepperProps {
  readonly run: OpenRun;
}

export function PairStepper({ run, after, onBefore, ...bar }: PairStepperProps) {
  const pair = usePair(run);
  const step = useStore(player, (state) => state.step);
  const summary = useMemo(() => pair && describeDivergence(pair), [pair]);
  const frames = pair ? getPairedFrames(pair) : [];
  const frame = step === null ? undefined : frames[step - 1];
  const canGoBack = frames.length > 0 && frame !== frames[0];
  const next = { label: frame ? 'Next' : 'Step through', go: () => stepInStory(1) };
  return (
    <StepperBar
      {...bar}
      position={frame ? `${step} / ${frames.length}` : 'Overview'}
      onBack={canGoBack ? () => stepInStory(-1) : (onBefore ?? null)}
      next={frame ? next : (after ?? next)}
    >
      <div className={styles['sentences']} data-form={chooseForm(pair, frame, summary)}>
        {pair && frame ? (
          frame.sentences.map((sentence) => (
            <Sentence
              key={`${sentence.upper?.number} ${sentence.lower?.number}`}
              pair={pair}
              sentence={sentence}
            />
          ))
        ) : (
          <p>{summary}</p>
        )}
      </div>
    </StepperBar>
  );
}

/** The characters that fit into a line of small type in the bar of a 1280 px window. */
const LINE_LENGTH = 100;

/** Chooses the largest form that fits the bar, so that the diagrams keep their height. */
function chooseForm(pair: RunPair | null, frame: PairedFrame | undefined, summary: string | null) {
  const lengths = (pair &&
    frame?.sentences.map(({ upper, lower }) => {
      return nameRun(pair, upper ? 'upper' : 'lower').length + (upper ?? lower)!.text.length;
    })) ?? [summary?.length ?? 0];
  if (lengths.length === 1 && lengths[0]! < 1.5 * LINE_LENGTH) return 'large';
  const lines = lengths.reduce((sum, length) => sum + Math.ceil(length / LINE_LENGTH), 0);
  return lines <= 3 ? 'lines' : 'running';
}

interface SentenceProps {
  readonly pair: RunPair;
  readonly sentence: PairedSentence;
}

/** A step has the number of its disc, which may differ between the two diagrams. */
function Sentence({ pair, sentence }: SentenceProps) {
  const [half, second] = HALVES.filter((one) => sentence[one]);
  const step = half && sentence[half];
  if (!half || !step) return null;
  const other = second && sentence[second];
  return (
    <p>
      <StepNumber step={step} />
      {other && other.number !== step.number && <StepNumber step={other} />}
      <span>
        <strong>{other ? 'Both runs' : nameRun(pair, half)}:</strong>{' '}
        <StepText run={pair[half]} step={step} />
      </span>
    </p>
  );
}
