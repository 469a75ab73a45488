/** Captions of the live store. Each result is explained by the write that its call found. */
import { getFields, getOwn } from '../../../../sim-core/base/text/fields.ts';
import { count, formatTimes } from '../../../../sim-core/base/text/format.ts';
import type { Verdict } from '../../../../sim-core/checkers/claims/claim.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import * as words from '../../protocol/claims/words/claim-words.ts';
import type { CaptionText } from '../../../../sim-core/run/live/captions/caption.ts';
import type {
  Call,
  Draft,
  Narrator,
  Scene,
} from '../../../../sim-core/run/live/captions/narrator.ts';
import { isSeparated } from '../../../../sim-core/run/live/captions/node-words.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import type { Names } from '../../../../sim-core/trace/guide.ts';
import { prose } from '../../../shared/vocabulary.ts';
import {
  chooseRule,
  explainCommand,
  quote,
  toSentences,
} from '../../../shared/live/captions/phrases.ts';
import { MESSAGE_EVENTS, RequestLog } from '../../../shared/live/captions/request-log.ts';
import { explainEntry, formatLead, getVerb, isConcurrent, nameCall } from './results.ts';
import { findDecisiveWrite, tellFailure, tellSuccess } from './results.ts';
import type { Execution, Write } from './results.ts';

const SERVER = 'server';

/** By operation. */
const RULES: Names = {
  put: 'A put creates its key, and is rejected if the key exists.',
  update: 'An update creates its key or overwrites it.',
  get: 'A get returns the value that the server has when the request arrives.',
  compare_and_swap: 'A cas (compare-and-swap) writes only if the key has the expected value.',
  get_update: 'A get_update overwrites an existing key and returns its old value, in one step.',
  remove: 'A remove deletes its key, whatever the value is.',
};

export class StoreNarrator implements Narrator {
  readonly eventKinds = MESSAGE_EVENTS;
  readonly repeatedClaims = [words.STORE_IS_LINEARIZABLE.name, words.SILENT_CONFLICT.name];
  readonly nameCall = nameCall;
  private readonly log = new RequestLog();
  private readonly calls = new Map<string, Call>();
  private readonly executions = new Map<Call, number>();
  /** By key: the writes that the server has, oldest first. */
  private readonly writes = new Map<string, Write[]>();
  private readonly lostWrites: Write[] = [];
  /** By the index of the reply's send. */
  private readonly replies = new Map<number, Execution>();
  /** By client and key: the write that the client last read. */
  private readonly reads = new Map<string, Write | undefined>();
  private executing: Execution | undefined;
  private answered: Execution | undefined;

  constructor(
    private readonly bugs: readonly string[],
    private readonly size: number,
  ) {}

  introduce(): CaptionText {
    return {
      text: `One server stores keys for ${this.size} clients. Their calls can race.`,
      reason:
        'Click a client’s command to send it, the server to crash it, or a message to drop it.',
    };
  }

  tell(event: TraceEvent, scene: Scene, generic: Draft | null): Draft | null {
    const draft = this.tellEvent(event, scene, generic);
    this.log.see(event, scene);
    return draft;
  }

  tellFinding({ claim }: Verdict, scene: Scene, generic: Draft): Draft | null {
    if (claim === 'acknowledged-write-lost') return { ...generic, ...this.describeLostWrite() };
    const { answered } = this;
    if (answered?.call.end?.at !== scene.now) return generic;
    const { call, found, lost } = answered;
    if (claim === words.SILENT_CONFLICT.name) {
      const text = `${call.node} read ${quote(found?.value)}, not the value that it had written.`;
      return { ...generic, text, reason: explainEntry(answered) };
    }
    if (claim !== words.STORE_IS_LINEARIZABLE.name) return generic;
    const { text } = this.tellReply(answered);
    if (lost)
      return { ...generic, text, reason: `${explainEntry(answered)} ${this.explainDisk()}` };
    const repeated = [call, found?.call].find((one) => one && this.countExecutions(one) > 1);
    if (!repeated) return generic;
    const reason = `That is not linearizable: a blind retry repeated ${nameCall(repeated)}.`;
    return { ...generic, text, reason };
  }

  explainWait({ node, sent }: Call, scene: Scene, generic: string | null): string | null {
    const isBehind =
      sent &&
      scene.held.some((one) => one.index < sent.index && [one.node, one.peer].includes(node));
    return isBehind
      ? `Its connection is stuck behind a message that you hold. ${generic ?? ''}`.trim()
      : generic;
  }

