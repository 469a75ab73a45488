/**
 * Test node with two threads. The `front` part passes each work item (a paper) to the `archive`
 * part, which returns it after a service time. `front` keeps handling inputs in the meantime.
 */
import { call, defineMachine, update } from '../parts/machine.ts';
import { defineNode, definePart, type NodeSpec } from '../parts/part.ts';

type Desk = { readonly done: string };

interface Paper {
  readonly type: 'work' | 'file' | 'filed';
  readonly paper: string;
}

const front = defineMachine<Desk, Paper>()().createMachine({
  context: { done: '' },
  on: {
    work: { actions: [update(logPaper('+')), call(passPaper('archive', 'file'))] },
    filed: { actions: update(logPaper('-')) },
  },
});

const archive = defineMachine<Desk, Paper>()().createMachine({
  context: { done: '' },
  on: { file: { actions: [update(logPaper('')), call(passPaper('front', 'filed'))] } },
});

/** Creates the node with the given service time per paper. */
export function office(name: string, serviceTime: number): NodeSpec {
  const service = { file: { low: serviceTime, high: serviceTime } };
  const common = { timers: {}, durable: [] };
  return defineNode(name, 'offices', [
    definePart({ name: 'front', machine: front, ...common }),
    definePart({ name: 'archive', machine: archive, thread: 'cellar', service, ...common }),
  ]);
}

function logPaper(marker: string) {
  return ({ done }: Desk, { paper }: Paper) => ({ done: `${done}${marker}${paper}` });
}

function passPaper(part: string, type: string) {
  return (_: Desk, { paper }: Paper) => ({ part, type, payload: { paper } });
}
