/** Comparison toolbar: the number of differing events, the first divergence and navigation. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { player, unlinkScrolling } from '../../session/player.ts';
import { goToDifference, stepDifference, stopComparing } from '../../session/comparison.ts';
import type { Direction } from '../../model/axis/steps.ts';
import { BackIcon, CloseIcon, ForwardIcon } from '../../ui/controls/icons.tsx';
import { BothVerdicts } from './BothVerdicts.tsx';
import {
  countDifferences,
  listDifferences,
  type RunDifference,
  type RunPair,
  verdictRows,
} from '../../session/pair.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { describeCounts, describeDivergence } from './compare-text.ts';
import styles from './compare.module.css';

export function CompareBar({ pair }: { readonly pair: RunPair }) {
  const all = useStore(player, (state) => state.all);
  const differences = useMemo(() => listDifferences(pair, all), [pair, all]);
  const differ = differences.length > 0;
  return (
    <div className={styles['bar']}>
      {differ && <Steps pair={pair} differences={differences} />}
      <BothVerdicts pair={pair} />
      <UnlinkScrolling />
      <span className={styles['space']} />
      <Button
        look="icon"
        aria-label="Stop comparing"
        title="Stop comparing"
        onClick={stopComparing}
      >
        <CloseIcon />
      </Button>
      {/* It scrolls when it is long, so the keyboard must be able to reach it. */}
      <p className={styles['found']} role="status" tabIndex={0}>
        <strong>
          {differ ? describeCounts(countDifferences(differences)) : describeSameEvents(pair)}
        </strong>{' '}
        {describeDivergence(pair, differences)}
      </p>
    </div>
  );
}

/**
 * Describes runs with equal events. Verdicts can still differ, because claims can read node state.
 */
function describeSameEvents(pair: RunPair): string {
  const verdictsDiffer = verdictRows(pair).some(({ above, below }) => {
    return above && below && above.outcome !== below.outcome;
  });
  return verdictsDiffer
    ? 'Same messages and timers, but the nodes’ states differ. See the verdicts.'
    : 'The two runs have identical events.';
}

interface StepsProps {
  readonly pair: RunPair;
  readonly differences: readonly RunDifference[];
}

/** Shows the index of the selected difference, with buttons to step between differences. */
function Steps({ pair, differences }: StepsProps) {
  const first = differences[0];
  const { looked } = pair;
  const selectedIndex = useStore(player, ({ selected }) => {
    return selected === null ? -1 : differences.findIndex((one) => one[looked] === selected);
  });
  const step = (name: string, keys: string, by: Direction) => (
    <Button
      look="icon"
      aria-label={name}
      title={`${name} (${keys})`}
      onClick={() => stepDifference(by)}
    >
      {by === 1 ? <ForwardIcon /> : <BackIcon />}
    </Button>
  );
  return (
    <div role="group" aria-label="Differences" className={styles['steps']}>
      <Button onClick={() => first && goToDifference(pair, first)}>First difference</Button>
      {step('Previous difference', 'Shift N', -1)}
      <span className={styles['here']}>
        {selectedIndex < 0
          ? `${differences.length} in total`
          : `${selectedIndex + 1} of ${differences.length}`}
      </span>
      {step('Next difference', 'N', 1)}
    </div>
  );
}

/** Toggle between one time window for both runs and a separate window for each. */
function UnlinkScrolling() {
  const apart = useStore(player, (state) => state.apart);
  return (
    <label className={styles['apart']}>
      <input
        type="checkbox"
        role="switch"
        checked={apart}
        onChange={({ target }) => player.setState(unlinkScrolling(target.checked))}
      />
      Unlink scrolling
    </label>
  );
}