  private tellEvent(event: TraceEvent, scene: Scene, generic: Draft | null): Draft | null {
    const { kind, node, request } = event;
    if (node === SERVER && kind === 'restart') return this.tellRestart(scene, generic);
    if (node === SERVER && kind === 'crash' && generic)
      return {
        ...generic,
        reason: 'It has no replica, so no new call succeeds until it restarts.',
      };
    const call = this.calls.get(request) ?? scene.findCall(event);
    if (!call) return kind === 'fact' ? null : generic;
    if (kind === 'command') {
      const isRace = canArrive(call, scene) && listRivals(call, scene).some((one) => !one.executed);
      const race = prose`The calls race for ${quote(call.key)}: the server executes them in
        the order of their arrival.`;
      return explainCommand(generic, isRace ? race : chooseRule(generic, RULES[call.name]));
    }
    if (kind === 'begin') this.calls.set(request, call);
    if (kind === 'fact') return this.tellFact(event, call, scene);
    if (kind === 'end') {
      const draft = this.tellEnd(event, call, scene);
      const race = call.rival && !canConflict(call, call.rival) ? undefined : generic?.race;
      if (draft) return { ...(race && { race }), ...draft };
    }
    if (kind !== 'send') return generic;
    if (node === SERVER && this.executing) {
      this.replies.set(event.index, this.executing);
      return this.tellLateFailure(this.executing) ?? generic;
    }
    if (node === SERVER || !this.log.findLatest(request)) return generic;
    return {
      kind: 'result',
      call,
      keepsReason: true,
      topic: `retry ${request}`,
      text: `${node} timed out, and sent its ${getVerb(call)} again.`,
      reason: toSentences(
        this.log.explainSilence(request, scene),
        'every copy that arrives is executed',
      ),
      mark: { event: event.index, label: 'retries' },
    };
  }

  private tellFact(event: TraceEvent, call: Call, scene: Scene): Draft | null {
    if (readFact(event, 'executed')) return this.tellExecution(event, call, scene);
    const committed = readFact(event, 'committed');
    if (!committed || !this.executing) return null;
    const value = committed.value === null ? null : String(committed.value);
    const writes = this.writes.get(call.key) ?? [];
    const { arrival, found } = this.executing;
    const creator = found?.value === null ? undefined : (found?.creator ?? found);
    writes.push({ call, arrival, value, creator });
    this.writes.set(call.key, writes);
    if (this.countExecutions(call) > 1) return null;
    return this.tellOverwrite(this.executing) ?? this.tellWrite(this.executing, scene);
  }

  private tellExecution(event: TraceEvent, call: Call, scene: Scene): Draft | null {
    const found = this.findWrite(call.key);
    const lost = this.lostWrites.findLast((one) => {
      return one.call.key === call.key && one.arrival.index > (found?.arrival.index ?? -1);
    });
    this.executing = { call, found, lost, arrival: scene.findCause(event, 'deliver') ?? event };
    const times = this.countExecutions(call) + 1;
    this.executions.set(call, times);
    if (times === 1) return null;
    return {
      kind: 'finding',
      tone: 'violated',
      claim: 'at-most-once',
      call,
      topic: `repeat ${event.request}`,
      text: `The server executed ${nameCall(call)} ${formatTimes(times)}.`,
      reason: this.bugs.includes('blind-retry')
        ? `${call.node} timed out and sent it again, and the server does not detect duplicates.`
        : 'The server does not detect duplicates.',
      mark: { event: event.index, label: 'executed again' },
    };
  }

  /** An overwrite is silent if its client had not read the value that it replaces. */
  private tellOverwrite(execution: Execution): Draft | null {
    const { call, found, arrival } = execution;
    if (call.name !== 'update' || !found || found.value === null) return null;
    const victim = found.call.node;
    const isKnown = victim === call.node || this.reads.get(`${call.node} ${call.key}`) === found;
    if (isKnown || found.value === call.args['content']) return null;
    const lead = formatLead(found, execution);
    return {
      kind: 'finding',
      tone: 'observed',
      call,
      text: `${nameCall(call)} overwrote ${victim}’s value, and ${victim} was not told.`,
      reason: toSentences(
        `${nameCall(found.call)} of ${quote(found.value)} arrived ${lead} earlier and succeeded`,
        'an update overwrites whatever it finds',
      ),
      mark: { event: arrival.index, label: 'overwrites' },
      ...findRace(execution),
    };
  }

  private tellWrite({ call, arrival }: Execution, scene: Scene): Draft {
    const key = quote(call.key);
    const { content } = call.args;
    const reason =
      content === undefined ? `It removed ${key}.` : `It set ${key} to ${quote(content)}.`;
    const text = `The server executed ${nameCall(call)}`;
    if (call.end) {
      const ending = isTimeout(call.end) ? 'timed out' : 'crashed';
      return {
        kind: 'finding',
        tone: 'observed',
        text: `${text} after ${call.node} had ${ending}.`,
        reason: `${reason} Nothing cancels a request that has been sent.`,
        mark: { event: arrival.index, label: 'executed late' },
      };
    }
    const rivals = listRivals(call, scene);
    if (rivals.length === 0 || rivals.some((one) => this.executions.has(one)))
      return { kind: 'progress', call, text: `${text}.`, reason };
    const mark = { event: arrival.index, label: 'first' };
    return { kind: 'progress', call, text: `${text} first.`, reason, mark };
  }

