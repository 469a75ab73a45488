/**
 * Job ring panel. Draws members, member lists and jobs on a clock face, next to a table of members.
 * Colour is used only where two member lists assign different owners.
 */
import { useMemo, type CSSProperties } from 'react';
import type { Trace } from '../../../../sim-core/trace/trace.ts';
import { getWindow } from '../../../model/axis/window.ts';
import type { OpenRecording } from '../../../model/run/open-run.ts';
import { jumpTo } from '../../../session/navigate.ts';
import { findInputRange } from '../../../model/trace-index/changes.ts';
import { findLastChange } from '../../../model/trace-index/field-steps.ts';
import type { CirclePoint } from '../shared/circle.ts';
import { BAND, DIAL, layOutDial, getJobState, type Dial, type JobState } from './dial.ts';
import {
  computeJobRing,
  type Job,
  type JobRing,
  type MemberView,
  type RingParts,
} from './job-ring.ts';
import {
  summarizeRing,
  describeJob,
  formatMaster,
  describeMember,
  formatSilence,
  formatStatus,
} from './ring-text.ts';
import beside from '../../../ui/style/beside.module.css';
import styles from './job-ring.module.css';

export interface JobRingPanelProps {
  readonly run: OpenRecording;
  /** The event at the playhead, or -1 before the first. */
  readonly event: number;
  readonly table: RingParts;
  /** True for a small picture beside a lesson's figure, without the table and the controls. */
  readonly isBrief?: boolean;
  /** False beside a topology that draws the ring. The jobs are then listed. */
  readonly hasClock?: boolean;
}

export function JobRingPanel({
  run: { trace, momentAt },
  event,
  table,
  isBrief,
  hasClock = true,
}: JobRingPanelProps) {
  const until = findInputRange(trace, event).last;
  const ring = useMemo(
    () => computeJobRing(trace, momentAt(until), table),
    [trace, momentAt, until, table],
  );
  if (ring === null) return <p className={styles['brief']}>No Master or member is running.</p>;
  const context: RingContext = { trace, until, ring, table };
  if (!hasClock) return <Summary at={context} />;
  const dial = layOutDial(ring);
  if (isBrief) {
    return (
      <section className={styles['brief']} aria-label="Ring">
        <div inert>
          <Clock at={context} dial={dial} />
        </div>
        <p>{summarizeRing(ring)}</p>
      </section>
    );
  }
  return (
    <section className={`${beside['panel']} ${ring.live ? styles['live'] : ''}`} aria-label="Ring">
      <h2>{summarizeRing(ring)}</h2>
      <Clock at={context} dial={dial} />
      <div className={beside['told']}>
        <Members at={context} />
        <Legend ring={ring} hasBars={dial.bars.length > 0} />
      </div>
    </section>
  );
}

/** The playhead position and the ring's state there. */
interface RingContext {
  readonly trace: Trace;
  readonly until: number;
  readonly ring: JobRing;
  readonly table: RingParts;
}

function Summary({ at }: { readonly at: RingContext }) {
  const { ring } = at;
  return (
    <section className={styles['summary']} aria-label="Ring">
      <h2>{summarizeRing(ring)}</h2>
      <Master at={at} />
      <Members at={at} />
      <div className={styles['jobs']} role="group" aria-label="Jobs">
        {ring.jobs.map((job) => (
          <JobButton key={job.number} at={at} job={job} />
        ))}
      </div>
      <Legend ring={ring} hasBars={false} />
    </section>
  );
}

interface JobButtonProps {
  readonly at: RingContext;
  readonly job: Job;
  readonly style?: CSSProperties;
}

function JobButton({ at, job, style }: JobButtonProps) {
  return (
    <button
      type="button"
      className={styles['job']}
      style={style}
      data-state={getJobState(job)}
      aria-label={describeJob(job)}
      disabled={job.event < 0 && job.runs === ''}
      {...jumpOnClick(at, () => findJobEvent(at, job.number))}
    >
      {job.number}
    </button>
  );
}

function Clock({ at, dial }: { readonly at: RingContext; readonly dial: Dial }) {
  const { ring } = at;
  return (
    <div className={`${beside['picture']} ${styles['dial']}`}>
      <Bands dial={dial} />
      {dial.jobs.map(({ job, x, y }) => (
        <JobButton key={job.number} at={at} job={job} style={placeAt({ x, y })} />
      ))}
      {dial.members.map(({ member, x, y }) => (
        <button
          key={member.name}
          type="button"
          className={styles['member']}
          style={placeAt({ x, y })}
          data-standing={member.status}
          data-dot={!dial.isNamed || undefined}
          title={dial.isNamed ? undefined : member.name}
          aria-label={describeMember(member, ring)}
          {...jumpOnClick(at, () => findMemberEvent(at, member))}
        >
          {dial.isNamed && member.name}
        </button>
      ))}
      <Master at={at} />
    </div>
  );
}

