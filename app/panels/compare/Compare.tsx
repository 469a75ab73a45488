/**
 * Comparison view: two runs on one time scale, with one legend. The panels, keys and tools apply to
 * the active run. Clicking the other run activates it.
 */
import { useLayoutEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { OpenRun } from '../../model/run/open-run.ts';
import { stopComparing } from '../../session/compare/comparison.ts';
import { HALVES, type RunPair } from '../../session/compare/pair.ts';
import { getPairedFrames } from '../../session/compare/paired-frames.ts';
import { player } from '../../session/player.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { CloseIcon } from '../../ui/controls/icons.tsx';
import { useSize, type Size } from '../../ui/page/use-size.ts';
import { arrangePair, getPlotWidth } from './arrange-pair.ts';
import { BothVerdicts } from './BothVerdicts.tsx';
import { Differences } from './Differences.tsx';
import { Half, PendingHalves } from './Half.tsx';
import { openPairedFrame } from './open-paired-frame.ts';
import { SharedCaption } from './SharedCaption.tsx';
import { usePair } from './use-pair.ts';
import styles from './compare.module.css';

export default function Compare({ run }: { readonly run: OpenRun }) {
  const pair = usePair(run);
  const box = useRef<HTMLDivElement>(null);
  const room = useSize(box);
  return (
    <section className={styles['compare']} aria-label="Comparison">
      <figure>
        <div ref={box} className={styles['room']}>
          {pair ? room && <Halves pair={pair} room={room} /> : <PendingHalves run={run} />}
        </div>
        <SharedCaption looked={pair?.looked ?? 'upper'}>
          {pair && (
            <div className={styles['tools']}>
              <Differences pair={pair} />
              <BothVerdicts pair={pair} />
            </div>
          )}
        </SharedCaption>
      </figure>
      <div className={styles['stop']}>
        <Button
          look="icon"
          aria-label="Stop comparing"
          title="Stop comparing"
          onClick={stopComparing}
        >
          <CloseIcon />
        </Button>
      </div>
    </section>
  );
}

function Halves({ pair, room }: { readonly pair: RunPair; readonly room: Size }) {
  const lanes = useStore(player, (state) => state.lanes);
  const step = useStore(player, (state) => state.step);
  // A frame has its own axis and window.
  const axis = useStore(player, (state) => (step === null ? state.axis : 'story'));
  const apart = useStore(player, (state) => state.apart && step === null);
  const [wasBeside, setWasBeside] = useState(false);
  // A long sentence takes height from the diagrams. The headers must not move with it.
  const staysBeside = wasBeside && step !== null;
  const layout = useMemo(
    () => arrangePair(pair, room, { lanes, axis, apart, staysBeside }),
    [pair, room, lanes, axis, apart, staysBeside],
  );
  if (wasBeside !== layout.isBeside) setWasBeside(layout.isBeside);
  const width = getPlotWidth(layout);
  const frame = step === null ? undefined : getPairedFrames(pair)[step - 1];
  const frames = useMemo(() => frame && openPairedFrame(pair, frame, width), [pair, frame, width]);
  const element = useRef<HTMLDivElement>(null);
  // If the runs do not both fit, a frame scrolls to the run that it is about.
  useLayoutEffect(() => {
    const scroller = element.current?.parentElement;
    if (!frame || !scroller) return;
    scroller.scrollTop = frame.parts.upper.steps.length > 0 ? 0 : scroller.scrollHeight;
  }, [frame]);
  return (
    <div ref={element} className={styles['halves']} data-beside={layout.isBeside || undefined}>
      {HALVES.map((place) => (
        <Half key={place} pair={pair} place={place} layout={layout} part={frames?.[place]} />
      ))}
    </div>
  );
}
