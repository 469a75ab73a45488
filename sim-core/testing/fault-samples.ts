/** A sample of every fault, and a run that injects them all. */
import type { Fault, FaultOfType } from '../network/faults.ts';
import { gossips } from './gossip.ts';
import { runTiny } from './tiny.ts';

/** In an order in which each fault applies. */
export const SAMPLES: { readonly [Type in Fault['type']]: FaultOfType<Type> } = {
  reset: { type: 'reset', between: ['A', 'B'] },
  partition: { type: 'partition', wall: { type: 'isolate', node: 'A' } },
  heal: { type: 'heal' },
  clog: { type: 'clog', from: 'A' },
  unclog: { type: 'unclog', from: 'A' },
  swizzle: { type: 'swizzle', nodes: ['A'], over: 4 },
  weather: { type: 'weather', rules: [{ type: 'bandwidth', bytesPerSecond: 9000, to: 'B' }] },
  crash: { type: 'crash', node: 'A', unsynced: 'torn' },
  restart: { type: 'restart', node: 'A', disk: 'empty' },
  pause: { type: 'pause', node: 'A' },
  resume: { type: 'resume', node: 'A' },
  clockStep: { type: 'clockStep', node: 'A', by: 5 },
  clockDrift: { type: 'clockDrift', node: 'A', ppm: 5 },
  slowSync: { type: 'slowSync', node: 'A', range: { low: 1, high: 2 } },
  command: { type: 'command', node: 'A', name: 'say', args: ['a word'] },
  liveness: { type: 'liveness', core: ['A', 'B'] },
};

export const script = Object.values(SAMPLES).map((fault, n) => ({ at: 1000 + 10 * n, fault }));
const commands = { say: { about: 'Says a word', args: [{ name: 'word' }] } };
export const sampleRun = runTiny({
  nodes: gossips(['A', 'B'], 2).map((node) => {
    return { ...node, parts: node.parts.map((part) => ({ ...part, commands })) };
  }),
  network: { links: 'ordered', rules: [] },
  script,
});
