/** Captions of the live KVS: commits, lookups and faults. Watches are in `watches.ts`. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import { count } from '../../../../sim-core/base/text/format.ts';
import type { NodeId } from '../../../../sim-core/base/names.ts';
import type { Verdict } from '../../../../sim-core/checkers/claims/claim.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import { COMMS_ERROR } from '../../protocol/flux/index.ts';
import type { CaptionText } from '../../../../sim-core/run/live/captions/caption.ts';
import type {
  Call,
  Draft,
  Narrator,
  Scene,
} from '../../../../sim-core/run/live/captions/narrator.ts';
import { readCrash, type TraceEvent } from '../../../../sim-core/trace/event.ts';
import { findMeaning } from '../../../../sim-core/trace/words/errors.ts';
import { prose } from '../../../shared/vocabulary.ts';
import { explainFault, tellCommand } from './actions.ts';
import { CLIENTS, CommitLog, findJob, LEADER, type Commit } from './commits.ts';
import { WatchNarrator } from './watches.ts';
import { keepAction, quote, toSentences } from '../../../shared/live/captions/phrases.ts';
import { MESSAGE_EVENTS, RequestLog } from '../../../shared/live/captions/request-log.ts';

const EXIT_CAUSE = 'It had lost its parent broker, so it may have missed an announcement.';
const READ_CLAIMS = ['read-your-writes', 'monotonic-reads'];

export class KvsNarrator implements Narrator {
  readonly eventKinds = [...MESSAGE_EVENTS, 'call', 'linkUp'] as const;
  readonly repeatedClaims = [...READ_CLAIMS, 'append-stream-is-a-prefix'];
  readonly nameCall = nameCall;
  private readonly log = new RequestLog();
  private readonly commits: CommitLog;
  private readonly watches: WatchNarrator;
  /** By request id. A restarted client uses its ids again. */
  private readonly calls = new Map<string, Call>();
  private readonly committed = new Map<Call, Commit>();
  /** The version that served each lookup. */
  private readonly served = new Map<Call, number>();
  /** The latest message that was lost between two brokers. */
  private lost: TraceEvent | undefined;
  /** The latest message that the user dropped. */
  private dropped: TraceEvent | undefined;
  /** The index of each node's latest reconnection. */
  private readonly reconnections = new Map<NodeId, number>();

  constructor(
    private readonly bugs: readonly string[],
    private readonly size: number,
  ) {
    this.commits = new CommitLog(size);
    this.watches = new WatchNarrator(this.commits);
  }

  introduce(): CaptionText {
    const caches = this.size === 2 ? 'rank1 caches' : `${this.size - 1} other brokers cache`;
    return {
      text: `rank0 stores keys, and ${caches} them for A and B.`,
      reason:
        'A watch reports a key’s new values. Click a client’s command, or a broker to crash it.',
    };
  }

  tell(event: TraceEvent, scene: Scene, generic: Draft | null): Draft[] {
    this.log.see(event, scene);
    if (event.kind === 'linkUp') this.reconnections.set(event.node, event.index);
    return keepAction(
      generic,
      this.watches.tell(event, scene) ?? this.tellEvent(event, scene, generic),
    );
  }

  tellFinding({ claim, kind, witness }: Verdict, scene: Scene, generic: Draft): Draft | null {
    const { bugs, lost, commits } = this;
    const noCheckpoint =
      'rank0 lost its commits in a crash, because with this bug it writes no checkpoint.';
    if (READ_CLAIMS.includes(claim)) {
      const served = scene.findEvent(witness.at(-1) ?? -1);
      const read = served && readFact(served, 'read');
      if (!read) return generic;
      const [client] = served.request.split('#');
      const earlier = claim === 'read-your-writes' ? 'its own write' : 'it had read before';
      const value = `${quote(read.key)} from version ${read.version}`;
      const text = `${client} was served ${value}, older than ${earlier}.`;
      // With two possible causes, the caption names neither.
      if (commits.lost.length > 0)
        return { ...generic, text, ...(!bugs.includes('two-caches') && { reason: noCheckpoint }) };
      const reason =
        'With this bug, a new watch starts from a second cache, which is 100 ms behind.';
      return bugs.includes('two-caches') ? { ...generic, text, reason } : generic;
    }
    const isHealthy = CLIENTS.every((client) => {
      return scene.getStatus(client) === 'up' && commits.findObstacle(client, scene, 'is') === '';
    });
    if (!isHealthy && kind === 'eventually') return generic;
    // This verdict's sentence names the watcher and the value.
    const headline = claim === 'latest-known' ? { text: generic.reason } : {};
    const isAboutValues = ['latest-known', 'append-stream-is-a-prefix'].includes(claim);
    const isUnnoticed = lost !== undefined && bugs.includes('lost-setroot');
    if (isAboutValues && commits.lost.length > 0)
      return isUnnoticed ? generic : { ...generic, ...headline, reason: noCheckpoint };
    if (!isHealthy || !isUnnoticed) return generic;
    const reason = prose`A message from ${lost.peer} to ${lost.node} was lost, and with
      this bug no broker notices.`;
    return { ...generic, ...headline, reason };
  }

  /** Until rank0 has a commit, any fault on the path stops either it or its acknowledgement. */
  explainWait(call: Call, scene: Scene, generic: string | null): string | null {
    const { node, name, isAnswered, lost } = call;
    const obstacle = !isAnswered && this.commits.findObstacle(node, scene, 'is');
    if (!obstacle) return generic;
    const pause = scene.getStatus(node) === 'paused' ? `${node} is paused` : '';
    if (name === 'get') {
      // A broker answers a lookup at once, unless it has to load something from its parent.
      const latest = this.log.findLatest(call.begin.request);
      const isLoading = latest?.kind === 'deliver' && scene.getStatus(latest.node) === 'up';
      if (!isLoading) return generic;
      return toSentences(pause, `${latest.node} does not have the answer in its cache`, obstacle);
    }
    if (this.committed.has(call) || lost?.why === 'you') return generic;
    return toSentences(pause, `a commit needs a path to rank0 and back, but ${obstacle}`);
  }

  private explainAction(event: TraceEvent, scene: Scene, generic: Draft): Draft {
    if (event !== this.lost || !this.bugs.includes('lost-setroot'))
      return explainFault(event, scene, generic, this.commits);
    const reason = 'With this bug, neither broker notices, and nothing sends the message again.';
    return { ...generic, reason };
  }

  private tellEvent(event: TraceEvent, scene: Scene, generic: Draft | null): Draft | null {
    const { kind, node, peer, type } = event;
    if (kind === 'fact') return this.tellFact(event, scene);
    if (kind === 'note') return null;
    if (kind === 'command') return tellCommand(event, scene, generic, this.commits);
    if (kind === 'lose') this.commits.seeLoss(event);
    if (kind === 'lose' && event.why === 'you') this.dropped = event;
    if (kind === 'lose' && isBroker(node) && isBroker(peer)) this.lost = event;
    if (kind === 'call' && type === COMMS_ERROR) return this.tellDisconnection(event, scene);
    if (kind === 'crash' && readCrash(event.data).exit !== undefined) return tellExit(event);
    if (kind === 'restart' && node === LEADER) return this.tellRestart(generic);
    if (kind === 'restart' && generic?.kind === 'progress')
      return {
        kind: 'progress',
        text: `${node} restarted itself with an empty cache.`,
        reason: EXIT_CAUSE,
      };
    if (generic?.kind === 'action') return this.explainAction(event, scene, generic);
    const call = scene.findCall(event);
    if (call && kind === 'begin') this.calls.set(event.request, call);
    if (kind === 'begin' && type === 'commit') return null;
    if (!call || kind !== 'end') return generic;
    const { error } = getFields(event.data);
    if (call.name === 'get' && (event.why === 'ok' || error === 'ENOENT'))
      return this.tellRead(event, call, scene);
    if (event.why === 'ok') return this.tellAcknowledgement(call, scene);
    return findMeaning(String(error)) ? this.tellError(event, call, scene) : generic;
  }

  private tellFact(event: TraceEvent, scene: Scene): Draft | null {
    const commit = this.commits.see(event);
    const read = readFact(event, 'read');
    const call = this.calls.get(event.request);
    if (call && read) this.served.set(call, read.version);
    if (!call || commit?.key !== call.key || commit.value !== call.args['value']) return null;
    this.committed.set(call, commit);
    const { key, value, version, client } = commit;
    const old = this.commits.list(key).at(-2);
    const mark = (label: string) => ({ mark: { event: event.index, label } });
    const text = `rank0 committed ${nameCall(call)}`;
    if (call.end?.why === 'info') {
      return {
        kind: 'finding',
        tone: 'observed',
        text: `rank0 applied ${nameCall(call)} after all.`,
        reason: `${client} had stopped waiting, but nothing cancels a request that has been sent.`,
        ...mark('committed late'),
      };
    }
    const draft = { kind: 'result', call, ...this.explainCommit(commit, scene) } as const;
    if (call.name === 'put')
      return { ...draft, text: `${text} as version ${version}.`, ...mark('committed') };
    const job = `job ${findJob(key)}`;
    if (call.name === 'launch')
      return {
        ...draft,
        text: `${client} created ${job} in the state ${quote(value)}.`,
        ...mark('job created'),
      };
    return {
      ...draft,
      text: `${client} moved ${job} ${old ? `from ${quote(old.value)} ` : ''}to ${quote(value)}.`,
      ...(old && value === 'running' && mark('overwritten')),
    };
  }

  /** Names a watcher from which a fault keeps the commit, for as long as it does. */
  private explainCommit(commit: Commit, scene: Scene): Pick<Draft, 'reason' | 'update'> {
    const update = (later: Scene): Pick<Draft, 'reason'> => {
      const isLatest = this.commits.list(commit.key).at(-1) === commit;
      const reasons = this.watches.listUnaware(commit, later).flatMap((client) => {
        const obstacle = isLatest && this.explainUnaware(client, commit, later);
        return obstacle ? toSentences(`${client}’s watch has not reported it`, obstacle) : [];
      });
      return { reason: reasons[0] ?? this.describeOrder(commit) };
    };
    return { ...update(scene), update };
  }

  private describeOrder(commit: Commit): string {
    if (findJob(commit.key))
      return 'The job’s key holds only its latest state: each commit overwrites the last.';
    const commits = this.commits.list(commit.key);
    const old = commits.at(-2);
    const latest = commits.at(-1);
    const name = ({ client, value }: Commit): string => `${client}’s ${quote(value)}`;
    const rule = 'The last commit to reach rank0 wins.';
    if (latest && latest.event.index > commit.event.index)
      return `${name(latest)} has overwritten it since. ${rule}`;
    if (old && CLIENTS.includes(old.client) && old.value !== commit.value)
      return `It overwrote ${name(old)}. ${rule}`;
    return 'rank0 orders all commits, and announces each new version to the caches.';
  }

  private explainUnaware(client: NodeId, commit: Commit, scene: Scene): string {
    const { commits } = this;
    const obstacle =
      commits.findObstacle(client, scene, 'is') || commits.explainUnannounced(client, commit);
    if (scene.getStatus(client) !== 'paused') return obstacle;
    return `${client} is paused${obstacle && `, and ${obstacle}`}`;
  }

  /** The acknowledgements of a job's commits would only interrupt its watcher's story. */
  private tellAcknowledgement(call: Call, scene: Scene): Draft | null {
    const commit = this.committed.get(call);
    if (call.name !== 'put') return null;
    const text = `${nameCall(call)} succeeded.`;
    return { kind: 'result', text, reason: '', ...(commit && this.explainCommit(commit, scene)) };
  }

  private tellRead({ why, data, index }: TraceEvent, call: Call, scene: Scene): Draft {
    const { node, key, begin } = call;
    const { value } = getFields(data);
    const shown = quote(String(value).trim().replaceAll('\n', ', '));
    const text = `${node} ${why === 'ok' ? `read ${shown} from` : 'did not find'} ${quote(key)}`;
    const broker = this.commits.getBroker(node);
    const version = this.served.get(call);
    if (version === undefined) return { kind: 'result', text: `${text}.`, reason: '' };
    const source = `${broker} answered from its copy of version ${version}`;
    const newest = this.commits.list(key).findLast(({ event }) => event.index < begin.index);
    if (!newest || newest.version <= version || newest.value === value)
      return { kind: 'result', text: `${text}.`, reason: toSentences(source) };
    const obstacle =
      this.commits.explainUnannounced(node, newest) ||
      this.commits.findObstacle(node, scene, 'was');
    return {
      kind: 'finding',
      tone: 'observed',
      text: `${text}, although ${newest.client} had committed ${quote(newest.value)}.`,
      reason: toSentences(`${source}, not ${newest.version}`, obstacle),
      mark: { event: index, label: 'stale' },
    };
  }

  private tellError({ why, data, index }: TraceEvent, call: Call, scene: Scene): Draft {
    const error = String(getFields(data)['error']);
    const name = nameCall(call);
    if (why === 'fail')
      return {
        kind: 'result',
        text: `${name} failed.`,
        reason: `The error was “${findMeaning(error)}”.`,
      };
    const { node, begin } = call;
    const isTimeout = error === 'ETIMEDOUT';
    const commit = this.committed.get(call);
    const broker = this.commits.getBroker(node);
    const cause =
      (!isTimeout && scene.getStatus(broker) === 'down' && `its broker, ${broker}, went down`) ||
      this.log.explainSilence(begin.request, scene) ||
      (commit && this.commits.explainUnannounced(node, commit));
    const had = commit ? 'had' : 'had not';
    const truth = `${node} could not know that rank0 ${had} committed it`;
    return {
      kind: 'result',
      keepsReason: true,
      text: `${name} ${isTimeout ? 'timed out' : 'was cut off by a broken connection'}.`,
      reason: toSentences(
        cause ||
          this.commits.findObstacle(node, scene, 'was') ||
          (isTimeout ? `no reply had come from ${broker}` : ''),
        call.name === 'get' ? '' : truth,
      ),
      mark: { event: index, label: isTimeout ? 'times out' : 'cut off' },
    };
  }

  private tellDisconnection({ node, index }: TraceEvent, scene: Scene): Draft {
    const broker = this.commits.getBroker(node);
    const drop = this.dropped?.at === scene.now ? 'you dropped a TCP message' : '';
    const cause = scene.getStatus(broker) === 'down' ? `${broker} went down` : drop;
    const reconnected = {
      text: `${node} lost its connection to ${broker}, and then reconnected.`,
      reason: toSentences(cause, 'a client starts its watches again on a new connection'),
    };
    return {
      kind: 'progress',
      text: `${node} lost its connection to ${broker}.`,
      reason: toSentences(
        cause,
        'a client reconnects when it can, and starts any open watch again',
      ),
      update: () => ((this.reconnections.get(node) ?? -1) > index ? reconnected : {}),
    };
  }

  private tellRestart(generic: Draft | null): Draft | null {
    const lost = this.bugs.includes('no-sync') ? this.commits.loseAll() : 0;
    if (lost === 0) return generic;
    const text = `rank0 restarted, and has lost ${count(lost, 'commit')}.`;
    return {
      kind: 'finding',
      tone: 'observed',
      text,
      reason: 'With this bug, it writes no checkpoint.',
    };
  }
}

function nameCall({ node, name, key, args: { value } }: Call): string {
  if (name === 'get') return `${node}’s get of ${quote(key)}`;
  if (name === 'put') return `${node}’s put of ${quote(`${key} = ${String(value)}`)}`;
  if (name === 'launch') return `${node}’s launch of job ${findJob(key)}`;
  return `${node}’s commit of ${quote(value)}`;
}

function isBroker(node: string): boolean {
  return node.startsWith('rank');
}

function tellExit({ node, index }: TraceEvent): Draft {
  return {
    kind: 'progress',
    text: `${node} shut itself down, to rejoin with an empty cache.`,
    reason: EXIT_CAUSE,
    mark: { event: index, label: 'exits' },
  };
}
