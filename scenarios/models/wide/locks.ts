/** Wide model of the in-process locks: three threads use every call, including wrong ones. */
import { ms } from '../../../sim-core/base/time.ts';
import type { PartCall } from '../../../sim-core/kernel/parts/effects.ts';
import { deadlock, writerAlone } from '../../locks/protocol/claims/claims.ts';
import { acquire, lock, process, release } from '../../locks/protocol/index.ts';
import type { LockKind } from '../../locks/protocol/index.ts';
import { callingThread } from '../../locks/protocol/programs/calling.ts';
import { reliableNetwork, within } from '../../shared/vocabulary.ts';
import type { Model } from '../define/model.ts';
import { defineWideModel, type WideVariant } from './wide-model.ts';

const LOCK = 'lock';
const TIMED = { timeout: ms(5) };

const TAKE = acquire(LOCK);
const RELEASE = release(LOCK);
const READ = acquire(LOCK, 'acquire_read');
const WRITE = acquire(LOCK, 'acquire_write');

const READERS_AND_WRITERS = [
  [READ, acquire(LOCK, 'promote'), RELEASE],
  [WRITE, release(LOCK, 'demote'), RELEASE],
  [READ, RELEASE, acquire(LOCK, 'acquire_write', TIMED), RELEASE],
];

export const locksCalls: Model = defineWideModel(
  {
    id: 'models/locks-calls',
    title: 'Lock calls',
    about: 'Three threads share one lock, with timeouts, nesting, promotion and demotion.',
    source: 'Python documentation: threading; RWLock, majid.info (2004)',
  },
  {
    lock: define('Lock', 'One thread blocks, one has a timeout, and one does not wait.', [
      [TAKE, RELEASE, TAKE, RELEASE],
      [acquire(LOCK, 'acquire', TIMED), RELEASE],
      [acquire(LOCK, 'acquire', { blocking: false }), RELEASE],
    ]),
    rlock: define('RLock', 'One thread nests, and one releases a lock that it does not hold.', [
      [TAKE, TAKE, RELEASE, RELEASE],
      [acquire(LOCK, 'acquire', TIMED), RELEASE],
      [RELEASE, TAKE, RELEASE],
    ]),
    'writers-first': define('RWLock', 'A waiting writer blocks new readers.', READERS_AND_WRITERS),
    'readers-first': define('readers first', 'Writers wait for all readers.', READERS_AND_WRITERS),
    fair: define('fair', 'All requests wait in one queue.', READERS_AND_WRITERS),
    'reentrant-reads': define('reentrant reads', 'A reader reads again while a writer waits.', [
      [READ, READ, RELEASE, RELEASE],
      ...READERS_AND_WRITERS.slice(1),
    ]),
    'one-upgrader': define('one upgrader', 'A promoted reader goes first.', READERS_AND_WRITERS),
  },
);

function define(
  kind: LockKind,
  about: string,
  programs: readonly (readonly PartCall[])[],
): WideVariant {
  const build: WideVariant['build'] = () => {
    const threads = programs.map((calls, n) => callingThread(`T${n + 1}`, calls, within(0, 10)));
    return {
      nodes: [process('process', [...threads, lock(LOCK, kind)])],
      network: reliableNetwork,
      script: [],
      claims: [writerAlone(), deadlock()],
      onlyStates: true,
      disabled: [],
      eager: ['call process'],
      keepsEager: true,
    };
  };
  return { about, build };
}
