/** Captions of the watches in the live KVS, among them the race of a chained watch. */
import { errorName } from '../../../../sim-core/base/errno.ts';
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import { count, formatAlternatives, formatList } from '../../../../sim-core/base/text/format.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { getText } from '../../protocol/nodes/calls.ts';
import { STATES_MISSED } from '../../protocol/claims/words/claim-words.ts';
import {
  ABOUT,
  EVENTLOG,
  JOB_STATES,
  type Watches,
} from '../../protocol/programs/console-watches.ts';
import type { Draft, Scene } from '../../../../sim-core/run/live/captions/narrator.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { findMeaning } from '../../../../sim-core/trace/words/errors.ts';
import { prose } from '../../../shared/vocabulary.ts';
import { CLIENTS, findJob, type Commit, type CommitLog } from './commits.ts';
import { formatGap, quote, toSentences } from '../../../shared/live/captions/phrases.ts';

type ClientWatch = Watches['watches'][number];

/** A watch lasts across reconnections, each of which gives it a new future. */
interface Watch extends Pick<ClientWatch, 'key' | 'role'> {
  readonly client: NodeId;
  readonly future: string;
  /** The values that the client has received. */
  readonly seen: string[];
  /** True from a reconnection until the next notification. */
  isRenewed: boolean;
  /** The event at which the client last received a value, or -1. */
  notified: number;
  /** For a chained watch, the delivery of its latest request. */
  arrival?: TraceEvent;
}

export class WatchNarrator {
  private watches: Watch[] = [];
  private toldStep = -1;
  /** The clients and keys of lookups and of watches outside a chain. */
  private readonly reads = new Set<string>();

  constructor(private readonly commits: CommitLog) {}

  tell(event: TraceEvent, scene: Scene): Draft | null {
    const { kind, node, type, data } = event;
    if (kind === 'crash') this.watches = this.watches.filter(({ client }) => client !== node);
    if (kind === 'begin') this.reads.add(`${node} ${String(getFields(data)['key'])}`);
    if (kind === 'deliver' && type === 'kvs-watch.lookup') return this.tellArrival(event);
    if (kind === 'note') return this.tellNote(event, scene);
    const belief = readFact(event, 'believes');
    if (belief?.value !== null || !belief.about.startsWith(ABOUT.state)) return null;
    const key = belief.about.slice(ABOUT.state.length);
    return {
      kind: 'result',
      text: `${node} heard of job ${findJob(key) ?? key}, and sent a second watch for its state.`,
      reason: 'It needed the job’s name first. The job does not wait for the watch.',
    };
  }

  /** Lists the clients with a watch that should lead to the commit's value, and has not yet. */
  listUnaware({ key, value }: Commit, scene: Scene): NodeId[] {
    const job = findJob(key);
    return CLIENTS.filter((client) =>
      readWatches(client, scene).some((one) => {
        if (one.role === 'key' || one.role === 'state')
          return one.key === key && one.last !== value;
        const news = one.role === 'log' ? `${job} ${value}` : job;
        return job && this.findWatch(client, one.key, one.role)?.seen.every((old) => old !== news);
      }),
    );
  }

  /** A client writes notes when its watches change, and when it accepts a response. */
  private tellNote(event: TraceEvent, scene: Scene): Draft | null {
    if (event.cause === this.toldStep) return null;
    this.toldStep = event.cause;
    const input = scene.findEvent(scene.findEvent(event.cause)?.cause ?? -1);
    const draft = input?.type === 'response' ? this.tellResponse(input, scene) : null;
    this.addWatches(event.node, scene);
    return draft;
  }

  private addWatches(client: NodeId, scene: Scene): void {
    for (const { key, role, future, last } of readWatches(client, scene)) {
      if (role !== 'state') this.reads.add(`${client} ${key}`);
      const known = this.findWatch(client, key, role);
      if (known?.future === future) continue;
      const isRenewed = known !== undefined && last !== null;
      // The log starts again from its first line.
      const seen = isRenewed && role !== 'log' ? known.seen : [];
      const notified = known?.notified ?? -1;
      const others = this.watches.filter((one) => one !== known);
      this.watches = [...others, { client, key, role, future, seen, isRenewed, notified }];
    }
  }

  private findWatch(client: NodeId, key: string, role: Watch['role']): Watch | undefined {
    return this.watches.find(
      (one) => one.client === client && one.key === key && one.role === role,
    );
  }

