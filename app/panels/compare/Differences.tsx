/** Menu of the events in which two runs differ: their number, the first one, and navigation. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { player, unlinkScrolling } from '../../session/player.ts';
import { goToDifference, stepDifference } from '../../session/compare/comparison.ts';
import type { Direction } from '../../model/axis/steps.ts';
import { BackIcon, ForwardIcon } from '../../ui/controls/icons.tsx';
import { countDifferences, listDifferences } from '../../session/compare/pair.ts';
import type { RunDifference, RunPair } from '../../session/compare/pair.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { PopupButton } from '../../ui/controls/OverlayButton.tsx';
import { describeCounts } from './compare-text.ts';
import { describeDivergence } from './describe-divergence.ts';
import styles from './compare.module.css';
import controls from '../../ui/style/controls.module.css';

export function Differences({ pair }: { readonly pair: RunPair }) {
  return (
    <PopupButton
      button={{ className: controls['button'], children: 'Differences' }}
      className={styles['differences']}
      aria-label="Differences between the runs"
      side="top"
      align="end"
    >
      <Content pair={pair} />
    </PopupButton>
  );
}

function Content({ pair }: { readonly pair: RunPair }) {
  const all = useStore(player, (state) => state.all);
  const differences = useMemo(() => listDifferences(pair, all), [pair, all]);
  const differ = differences.length > 0;
  return (
    <>
      <p>
        {differ && <strong>{describeCounts(pair, countDifferences(differences))} </strong>}
        {describeDivergence(pair)}
      </p>
      {differ && <Steps pair={pair} differences={differences} />}
      <UnlinkScrolling />
    </>
  );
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
