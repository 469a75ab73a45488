/** What lies on the live timeline's lanes: states, jobs, watches and the latest key's values. */
import { indexByTime } from '../../../model/trace-index/resources.ts';
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import { listMachineChanges } from '../../../../sim-core/trace/states.ts';
import { findValueIntervals } from '../../../../sim-core/trace/value-intervals.ts';
import type { ValueInterval as Stored } from '../../../../sim-core/trace/value-intervals.ts';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import type { RunWindow } from '../../../model/axis/window.ts';
import type { FoldedWait } from '../../../model/figure/fold/waits.ts';
import { getMemberColor } from '../../../model/run/member-colors.ts';
import {
  getLaneValues,
  setLaneValues,
  type ValueInterval,
} from '../../../model/trace-index/lane-values.ts';
import { joinEqual, type StateInterval } from '../../../model/trace-index/state-intervals.ts';
import { commitsUpTo, type CommitFact } from '../../../model/trace-index/store-facts.ts';
import type { TraceIndex } from '../../../model/trace-index/trace-index.ts';
import { findStoredData } from '../../../session/tabs.ts';
import { TINTS } from '../../../timeline/marks/values/stored-values.ts';
import { computeTree, MAX_ROWS } from '../../systems/kvs/tree.ts';
import { formatShortValue } from '../../systems/shared/short-value.ts';
import { findActiveKey, getEntryColor, getVersionColor } from '../state/active-key.ts';

export interface LaneContents {
  /** It has only the states and the values that are drawn. */
  readonly traceIndex: TraceIndex;
  /** The key whose values the bands show without its name, or null. */
  readonly bandKey: string | null;
  /** The states of the lanes that show a value instead. */
  readonly covered?: readonly FoldedWait[];
}

/** @param bare a lane whose values are folded */
export function fillLanes(
  whole: TraceIndex,
  { picture, view }: RunWindow,
  bare: number | null,
): LaneContents {
  const { trace } = whole;
  const stored = findStoredData(trace);
  const table = picture?.holds && stored?.shape !== 'ring' ? null : stored;
  const key = findActiveKey(whole) ?? '';
  const withValues = (stays: readonly ValueInterval[], states: readonly StateInterval[] = []) => {
    const traceIndex = { ...whole, states, stateIntervals: indexByTime(states) };
    const lanes = new Set(stays.map(({ lane }) => lane));
    setLaneValues(traceIndex, { stays, intervals: indexByTime(stays), lanes });
    return { traceIndex, bandKey: null };
  };
  // A client's calls say more than its states.
  const states = whole.states.filter(
    ({ lane, strand }) =>
      trace.nodes.length === 1 || (strand === null && trace.nodes[lane]?.group !== 'clients'),
  );
  const { starts } = view.episode;
  switch (table?.shape) {
    case 'ring':
      return withValues(listJobs(trace, table.member), listRingStates(whole, states));
    case 'entries':
      return withValues(key === '' ? [] : listEntries(trace, table.part, key, starts));
    case 'tree': {
      const versions = listVersions(trace, table.part, key, starts).filter(
        ({ lane }) => lane !== bare,
      );
      const bandKey = versions.length > 0 ? key : null;
      return { ...withValues([...versions, ...listWatches(trace)]), bandKey };
    }
    default: {
      const { stays, lanes } = getLaneValues(whole, picture ?? null);
      // The states of a user's machine are among its lane's values.
      if (trace.data.guide?.words?.isLiteral) return withValues(stays);
      if (trace.nodes.length === 1) return withValues(stays, states);
      const isShown = ({ lane, term }: StateInterval): boolean => term !== null || !lanes.has(lane);
      const covered = states
        .filter((one) => !isShown(one))
        .map(({ step, endStep, states: texts }) => ({ from: step, until: endStep, texts }));
      return { ...withValues(stays, states.filter(isShown)), covered };
    }
  }
}

interface Content {
  readonly text: string;
  readonly brief: string;
  /** A term colour. Without one, the box is grey. */
  readonly color?: number;
}

/** Gives each interval its content, and joins equal neighbours. */
function toBoxes(
  trace: Trace,
  intervals: readonly Stored[],
  describe: (interval: Stored) => Content | null,
): ValueInterval[] {
  const boxes: ValueInterval[] = [];
  for (const interval of intervals.toSorted((a, b) => a.lane - b.lane)) {
    const content = describe(interval);
    if (!content) continue;
    const { lane, from, until: endStep } = interval;
    const { text, brief, color = -1 } = content;
    const last = boxes.at(-1);
    const goesOn = last?.lane === lane && last.endStep === from && last.text === text;
    const until = endStep < 0 ? trace.ends : trace.at(endStep);
    const start = { lane, strand: null, step: from, from: trace.at(from) };
    const shown = { text, brief, look: TINTS.indexOf(color), fields: [], changes: [] };
    if (goesOn) boxes[boxes.length - 1] = { ...last, until, endStep };
    else boxes.push({ ...start, ...shown, until, endStep });
  }
  return boxes;
}

