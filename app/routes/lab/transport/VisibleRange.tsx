/**
 * The diagram's visible range on the scrubber. Its bar pans, and the bar's ends zoom. Only a
 * pointer can use it, but W, A, S and D do the same.
 */
import { useRef, type PointerEvent } from 'react';
import { useStore } from 'zustand';
import type { TimeScale } from '../../../model/axis/axis.ts';
import type { TimeView } from '../../../model/axis/view.ts';
import { player, setView } from '../../../session/player.ts';
import { capturePointer } from '../../../ui/page/capture-pointer.ts';
import { dragRange, toPercent, type Grip } from './track.ts';
import styles from './transport.module.css';

const GRIPS: readonly Grip[] = ['both', 'from', 'until'];

export function VisibleRange({ scale }: { readonly scale: TimeScale }) {
  const view = useStore(player, (state) => state.view);
  const track = useRef<HTMLDivElement>(null);
  const press = useRef<{ readonly x: number; readonly view: TimeView | null } | null>(null);
  const begin = ({ currentTarget, pointerId, clientX }: PointerEvent): void => {
    capturePointer(currentTarget, pointerId);
    press.current = { x: clientX, view };
  };
  const drag = ({ currentTarget, pointerId, clientX }: PointerEvent, grip: Grip): void => {
    if (!press.current || !track.current || !currentTarget.hasPointerCapture(pointerId)) return;
    const by = (100 * (clientX - press.current.x)) / track.current.getBoundingClientRect().width;
    player.setState(setView(dragRange(press.current.view, grip, by, scale)));
  };
  const left = view ? Math.max(0, toPercent(view.from, scale)) : 0;
  const right = view ? Math.min(100, toPercent(view.until, scale)) : 100;
  return (
    <div ref={track} className={styles['ranges']} aria-hidden="true">
      <i style={{ left: 0, width: `${left}%` }} />
      <i style={{ right: 0, width: `${100 - right}%` }} />
      <div className={styles['range']} style={{ left: `${left}%`, width: `${right - left}%` }}>
        {GRIPS.map((grip) => (
          <span
            key={grip}
            data-grip={grip}
            title={grip === 'both' ? 'Drag to pan (A, D)' : 'Drag to zoom (W, S)'}
            onPointerDown={begin}
            onPointerMove={(event) => drag(event, grip)}
          />
        ))}
      </div>
    </div>
  );
}
