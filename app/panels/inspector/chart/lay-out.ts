/**
 * State machine layout with ELK's layered algorithm. ELK is large, so it is a separate file that is
 * fetched when the first machine is shown. Its worker starts from that file, because the content
 * security policy forbids workers created from a string.
 */
import ELK from 'elkjs/lib/elk-api.js';
import workerUrl from 'elkjs/lib/elk-worker.min.js?url';
import { useEffect, useReducer } from 'react';
import type { ChartPicture } from '../../../../sim-core/run/charts.ts';
import { NotFetched, wait } from '../../../page/loads.ts';
import { useFailing } from '../../../failures/Section.tsx';
import { graphOf, sceneOf, type ChartScene } from './graph.ts';
import type { ChartDetail } from './groups.ts';

/** Returns null until the layout is ready. The enclosing `Section` shows any failure. */
export function useScene(picture: ChartPicture, detail: ChartDetail): ChartScene | null {
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const fail = useFailing();
  const key = `${detail} ${JSON.stringify(picture)}`;
  useEffect(() => {
    if (scenes.has(key)) return;
    layOut(picture, detail)
      .then((scene) => {
        scenes.set(key, scene);
        redraw();
      })
      .catch(fail);
    // The key includes the machine's structure.
  }, [key, picture, detail, fail]);
  return scenes.get(key) ?? null;
}

const scenes = new Map<string, ChartScene>();

async function layOut(picture: ChartPicture, detail: ChartDetail): Promise<ChartScene> {
  const isOver = wait();
  try {
    layouter ??= startLayouter();
    const { elk, failed } = layouter;
    const laid = await Promise.race([elk.layout(graphOf(picture, detail)), failed]);
    return sceneOf(picture, detail, laid);
  } finally {
    isOver();
  }
}

interface Layouter {
  readonly elk: InstanceType<typeof ELK>;
  /** Rejects if the worker fails to load or crashes. ELK itself would wait forever. */
  readonly failed: Promise<never>;
}

let layouter: Layouter | null = null;

function startLayouter(): Layouter {
  const worker = new Worker(workerUrl);
  const lost = new Promise<never>((_, lose) => {
    worker.addEventListener('error', ({ message }) => {
      layouter = null;
      lose(message ? new Error(message) : new NotFetched());
    });
  });
  return { elk: new ELK({ workerFactory: () => worker, algorithms: ['layered'] }), failed: lost };
}