function readPath({ data }: Trace, part: string, ...path: string[]): readonly Stored[] {
  return findValueIntervals(data, { name: '', part, path });
}

function listJobs(trace: Trace, part: string): ValueInterval[] {
  return toBoxes(trace, readPath(trace, part, 'job'), ({ lane, value, text }) =>
    value === 0 ? null : { text: `job ${text}`, brief: text, color: getMemberColor(trace, lane) },
  );
}

/**
 * Colours belong to the members' jobs, not to epochs. A lane is bare while it can run jobs. A
 * member stays stopped while it catches up, and the Master's box counts those that have.
 */
function listRingStates(whole: TraceIndex, all: readonly StateInterval[]): StateInterval[] {
  const { working, stopped = '', synchronised } = whole.trace.data.guide?.words?.states ?? {};
  const shown = all.flatMap((state): StateInterval[] => {
    if (state.stance === 'leads') return [{ ...state, term: null }];
    const states = state.states
      .filter((name) => name !== (working ?? 'working'))
      .map((name) => (name === synchronised ? stopped : name));
    return states.length > 0 ? [{ ...state, states, term: null, stance: null }] : [];
  });
  return joinEqual(shown);
}

/** @param starts the time for which the window's first event stands */
function listCommitsBy(trace: Trace, step: number, starts: number): readonly CommitFact[] {
  return commitsUpTo(trace, trace.lastBefore(Math.max(starts - 1, trace.at(step))));
}

function listEntries(trace: Trace, part: string, key: string, starts: number): ValueInterval[] {
  const tables = listMachineChanges(trace.data, new Set(['entries']))
    .filter((change) => change.part === part && change.field === 'entries')
    .map(({ lane, step, value }, index, all): Stored => {
      const until = all.slice(index + 1).find((next) => next.lane === lane)?.step ?? -1;
      return { lane, from: step, until, value, text: '' };
    });
  return toBoxes(trace, tables, ({ from, value }) => {
    if (value === null) return null;
    const { content = null } = getFields(getFields(value)[key] ?? null);
    if (content === null) return { text: `no ${key}`, brief: 'none' };
    const commit = listCommitsBy(trace, from, starts).findLast(
      (one) => one.key === key && one.value === content,
    );
    const brief = formatShortValue(content, undefined);
    return { text: `${key} = ${brief}`, brief, color: getEntryColor(commit?.version ?? 0) };
  });
}

/** A broker has the value of the root that it has adopted, although it may have to fetch it. */
function listVersions(trace: Trace, part: string, key: string, starts: number): ValueInterval[] {
  const roots = readPath(trace, part, 'namespaces', 'primary', 'rootseq');
  const leader = Math.min(...roots.map(({ lane }) => lane));
  let older: Content | null = null;
  return toBoxes(trace, roots, ({ lane, from, value }) => {
    const commits = listCommitsBy(trace, from, starts).filter(
      ({ version }) => version <= Number(value),
    );
    // A leader that has lost a commit in a crash uses its version again.
    const isLost = ({ event, version }: CommitFact): boolean =>
      commits.some((one) => one.version <= version && trace.at(one.event) > trace.at(event));
    const commit = commits.findLast((one) => one.key === key && !isLost(one));
    if (!commit && lane === leader) return (older ??= readTree(trace, { lane, from }, part, key));
    if (!commit) return null;
    const text = formatShortValue(commit.value, undefined);
    return { text, brief: text, color: getVersionColor(commit.version) };
  });
}

/** Reads a key that the window has no commit of. Returns null if the broker cannot tell. */
function readTree(
  trace: Trace,
  { lane, from }: Pick<Stored, 'lane' | 'from'>,
  part: string,
  key: string,
): Content | null {
  if (key === '') return null;
  const now = { name: '', state: trace.stateAt(lane, from), down: false, paused: false };
  const rows = computeTree(trace, { now, part }, from);
  if (rows.length === 0 || rows.length === MAX_ROWS || rows.some(({ isHere }) => !isHere))
    return null;
  const row = rows.find((one) => one.key === key);
  if (!row) return { text: 'no value', brief: 'none' };
  const text = formatShortValue(row.value?.join(' ') ?? 'directory', undefined);
  return { text, brief: text };
}

export function listWatches(trace: Trace): ValueInterval[] {
  const latest = readPath(trace, 'program', 'watches', '-1', 'key');
  return toBoxes(trace, latest, ({ text }) => ({ text: `watches ${text}`, brief: 'watches' }));
}
