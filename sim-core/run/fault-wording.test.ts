/** Stories, captions and steps take a fault's words from its descriptor. */
import { afterEach, expect, it, vi } from 'vitest';
import { partition, type Fault } from '../network/faults.ts';
import { sampleRun, script } from '../testing/fault-samples.ts';
import { gossips } from '../testing/gossip.ts';
import { runTiny } from '../testing/tiny.ts';
import { FAULTS, readFault } from '../trace/faults/descriptors.ts';
import { describeSteps } from './steps/describe-steps.ts';
import { tellFault } from './live/captions/tell-faults.ts';
import { describeFaultEvent } from './story/fault-sentences.ts';

const NODES = ['A', 'B', 'C', 'D'];

afterEach(() => vi.restoreAllMocks());

it.each(script)('a new sentence for $fault.type changes all three', ({ at, fault }) => {
  // A swizzle is told as the clogs that it consists of.
  const type = fault.type === 'swizzle' ? 'clog' : fault.type;
  vi.spyOn(FAULTS[type], 'describe').mockReturnValue('REWORDED');
  const event = sampleRun.events.find((one) => one.at === at && readFault(one)?.type === type);
  expect(tell(sampleRun.trace, event)).toEqual(Array(3).fill(expect.stringContaining('REWORDED')));
});

it.each<[Fault, string, string]>([
  [{ type: 'crash', node: 'A' }, 'A crashes', 'A crashed.'],
  [
    partition(['A', 'B', 'C'], ['D']),
    'A partition separates A, B and C from D',
    'A partition separates D from all other nodes.',
  ],
  [partition(['A'], ['B']), 'A partition separates A from B', 'A partition separates A from B.'],
  [
    partition(['A'], ['B'], ['C']),
    'A partition starts between A, B and C',
    'A partition starts between A, B and C.',
  ],
])('%j is told as “%s”, and captioned “%s”', (fault, sentence, caption) => {
  const { trace, events } = runTiny({ nodes: gossips(NODES, 1), script: [{ at: 1000, fault }] });
  expect(tell(trace, events.find(readFault))).toEqual([sentence, caption, sentence]);
});

/** Returns the story's sentence, the caption and the step. */
function tell(trace, event) {
  const scene = { nodes: NODES, tracker: { discarded: new Map() } };
  return [
    describeFaultEvent(trace, event)?.sentence,
    tellFault(event, { scene, narrator: {} })?.text,
    describeSteps(trace).find((step) => step.event === event.index)?.sentence,
  ];
}