  /** No client waits for this reply, so no result will tell what became of the write. */
  private tellLateFailure(execution: Execution): Draft | null {
    const { call, found, arrival } = execution;
    if (!call.end || call.name === 'get' || this.findWrite(call.key) !== found) return null;
    return {
      kind: 'result',
      text: `The server executed ${nameCall(call)} late, and it changed nothing.`,
      reason: `${call.node} had stopped waiting. ${tellFailure(execution, () => false).text}`,
      mark: { event: arrival.index, label: 'executed late' },
    };
  }

  private tellEnd(event: TraceEvent, call: Call, scene: Scene): Draft | null {
    if (isTimeout(event)) return this.tellTimeout(event, call, scene);
    const execution = this.replies.get(scene.findCause(event, 'deliver')?.cause ?? -1);
    if (event.why === 'info' || !execution) return null;
    this.answered = execution;
    if (call.name === 'get') this.reads.set(`${call.node} ${call.key}`, execution.found);
    return { ...this.tellReply(execution), ...findRace(execution) };
  }

  private tellReply(execution: Execution): Draft {
    const { call, found } = execution;
    if (call.end?.why === 'ok') return tellSuccess(execution);
    return tellFailure(execution, () => this.findWrite(call.key) === found);
  }

  private tellTimeout({ index }: TraceEvent, call: Call, scene: Scene): Draft {
    const isRead = call.name === 'get';
    const had = this.executions.has(call) ? 'had already' : 'had not';
    const truth = `the server ${had} executed the call`;
    const doubt = isRead ? '' : `, so ${call.node} does not know whether it happened`;
    return {
      kind: 'result',
      keepsReason: true,
      text: `${nameCall(call)} timed out${doubt}.`,
      reason: toSentences(this.log.explainSilence(call.begin.request, scene), isRead ? '' : truth),
      mark: { event: index, label: 'times out' },
    };
  }

  private tellRestart(scene: Scene, generic: Draft | null): Draft | null {
    const versions = getFields(scene.listParts(SERVER)[0]?.context['versions'] ?? null);
    // The nth write that the server has of a key is its version n.
    const lost = [...this.writes].flatMap(([key, writes]) => {
      return writes.splice(Number(getOwn(versions, key) ?? 0));
    });
    this.lostWrites.push(...lost);
    const [first] = lost;
    if (!first) {
      const hasWrites = Object.keys(versions).length > 0;
      const reason = hasWrites ? 'It read its keys from its disk.' : 'It has no keys.';
      return generic && { ...generic, reason };
    }
    const one = `${nameCall(first.call)} of ${quote(first.call.key)}`;
    const writes = lost.length > 1 ? count(lost.length, 'write') : one;
    const text = `The server restarted without ${writes}.`;
    return { kind: 'action', ...generic, text, reason: this.explainDisk() };
  }

  private describeLostWrite(): Partial<CaptionText> {
    const key = this.executing?.call.key;
    const lost = this.lostWrites.findLast(({ call }) => call.key === key && call.end?.why === 'ok');
    if (!lost) return {};
    const write = `${nameCall(lost.call)} of ${quote(lost.call.key)}`;
    const text = `The server acknowledged ${write}, but lost it in a crash.`;
    return { text, reason: this.explainDisk() };
  }

  private explainDisk(): string {
    if (this.bugs.includes('no-disk')) return 'With this bug, it keeps its keys only in memory.';
    const isCached = this.bugs.includes('write-cache');
    return isCached ? 'With this bug, it replies before a write is on disk.' : 'It lost its disk.';
  }

  private findWrite(key: string): Write | undefined {
    return this.writes.get(key)?.at(-1);
  }

  private countExecutions(call: Call): number {
    return this.executions.get(call) ?? 0;
  }
}

function isTimeout({ data }: TraceEvent): boolean {
  return getFields(data)['error'] === 'timeout';
}

function findRace({ call, found }: Execution): Pick<Draft, 'race'> {
  const cause = found && findDecisiveWrite(call, found);
  const first = cause && isConcurrent(cause, call) ? cause.call : call.rival;
  return first && canConflict(call, first)
    ? { race: { first: first.begin.request, second: call.begin.request } }
    : {};
}

/** The order of two reads makes no difference. */
function canConflict(call: Call, other: Call): boolean {
  return call.key === other.key && (call.name !== 'get' || other.name !== 'get');
}

function listRivals(call: Call, scene: Scene): Call[] {
  return scene.calls.filter(
    (one) => one !== call && canConflict(call, one) && (one.executed || canArrive(one, scene)),
  );
}

/** A request that is lost or blocked takes no part in a race. */
function canArrive({ node, lost }: Call, scene: Scene): boolean {
  const isBlocked = isSeparated(scene, node, SERVER) || scene.held.some((one) => one.node === node);
  return !lost && !isBlocked && scene.getStatus(SERVER) !== 'down';
}
