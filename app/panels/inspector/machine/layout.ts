/**
 * State machine layout with ELK's layered algorithm. ELK is large, so it is a separate file that is
 * fetched when the first machine is shown. Its worker starts from that file, because the content
 * security policy forbids workers created from a string.
 */
import ELK from 'elkjs/lib/elk-api.js';
import workerUrl from 'elkjs/lib/elk-worker.min.js?url';
import { useEffect, useReducer } from 'react';
import type { StateDiagram } from '../../../../sim-core/run/display/inspect-machines.ts';
import { FetchError, trackPending } from '../../../ui/page/loads.ts';
import { useReportError } from '../../../ui/failures/Section.tsx';
import { buildGraph, buildScene, type MachineScene } from './graph.ts';
import type { DetailLevel } from './groups.ts';

/** Returns null without a level, or until the layout is ready. A `Section` shows any failure. */
export function useScene(diagram: StateDiagram, detail: DetailLevel | null): MachineScene | null {
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const fail = useReportError();
  const key = `${detail} ${JSON.stringify(diagram)}`;
  useEffect(() => {
    if (detail === null || scenes.has(key)) return;
    layOut(diagram, detail)
      .then((scene) => {
        scenes.set(key, scene);
        redraw();
      })
      .catch(fail);
    // The key includes the machine's structure.
  }, [key, diagram, detail, fail]);
  return scenes.get(key) ?? null;
}

const scenes = new Map<string, MachineScene>();

async function layOut(diagram: StateDiagram, detail: DetailLevel): Promise<MachineScene> {
  const stopWaiting = trackPending();
  try {
    engine ??= startEngine();
    const { elk, failed } = engine;
    const laid = await Promise.race([elk.layout(buildGraph(diagram, detail)), failed]);
    return buildScene(diagram, detail, laid);
  } finally {
    stopWaiting();
  }
}

interface LayoutEngine {
  readonly elk: InstanceType<typeof ELK>;
  /** Rejects if the worker fails to load or crashes. ELK itself would wait forever. */
  readonly failed: Promise<never>;
}

let engine: LayoutEngine | null = null;

function startEngine(): LayoutEngine {
  const worker = new Worker(workerUrl);
  const lost = new Promise<never>((_, reject) => {
    worker.addEventListener('error', ({ message }) => {
      engine = null;
      reject(message ? new Error(message) : new FetchError());
    });
  });
  return { elk: new ELK({ workerFactory: () => worker, algorithms: ['layered'] }), failed: lost };
}