function Bands({ dial: { sectors, queues, bars, barWidth } }: { readonly dial: Dial }) {
  return (
    <svg viewBox={`0 0 ${DIAL.width} ${DIAL.height}`} aria-hidden>
      {sectors.map(({ owner, list, isDisputed, path, label }) => (
        <g key={`${list} ${path}`} data-disputed={isDisputed || undefined}>
          <path className={styles['band']} d={path} strokeWidth={BAND} />
          {label && (
            <text x={label.x} y={label.y}>
              {owner}
            </text>
          )}
        </g>
      ))}
      {queues.map(({ length, x, y }) => (
        <text key={`${x} ${y}`} className={styles['queue']} x={x} y={y}>
          +{length}
        </text>
      ))}
      {bars.flatMap(({ parts }) =>
        parts.map(({ state, path }) => (
          <path
            key={path}
            className={styles['bar']}
            data-state={state}
            d={path}
            strokeWidth={barWidth}
          />
        )),
      )}
    </svg>
  );
}

function Master({ at }: { readonly at: RingContext }) {
  const { trace, until, ring, table } = at;
  const { master } = ring;
  if (!master) return <span className={styles['master']}>no Master</span>;
  const place = { lane: master.lane, part: table.master };
  return (
    <button
      type="button"
      className={styles['master']}
      {...jumpOnClick(at, () => findLastChange(trace, place, 'phase', until))}
    >
      <b>{master.name}</b>
      <span>{formatMaster(master)}</span>
    </button>
  );
}

function Members({ at }: { readonly at: RingContext }) {
  const { ring } = at;
  const newest = ring.lists.at(-1)?.members.join();
  // During a resize, every member briefly has the old list.
  const isOver = ring.master?.phase === 0 && ring.master.next === null;
  const isBehind = ({ members, status }: MemberView) =>
    isOver && status !== 'down' && members.join() !== newest;
  return (
    <table className={styles['members']} aria-label="Members of the ring">
      <thead>
        <tr>
          <th scope="col">Member</th>
          <th scope="col">{ring.live ? 'List' : 'List in use'}</th>
          <th scope="col">Status</th>
        </tr>
      </thead>
      <tbody>
        {ring.members.map((member) => (
          <tr key={member.name} data-standing={member.status}>
            <th scope="row">{member.name}</th>
            <td data-old={isBehind(member) || undefined}>{formatList(member, ring)}</td>
            <td>
              {formatStatus(member, ring)}
              <small>{formatSilence(member, ring)}</small>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Longer lists are only counted. */
const MAX_NAMES = 8;

/** A live ring has little room, and each of its names is one letter. */
function formatList({ members }: MemberView, { live }: JobRing): string {
  if (members.length > MAX_NAMES) return `${members.length} members`;
  return members.join(live ? '' : ' ') || 'no list';
}

interface LegendProps {
  readonly ring: JobRing;
  readonly hasBars: boolean;
}

function Legend({ ring, hasBars }: LegendProps) {
  const states = new Map<JobState, number>();
  for (const job of ring.jobs)
    states.set(getJobState(job), (states.get(getJobState(job)) ?? 0) + 1);
  // A live ring omits its older jobs, which are done.
  const omitted = (ring.live?.jobs ?? 0) - ring.jobs.length;
  if (omitted > 0) states.set('done', (states.get('done') ?? 0) + omitted);
  return (
    <ul className={styles['signs']} data-bars={hasBars || undefined}>
      {[...states].map(([state, jobs]) => (
        <li key={state} data-state={state}>
          <i />
          {jobs} {STATE_LABELS[state]}
        </li>
      ))}
      {ring.lists.length > 1 && <li>outer band: old list, inner band: new list</li>}
    </ul>
  );
}

const STATE_LABELS: Readonly<Record<JobState, string>> = {
  done: 'done',
  runs: 'running',
  waits: 'pending',
  twice: 'run twice',
};

/** No click moves the playhead of a live run. */
function jumpOnClick({ trace }: RingContext, find: () => number | null) {
  return getWindow(trace) ? { disabled: true } : jumpTo(trace, find);
}

/** Uses percentages, because the diagram scales to the available space. */
function placeAt({ x, y }: CirclePoint): CSSProperties {
  return { left: `${(100 * x) / DIAL.width}%`, top: `${(100 * y) / DIAL.height}%` };
}

/** Returns the event at which the job was last started or completed. */
function findJobEvent({ trace, until, ring, table }: RingContext, number: number): number | null {
  const job = ring.jobs.find((one) => one.number === number);
  const member = ring.members.find(({ name }) => name === job?.runs);
  if (!member) return job && job.event >= 0 ? job.event : null;
  return findLastChange(trace, { lane: member.lane, part: table.member }, 'job', until);
}

function findMemberEvent(
  { trace, until, table }: RingContext,
  { lane }: MemberView,
): number | null {
  return findLastChange(trace, { lane, part: table.member }, '', until);
}
