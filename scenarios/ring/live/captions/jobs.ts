/** Captions of the jobs in the live ring, from their submission to their results. */
import { count, formatList, formatTimes } from '../../../../sim-core/base/text/format.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { jobNumber } from '../../protocol/nodes/messages.ts';
import type { Draft, Scene } from '../../../../sim-core/run/live/captions/narrator.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose } from '../../../shared/vocabulary.ts';
import { toSentence } from '../../../shared/live/captions/phrases.ts';
import { readMember, readRecord } from './state.ts';

interface JobRun extends Pick<TraceEvent, 'node' | 'index'> {
  /** The round of the member's list, or -1 if it has just learnt that it was dropped. */
  readonly since: number;
}

export class JobNarrator {
  private jobs = 0;
  /** The members of the first results, and the executions, by job. */
  private readonly results = new Map<number, NodeId>();
  private readonly runs = new Map<number, JobRun[]>();
  /** By request: "jobs 1 to 6". */
  private readonly submissions = new Map<string, string>();
  /** The index of each member's latest crash. */
  private readonly crashes = new Map<NodeId, number>();

  constructor(private readonly hasLeases: boolean) {}

  tell(event: TraceEvent, scene: Scene): Draft | null {
    if (event.kind === 'crash') this.crashes.set(event.node, event.index);
    const executed = readFact(event, 'executed');
    const committed = readFact(event, 'committed');
    if (executed) return this.tellRun(event, jobNumber(executed.request), scene);
    if (committed?.store === 'jobs') return this.tellSubmission(event, jobNumber(committed.key));
    if (committed?.store !== 'results') return null;
    return this.tellResult(event, jobNumber(committed.key), String(committed.value));
  }

  /** "3 of 12 jobs are done", or '' before the first job. A job is done once it has run. */
  describeProgress(): string {
    const jobs = this.jobs;
    const done = this.runs.size;
    if (jobs === 0) return '';
    if (jobs === 1) return done === 1 ? 'job 1 is done' : 'job 1 is not done yet';
    if (done === jobs) return `${jobs === 2 ? 'both' : `all ${jobs}`} jobs are done`;
    return `${done} of ${count(jobs, 'job')} ${done === 1 ? 'is' : 'are'} done`;
  }

  private tellSubmission({ request, index }: TraceEvent, last: number): Draft {
    const first = this.jobs + 1;
    const jobs = first === last ? `job ${last}` : `jobs ${first} to ${last}`;
    const [client = ''] = request.split('#');
    const earlier = this.submissions.get(request);
    this.submissions.set(request, jobs);
    this.jobs = last;
    if (earlier === undefined) {
      const reason = 'Each job has a place on the ring, and the member that owns that arc runs it.';
      return { kind: 'progress', text: `Record accepted ${jobs} from ${client}.`, reason };
    }
    return {
      kind: 'finding',
      tone: 'observed',
      text: `Record accepted ${client}’s ${earlier} again, as ${jobs}.`,
      reason: prose`${client} timed out and retried. With this bug, Record takes a retry
        for a new submission.`,
      mark: { event: index, label: 'accepted again' },
    };
  }

  private tellRun(event: TraceEvent, job: number, scene: Scene): Draft {
    const run = { ...event, since: readMember(scene, event.node)?.since ?? -1 };
    const earlier = this.runs.get(job) ?? [];
    this.runs.set(job, [...earlier, run]);
    const previous = earlier.at(-1);
    if (!previous) return this.tellProgress(event.node, job, scene);
    const runners = [...earlier, run].map(({ node }) => node).join(', then by ');
    return {
      kind: 'finding',
      tone: 'violated',
      claim: 'executed-twice',
      text: `Job ${job} was run ${formatTimes(earlier.length + 1)}: by ${runners}.`,
      reason: this.explainRepeat(previous, run),
      mark: { event: event.index, label: `job ${job} again` },
    };
  }

  private explainRepeat(previous: JobRun, { node, since }: JobRun): string {
    if (since < previous.since) {
      const late = `${node} had been dropped, but still ran it`;
      if (!this.hasLeases) return `${late}. With this bug, no lease stops a dropped member.`;
      return `${late}. A lease assumes that clocks keep time and no job is paused.`;
    }
    const hasCrashed = (this.crashes.get(previous.node) ?? -1) > previous.index;
    const fate = hasCrashed ? 'crashed' : 'was dropped';
    return prose`Running a job once assumes that its result is recorded in time, but
      ${previous.node} ${fate} first.`;
  }

  private tellResult({ index }: TraceEvent, job: number, member: NodeId): Draft | null {
    const first = this.results.get(job);
    if (first !== undefined) {
      return {
        kind: 'finding',
        tone: 'violated',
        claim: 'result-recorded-twice',
        text: `Job ${job} got a result from ${first}, and another from ${member}.`,
        reason: 'With this bug, Record accepts every result, even one from a dropped member.',
        mark: { event: index, label: 'second result' },
      };
    }
    this.results.set(job, member);
    return null;
  }

  private tellProgress(member: NodeId, job: number, scene: Scene): Draft {
    // A dropped member has no arc, but may still finish a job.
    const arc = readRecord(scene)?.of.includes(member) ? ', which was on its arc' : '';
    const update = (): Pick<Draft, 'text'> => ({ text: toSentence(this.describeProgress()) });
    const reason =
      this.jobs > 1 && this.runs.size === this.jobs
        ? this.describeShares()
        : `${member} ran job ${job}${arc}.`;
    return { kind: 'progress', topic: 'jobs', isTally: true, reason, ...update(), update };
  }

  private describeShares(): string {
    const runners = [...this.runs.values()].flatMap(([first]) => first?.node ?? []).toSorted();
    if (new Set(runners).size === 1) return `${runners[0]} ran every job.`;
    const shares = [...new Set(runners)].map((member) => {
      return `${runners.filter((one) => one === member).length} for ${member}`;
    });
    return `The arcs divided the jobs: ${formatList(shares)}.`;
  }
}