  private tellArrival(event: TraceEvent): Draft | null {
    const { node, peer, data, index } = event;
    const watch = this.findWatch(peer, String(getFields(data)['key']), 'state');
    if (!watch || watch.arrival || watch.seen.length > 0) return null;
    watch.arrival = event;
    const [first, second] = this.commits.list(watch.key);
    const gap = second && measureLateness(watch, second);
    const text = `${peer}’s second watch reached ${node}`;
    if (!first || !gap)
      return {
        kind: 'result',
        text: `${text}.`,
        reason: 'A watch starts from the version that its broker has.',
        mark: { event: index, label: 'watch arrives' },
      };
    return {
      kind: 'result',
      text: `${text} ${gap} too late.`,
      reason: prose`${node} already had the version in which ${quote(second.value)}
        replaced ${quote(first.value)}.`,
      mark: { event: index, label: `${gap} too late` },
    };
  }

  private tellResponse(event: TraceEvent, scene: Scene): Draft | null {
    const { future, errnum, payload = null } = getFields(event.data);
    const watch = this.watches.find((one) => one.client === event.node && one.future === future);
    if (!watch) return null;
    if (errnum !== 0) {
      const text = `${event.node}’s watch of ${quote(watch.key)} ended with an error.`;
      const meaning = findMeaning(errorName(Number(errnum)));
      return { kind: 'result', text, reason: `Its broker answered “${meaning}”.` };
    }
    const value = getText({ payload: getFields(payload) });
    const draft = this.tellValue(watch, value, event, scene);
    watch.seen.push(value);
    watch.isRenewed = false;
    watch.notified = event.index;
    return draft;
  }

  private tellValue(watch: Watch, value: string, event: TraceEvent, scene: Scene): Draft | null {
    const { client, role, seen } = watch;
    if (role === 'state') return this.tellState(watch, value, event);
    if (role === 'log') return tellLine(watch, value);
    if (role === 'key') return this.tellKey(watch, value, event, scene);
    if (seen.length > 0) return this.tellSkippedJobs(watch, value, event);
    const found = value === 'none' ? 'no job yet' : `job ${value}, which the chain skips`;
    return {
      kind: 'progress',
      text: `${client}’s first watch reported ${found}.`,
      reason: `When it reports a new job, ${client} will watch that job’s state.`,
    };
  }

  private tellSkippedJobs(
    { client, key, seen }: Watch,
    job: string,
    event: TraceEvent,
  ): Draft | null {
    const jobs = this.commits.list(key).map(({ value }) => value);
    const since = jobs.findLastIndex((one) => seen.includes(one));
    const skipped = jobs.slice(since + 1, Math.max(0, jobs.indexOf(job)));
    if (skipped.length === 0) return null;
    return {
      kind: 'finding',
      tone: 'observed',
      text: `${client}’s chain never heard of job ${formatAlternatives(skipped)}.`,
      reason: `Its first watch reports only the latest job, and by then that was ${job}.`,
      mark: { event: event.index, label: 'skips a job' },
    };
  }

  private tellKey(watch: Watch, value: string, { index }: TraceEvent, scene: Scene): Draft {
    const { client, key, seen, isRenewed } = watch;
    const text = `${client}’s watch of ${quote(key)} reported ${quote(value)}`;
    const commits = this.commits.list(key);
    const position = commits.findLastIndex((one) => one.value === value);
    const commit = commits[position];
    const latest = commits.at(-1);
    const mark = { event: index, label: 'notified' };
    if (isRenewed) {
      const since = commits.findLastIndex(
        (one) => one.value === seen.at(-1) && one.event.index < watch.notified,
      );
      const passed = commits.slice(since + 1, Math.max(0, position));
      const skipped = passed.findLast((one) => ![...seen, value].includes(one.value));
      const reason = prose`${client} had lost its connection, and a new watch starts from
        its broker’s current value.`;
      if (!skipped) return { kind: 'result', text: `${text}.`, reason, mark };
      const missed = `${text}, and skipped ${quote(skipped.value)}.`;
      return { kind: 'finding', tone: 'observed', text: missed, reason, mark };
    }
    const broker = this.commits.getBroker(client);
    const isOwn = commits.every((one) => one.value !== value || one.client === commit?.client);
    const origin =
      commit && isOwn
        ? `${commit.client} committed that value, and ${broker} passed it on`
        : `${broker} passed on a commit`;
    const start = `a watch starts with the value that ${broker} has, and then reports each commit`;
    const reason =
      latest && latest !== commit
        ? toSentences(
            `rank0 had already committed ${quote(latest.value)}`,
            this.commits.findObstacle(client, scene, 'was') ||
              (seen.length === 0 ? 'a watch starts from a cache, which can be behind' : ''),
          )
        : toSentences(seen.length === 0 ? start : origin);
    return { kind: 'result', text: `${text}.`, reason, mark };
  }

