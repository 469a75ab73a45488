/** Fault model: Chain replication. */
import { formatList } from '../../../../sim-core/base/text/format.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import {
  citeEvent,
  mapHandlers,
  selectEvents,
} from '../../../../sim-core/lesson/evidence/events.ts';
import type { FaultyRun } from '../../../../sim-core/lesson/evidence/faulty-run.ts';
import { selectNodes } from '../../../../sim-core/lesson/evidence/quorum.ts';
import { OURS, type FaultModel } from '../../../../sim-core/lesson/fault-model.ts';
import { prose } from '../../../shared/vocabulary.ts';

const SOURCE = 'van Renesse and Schneider, Chain Replication (2004), section 3';

export const faultModel: FaultModel = {
  mainClaims: ['linearizable'],
  assumptions: [
    {
      sentence: prose`Chain replication assumes that the master never removes a live server, so
        a server must answer a ping within 300 ms.`,
      source: SOURCE,
      neededFor: 'safety',
      faults: ['pause', 'delay'],
      nodes: ['S*', 'master'],
      longerThan: ms(280),
      findEvidence: findRemovedServer,
      lesson: 'ring/false-suspicion',
    },
    {
      sentence: prose`Chain replication assumes that the master never removes a live server, so
        no ping or answer may be lost.`,
      source: SOURCE,
      neededFor: 'safety',
      faults: ['loss', 'partition'],
      links: ['master>S*', 'S*>master'],
      messages: ['ping', 'pong'],
      findEvidence: findRemovedServer,
      lesson: 'ring/false-suspicion',
    },
    {
      sentence: prose`Chain replication assumes that the master never removes a live server, so
        its timeout must not fire early.`,
      source: SOURCE,
      neededFor: 'safety',
      faults: ['clock'],
      nodes: ['master'],
      findEvidence: findRemovedServer,
      lesson: 'ring/false-suspicion',
    },
    {
      sentence: prose`Chain replication needs one server that never crashes, and the lesson
        already crashes one of the three.`,
      source: SOURCE,
      neededFor: 'progress',
      faults: ['crash', 'restart'],
      nodes: ['S*'],
      upTo: 1,
      findEvidence: (run) =>
        selectNodes(run, 'S*').every((node) => hasCrashed(run, node) || run.end.isPaused(node))
          ? 'All three servers have failed.'
          : null,
      lesson: 'store/one-copy',
    },
    {
      sentence: 'Chain replication needs the master to repair the chain.',
      source: SOURCE,
      neededFor: 'progress',
      faults: ['crash'],
      nodes: ['master'],
      lesson: 'ring/master-dies',
    },
    {
      sentence: 'A client that crashes does not resume its operations.',
      source: OURS,
      neededFor: 'progress',
      faults: ['crash', 'restart'],
      nodes: ['writer', 'reader'],
      lesson: 'store/lost-reply',
    },
  ],
};

function hasCrashed(run: FaultyRun, node: string, before = Infinity): boolean {
  return selectEvents(run, { kind: 'crash', node }).some(({ index }) => index < before);
}

/** At a timeout, the master removes each server whose answer it has not handled. */
function findRemovedServer(run: FaultyRun): string | null {
  const handlers = mapHandlers(run);
  const pings = selectEvents(run, { kind: 'send', type: 'ping' });
  const pongs = selectEvents(run, { kind: 'send', type: 'pong' });
  for (const timeout of selectEvents(run, { kind: 'step', node: 'master', type: 'wait timeout' })) {
    const round = pings.findLast(({ index }) => index < timeout.index)?.request;
    const answered = pongs
      .filter(
        ({ request, index }) =>
          request === round && (handlers.get(index)?.index ?? Infinity) < timeout.index,
      )
      .map(({ node }) => node);
    const live = pings
      .filter(({ request }) => request === round)
      .map(({ peer }) => peer)
      .filter((server) => !answered.includes(server) && !hasCrashed(run, server, timeout.index));
    if (live.length > 0)
      return citeEvent(
        timeout,
        () => `the master removed ${formatList(live)}, which had not crashed`,
      );
  }
  return null;
}
