/** Fault model of the two generals. They agree only if nothing is lost or late. */
import { ms } from '../../../../sim-core/base/time.ts';
import {
  citeEvent,
  mapHandlers,
  selectEvents,
} from '../../../../sim-core/lesson/evidence/events.ts';
import type { FaultyRun } from '../../../../sim-core/lesson/evidence/faulty-run.ts';
import type { FaultModel } from '../../../../sim-core/lesson/fault-model.ts';

const PAPER = 'Accounts of Akkoyunlu, Ekanadham and Huber (1975)';
const AGREEMENT = ['both-attack-or-neither'];

export const faultModel: FaultModel = {
  assumptions: [
    {
      sentence: 'The generals assume that no messenger is captured.',
      source: PAPER,
      neededFor: 'safety',
      claims: AGREEMENT,
      faults: ['loss', 'partition'],
      lesson: 'store/lost-reply',
    },
    {
      sentence: 'The generals assume that they read every message before dawn.',
      source: PAPER,
      neededFor: 'safety',
      claims: AGREEMENT,
      faults: ['delay', 'pause'],
      longerThan: ms(19),
      findEvidence: findUnreadMessage,
      lesson: 'ring/false-suspicion',
    },
    {
      sentence: 'The generals assume that their clocks agree on when dawn is.',
      source: PAPER,
      neededFor: 'safety',
      claims: AGREEMENT,
      faults: ['clock'],
      lesson: 'classics/physical-clocks',
    },
    {
      sentence: 'The generals assume that neither of them crashes.',
      source: PAPER,
      neededFor: 'safety',
      faults: ['restart', 'crash'],
      lesson: 'classics/two-phase-commit',
    },
  ],
};

function findUnreadMessage(run: FaultyRun): string | null {
  const handlers = mapHandlers(run);
  const dawn = selectEvents(run, { kind: 'timerFired', type: 'dawn' }).find(({ node, index }) => {
    return run.sends.some(
      (one) => one.peer === node && index < (handlers.get(one.index)?.index ?? Infinity),
    );
  });
  return citeEvent(dawn, ({ node }) => `dawn came before ${node} had read every message`);
}