  private tellState(watch: Watch, state: string, { index }: TraceEvent): Draft {
    const { client, key, seen } = watch;
    const job = `job ${findJob(key) ?? key}`;
    const commits = this.commits.list(key);
    const next = Math.max(0, ...seen.map((one) => JOB_STATES.indexOf(one) + 1));
    const missed = JOB_STATES.slice(next, Math.max(0, JOB_STATES.indexOf(state)));
    const last = commits.findLast(({ value }) => missed.includes(value));
    if (!last) return tellSeenState(watch, state, job, index);
    const hasOtherSource = [key, EVENTLOG].some((one) => this.reads.has(`${client} ${one}`));
    const watcher = hasOtherSource ? `${client}’s chain` : client;
    const states = missed.filter((one) => commits.some(({ value }) => value === one));
    const replacement = commits[commits.indexOf(last) + 1];
    const old = states.length === 1 ? 'that value' : quote(last.value);
    return {
      kind: 'finding',
      tone: 'observed',
      claim: STATES_MISSED.name,
      text: `${watcher} never saw that ${job} was ${formatAlternatives(states.map(quote))}.`,
      reason: replacement ? explainMiss(watch, replacement, old) : '',
      mark: { event: index, label: 'missed' },
    };
  }
}

function readWatches(client: NodeId, scene: Scene): Watches['watches'] {
  const program = scene.listParts(client).find(({ name }) => name === 'program');
  // Only a client has this part, which is the console.
  return (program?.context as Partial<Watches> | undefined)?.watches ?? [];
}

/** Returns the time from the broker's adoption of a commit until the watch arrived, or null. */
function measureLateness({ arrival }: Watch, commit: Commit): string | null {
  const adoption = arrival && commit.adoptions.get(arrival.node);
  return adoption && adoption.at < arrival.at ? formatGap(arrival.at - adoption.at) : null;
}

function explainMiss(watch: Watch, replacement: Commit, old: string): string {
  const replaced = `${quote(replacement.value)} had replaced ${old}`;
  if (watch.isRenewed) return `Its connection broke. When the watch started again, ${replaced}.`;
  if (watch.seen.length > 0) return `Its broker skipped a version, and by then ${replaced}.`;
  const gap = measureLateness(watch, replacement);
  return `Its second watch ${gap ? `arrived ${gap}` : 'started only'} after ${replaced}.`;
}

function tellSeenState({ client, seen }: Watch, state: string, job: string, event: number): Draft {
  const isComplete = JOB_STATES.every((one) => one === state || seen.includes(one));
  const isInTime = (seen[0] ?? state) === JOB_STATES[0];
  return {
    kind: 'result',
    text: isComplete
      ? `${client} saw all three states of ${job}.`
      : `${client} saw that ${job} was ${quote(state)}.`,
    reason: isInTime
      ? 'Its second watch won the race: it started while its broker still had “reserved”.'
      : 'Its watch reports only the states since it started.',
    ...(isInTime && seen.length === 0 && { mark: { event, label: 'in time' } }),
  };
}

function tellLine({ client, seen }: Watch, line: string): Draft {
  const lines = [...seen, line].map((one) => one.split(' '));
  const [job] = line.split(' ');
  const states = lines.filter(([one]) => one === job).map(([, state]) => quote(state));
  const jobs = new Set(lines.map(([one]) => one)).size;
  const read =
    jobs === 1
      ? `that job ${job} was ${formatList(states)}`
      : `${count(lines.length, 'state')} of ${jobs} jobs in the log`;
  return {
    kind: 'result',
    topic: `log ${client}`,
    isTally: true,
    text: `${client} read ${read}.`,
    reason: 'Nothing overwrites the log, so even a late watch reads it from its first line.',
  };
}
