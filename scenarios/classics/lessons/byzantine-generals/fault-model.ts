/** Fault model of OM(1). Any fault of the traitor is tolerated. */
import { ms } from '../../../../sim-core/base/time.ts';
import {
  citeEvent,
  mapHandlers,
  selectEvents,
} from '../../../../sim-core/lesson/evidence/events.ts';
import type { FaultyRun } from '../../../../sim-core/lesson/evidence/faulty-run.ts';
import type { FaultModel } from '../../../../sim-core/lesson/fault-model.ts';

const PAPER = 'Accounts of Lamport, Shostak and Pease (1982)';
const CONDITIONS = ['loyal-lieutenants-agree', 'a-loyal-commander-is-obeyed'];

export const faultModel: FaultModel = {
  assumptions: [
    {
      sentence: 'OM(1) assumes that every message between loyal generals arrives.',
      source: `${PAPER}, reliable delivery`,
      neededFor: 'safety',
      claims: CONDITIONS,
      faults: ['loss', 'partition'],
      isLoyal: true,
      lesson: 'classics/two-generals',
    },
    {
      sentence: 'OM(1) assumes that a loyal general’s message arrives within its round of 50 ms.',
      source: `${PAPER}, detecting a missing message`,
      neededFor: 'safety',
      claims: CONDITIONS,
      faults: ['delay', 'pause'],
      longerThan: ms(39),
      isLoyal: true,
      findEvidence: findMissedRound,
      lesson: 'ring/false-suspicion',
    },
    {
      sentence: 'OM(1) assumes that the loyal lieutenants’ clocks agree on when a round ends.',
      source: `${PAPER}, detecting a missing message`,
      neededFor: 'safety',
      claims: CONDITIONS,
      faults: ['clock'],
      nodes: ['L*'],
      isLoyal: true,
      lesson: 'classics/physical-clocks',
    },
    {
      sentence: 'OM(1) tolerates one faulty general, so it assumes that only the traitor crashes.',
      source: `${PAPER}, algorithm OM(1)`,
      neededFor: 'safety',
      claims: CONDITIONS,
      faults: ['restart', 'crash'],
      isLoyal: true,
      lesson: 'classics/byzantine-generals',
    },
    {
      sentence: 'A loyal lieutenant decides only if he does not crash for good.',
      source: `${PAPER}, algorithm OM(1)`,
      neededFor: 'progress',
      faults: ['crash'],
      nodes: ['L*'],
      isLoyal: true,
      lesson: 'classics/byzantine-generals',
    },
  ],
};

/** Orders belong to the first round, and relays to the second. */
function findMissedRound(run: FaultyRun): string | null {
  const handlers = mapHandlers(run);
  const traitors = selectEvents(run, { kind: 'fact', data: { shape: 'traitor' } }).map(
    ({ node }) => node,
  );
  const loyal = run.nodes.filter((node) => !traitors.includes(node));
  // A general who stalls for the whole run never sends his message.
  for (const node of loyal) {
    const type = node === 'C' ? 'order' : 'relay';
    for (const peer of loyal.filter((other) => other !== node && other !== 'C')) {
      const send = run.sends.find((one) => one.node === node && one.peer === peer);
      const handled = (send && handlers.get(send.index)?.index) ?? Infinity;
      const ends = selectEvents(run, { kind: 'timerFired', node: peer })[type === 'order' ? 0 : 1];
      if (ends && ends.index < handled)
        return citeEvent(ends, () => `${peer}’s round ended without ${node}’s ${type}`);
    }
  }
  return null;
}
