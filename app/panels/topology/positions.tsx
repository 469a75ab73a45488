/** The positions of the topology's nodes, which the user can move and reset. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { useStable } from './use-stable.ts';
import { Button } from '../../ui/controls/Button.tsx';
import type { Size } from '../../ui/page/use-size.ts';
import {
  arrangeNodes,
  planNodes,
  arrangements,
  getArrangement,
  getArrangementKey,
  setShape,
  type NodeArrangement,
} from './scene/arrangement.ts';
import { getMoment } from './scene/scene.ts';
import type { Layout } from './scene/seats.ts';
import { useSlide } from './use-slide.ts';

export function useArrangement(run: OpenRecording): NodeArrangement {
  return useStore(arrangements, (all) => getArrangement(all, getArrangementKey(run)));
}

export function useLayout(run: OpenRecording, size: Size | null, event: number): Layout | null {
  const arrangement = useArrangement(run);
  const plan = useStable(planNodes(run.trace, getMoment(run, event)));
  const layout = useMemo(() => {
    const hasRoom = size !== null && size.width > 0 && size.height > 0;
    return hasRoom ? arrangeNodes(run, arrangement, size, plan) : null;
  }, [run, arrangement, size, plan]);
  return useSlide(layout, arrangement);
}

export function ResetPositions({ run }: { readonly run: OpenRecording }) {
  const key = getArrangementKey(run);
  const { shape, moved } = useArrangement(run);
  if (Object.keys(moved).length === 0) return null;
  return <Button onClick={() => setShape(key, shape)}>Reset positions</Button>;
}
