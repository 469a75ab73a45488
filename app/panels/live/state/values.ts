/** The state of Flux's KVS: the values of one key that were stored, and those that clients saw. */
import { count, formatList } from '../../../../sim-core/base/text/format.ts';
import type { Moment, NodeMoment } from '../../../../sim-core/trace/moment.ts';
import type { Operation } from '../../../../sim-core/trace/spans.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { commitsUpTo, type CommitFact } from '../../../model/trace-index/store-facts.ts';
import { readRank } from '../../systems/kvs/kvs-state.ts';
import { computeTree } from '../../systems/kvs/tree.ts';
import { formatShortValue } from '../../systems/shared/short-value.ts';
import { computeStoreStep, type StoreNode } from '../../systems/shared/store-step.ts';
import { findActiveKey, getVersionColor } from './active-key.ts';
import { describeCall, listLatestCalls } from './outcomes.ts';
import { FREE, type StateCell, type StateRow, type StateSheet } from './sheet.ts';
import { findSightings, listWatches, type Sightings } from './sightings.ts';

export function describeValues(
  run: OpenRecording,
  moment: Moment,
  part: string,
  places: number,
): StateSheet {
  const { trace } = run;
  const commits = commitsUpTo(trace, moment.event);
  const key = findActiveKey(run) ?? commits.at(-1)?.key ?? '';
  const own = commits.filter((commit) => commit.key === key);
  const shown = own.slice(-places);
  const [leader] = computeStoreStep(run, moment.event, part).stores;
  const calls = listLatestCalls(run);
  const rows = moment.nodes.flatMap((node, lane): StateRow | StateRow[] => {
    if (lane === leader?.lane)
      return own.length > 0
        ? describeStored(leader, shown, commits)
        : describeKey(run, leader, key);
    const sightings = findSightings(trace, node, key, commits);
    if (sightings && own.length > 0) return { lane, ...describeSeen(node, sightings, shown) };
    const call = calls.find((one) => one.lane === lane && one.key === key);
    return call && isInformative(call) ? describeCall(run, call) : describeWatches(node, lane);
  });
  return { shape: 'values', title: key === '' ? 'Values' : `Values of ${key}`, rows };
}

/** The stored values already show a commit that succeeded. */
function isInformative({ ended, outcome, value }: Operation): boolean {
  return ended >= 0 && (outcome !== 'ok' || value !== null);
}

function describeStored(
  { lane, now, part }: StoreNode,
  shown: readonly CommitFact[],
  commits: readonly CommitFact[],
): StateRow {
  const { rootseq } = readRank(now, part);
  const lost = now.down ? [] : shown.filter((commit) => isLost(commit, commits, rootseq ?? 0));
  const cells = shown.map((commit) => ({ ...toCell(commit), isDashed: lost.includes(commit) }));
  const isAll = commits.find(({ key }) => key === shown[0]?.key) === shown[0];
  const values = count(shown.length, 'value');
  const heading = isAll ? `${now.name} stored ${values}` : `${now.name}’s last ${values}`;
  const note = lost.length > 0 ? 'Dashed: lost in a crash.' : '';
  return { lane, heading, cells, note, isAlarming: true };
}

/** A leader that restarts without a commit has an older root, and then uses the version again. */
function isLost(commit: CommitFact, commits: readonly CommitFact[], root: number): boolean {
  const later = commits.slice(commits.indexOf(commit));
  // The facts of one transaction are consecutive events.
  const isReused = later.some(
    ({ version, event }, offset) => version <= commit.version && event > commit.event + offset,
  );
  return commit.version > root || isReused;
}

/** Shows a key without recent commits, or the first key if none is in use. */
function describeKey({ trace }: OpenRecording, leader: StoreNode, key: string): StateRow {
  const entry = computeTree(trace, leader, trace.length - 1).find(
    (row) => row.value !== null && (key === '' || row.key === key),
  );
  const cells = entry ? [{ text: `${entry.key} = ${entry.value?.join(' ')}` }] : [];
  return { lane: leader.lane, cells, note: entry || leader.now.down ? '' : 'no value' };
}

function describeSeen(
  { name }: NodeMoment,
  { seen, missed }: Sightings,
  shown: readonly CommitFact[],
): Omit<StateRow, 'lane'> {
  const cells = shown.map((commit): StateCell => {
    const cell = toCell(commit);
    if (!missed.includes(commit)) return seen.includes(commit) ? cell : FREE;
    return { text: 'missed', description: `missed ${cell.text}`, color: 'unknown', isDashed: true };
  });
  const number = shown.filter((commit) => seen.includes(commit)).length;
  return { heading: `${name}’s watch saw ${number} of ${shown.length}`, cells };
}

function describeWatches(node: NodeMoment, lane: number): StateRow[] {
  const keys = [...new Set(listWatches(node).map(({ key }) => key))];
  return keys.length > 0 ? [{ lane, cells: [], note: `watches ${formatList(keys)}` }] : [];
}

function toCell({ value, version }: CommitFact): StateCell {
  return { text: formatShortValue(value, undefined), color: getVersionColor(version) };
}
