/** The positions of the topology's nodes, which the user can move and reset. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { Button } from '../../ui/controls/Button.tsx';
import type { Size } from '../../ui/page/use-size.ts';
import {
  arrangeNodes,
  arrangements,
  getArrangement,
  getArrangementKey,
  setShape,
} from './arrangement.ts';
import type { Layout } from './layout.ts';

export function useLayout(run: OpenRecording, size: Size | null): Layout | null {
  const arrangement = useStore(arrangements, (all) => getArrangement(all, getArrangementKey(run)));
  return useMemo(() => {
    const hasRoom = size !== null && size.width > 0 && size.height > 0;
    return hasRoom ? arrangeNodes(run, arrangement, size) : null;
  }, [run, arrangement, size]);
}

export function ResetPositions({ run }: { readonly run: OpenRecording }) {
  const key = getArrangementKey(run);
  const { shape, moved } = useStore(arrangements, (all) => getArrangement(all, key));
  if (Object.keys(moved).length === 0) return null;
  return <Button onClick={() => setShape(key, shape)}>Reset positions</Button>;
}
