/**
 * The values of a key that a KVS client has received. A broker's `observed` fact only says that a
 * notification was sent, so this file also needs the client's own facts or state.
 */
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { ClientWatches } from '../../../../scenarios/kvs/protocol/shown-data.ts';
import type { NodeMoment } from '../../../../sim-core/trace/moment.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { Shape } from '../../../model/shapes/shape.ts';
import type { CommitFact } from '../../../model/trace-index/store-facts.ts';
import { readPart } from '../../systems/shared/store-step.ts';

export interface Sightings {
  readonly seen: readonly CommitFact[];
  /** The values that the client wanted, and that it has passed without seeing. */
  readonly missed: readonly CommitFact[];
}

const WATCHES = {
  watches: [{ key: 'string', role: 'string', last: 'string' }],
} satisfies Shape<ClientWatches>;

export function listWatches(client: NodeMoment) {
  return readPart(WATCHES, client, 'program').watches;
}

/** Returns null if the client has not watched the key, or followed a log that records it. */
export function findSightings(
  trace: Trace,
  client: NodeMoment,
  key: string,
  commits: readonly CommitFact[],
): Sightings | null {
  const own = commits.filter((commit) => commit.key === key);
  const watched = readWatch(trace, client.name, key, own);
  const logged = readLog(client, own, commits);
  if (!logged) return watched;
  return {
    seen: own.filter((commit) => logged.includes(commit) || watched?.seen.includes(commit)),
    missed: [],
  };
}

/** Follows the client's latest watch of the key. */
function readWatch(
  trace: Trace,
  client: string,
  key: string,
  commits: readonly CommitFact[],
): Sightings | null {
  // A chained watch wants every state of its job. Any other watch starts at the present value.
  const chained = `state in ${key}`;
  const plain = `watch of ${key}`;
  const sent: CommitFact[] = [];
  let watch: { seen: Set<CommitFact>; from: number } | null = null;
  for (let index = 0; index < trace.length; index++) {
    if (trace.kind(index) !== 'fact') continue;
    const event = trace.event(index);
    const notice = readFact(event, 'observed');
    if (notice?.key === key && notice.watcher.startsWith(`${client}.`)) {
      const commit = commits.findLast((one) => one.event < index && one.version <= notice.version);
      if (commit) sent.push(commit);
    }
    const belief = event.node === client ? readFact(event, 'believes') : null;
    if (belief?.about !== chained && belief?.about !== plain) continue;
    if (!watch || belief.value === null)
      watch = { seen: new Set(), from: belief.about === chained ? 0 : index };
    // Notifications arrive in order, so the earlier ones were lost.
    const received = sent
      .splice(0, sent.findIndex(({ value }) => value === belief.value) + 1)
      .pop();
    if (received) watch.seen.add(received);
  }
  if (!watch) return null;
  const { seen, from } = watch;
  const passed = commits.slice(0, commits.findLastIndex((commit) => seen.has(commit)) + 1);
  return { seen: [...seen], missed: passed.filter((one) => one.event >= from && !seen.has(one)) };
}

/** A log's follower has every line up to its last, and a line is committed with its value. */
function readLog(
  client: NodeMoment,
  own: readonly CommitFact[],
  commits: readonly CommitFact[],
): CommitFact[] | null {
  const log = listWatches(client).find(({ role }) => role === 'log');
  const findLine = ({ event }: CommitFact) =>
    commits.find((one) => one.event === event + 1 && one.key === log?.key);
  if (!log || !own.some(findLine)) return null;
  const last = log.last.trim();
  const reached = commits.findLast(
    ({ key, value }) => key === log.key && last !== '' && String(value).trim().endsWith(last),
  );
  return own.filter((commit) => findLine(commit) && commit.event < (reached?.event ?? 0));
}
