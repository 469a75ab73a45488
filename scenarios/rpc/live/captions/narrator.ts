/** Captions of the live RPC server. They set what a client knows against what S has executed. */
import { getFields } from '../../../../sim-core/base/text/fields.ts';
import { formatTimes } from '../../../../sim-core/base/text/format.ts';
import type { Verdict } from '../../../../sim-core/checkers/claims/claim.ts';
import { readFact } from '../../../../sim-core/checkers/claims/stated.ts';
import type { CaptionText } from '../../../../sim-core/run/live/captions/caption.ts';
import type {
  Call,
  Draft,
  Narrator,
  Scene,
} from '../../../../sim-core/run/live/captions/narrator.ts';
import { describeAbsence } from '../../../../sim-core/run/live/captions/node-words.ts';
import { isLeftOpen, type TraceEvent } from '../../../../sim-core/trace/event.ts';
import type { Names } from '../../../../sim-core/trace/guide.ts';
import { prose } from '../../../shared/vocabulary.ts';
import {
  chooseRule,
  explainCommand,
  formatGap,
  keepAction,
  toSentences,
} from '../../../shared/live/captions/phrases.ts';
import { MESSAGE_EVENTS, RequestLog } from '../../../shared/live/captions/request-log.ts';

const SERVER = 'S';

/** By command. */
const RULES: Names = {
  deposit: 'A deposit adds to the balance, so S must not execute it twice.',
  balance: 'A balance call only reads the account.',
  audit: 'An audit keeps S busy for 3 s.',
};

/** What has become of a call so far. */
interface CallHistory {
  readonly call: Call;
  attempts: number;
  /** True once the latest attempt's request has left its socket. */
  isSent: boolean;
  /** What has held up that request, as a clause, or ''. */
  delay: string;
  executions: number;
  /** The cause of the first timeout, as a clause. */
  silence: string;
  /** The call that S was working on when the request arrived. */
  behind: Call | null;
}

export class RpcNarrator implements Narrator {
  readonly eventKinds = [...MESSAGE_EVENTS, 'call', 'timerSet'] as const;
  readonly nameCall = nameCall;
  private readonly log = new RequestLog();
  private readonly histories = new Map<string, CallHistory>();
  /** By client. */
  private readonly latest = new Map<string, CallHistory>();
  /** The request that S last took from its socket. */
  private taken: CallHistory | undefined;
  private isWorking = false;
  /** The index of S's latest restart. */
  private restarted = -1;
  private hasToldWrongReply = false;

  constructor(
    private readonly bugs: readonly string[],
    private readonly size: number,
  ) {}

  introduce(): CaptionText {
    const rule = this.bugs.includes('no-timeout') ? 'never retries' : 'retries after 2.5 s';
    return {
      text: `S keeps one account for ${this.size} clients, and executes one call at a time.`,
      reason: `A client ${rule}. Click a command to call S, and then a message to drop it.`,
    };
  }

  tell(event: TraceEvent, scene: Scene, generic: Draft | null): Draft | Draft[] | null {
    const { kind, node, request } = event;
    this.log.see(event, scene);
    this.followRequest(event, scene);
    // The call's wait then gets its own caption, which names the drop once.
    const stopped = kind === 'lose' && scene.calls.find(({ lost }) => lost?.index === event.index);
    if (stopped && generic) return { ...generic, call: stopped };
    if (node === SERVER) return keepAction(generic, this.tellServer(event, scene, generic));
    if (kind === 'command')
      return explainCommand(generic, chooseRule(generic, RULES[scene.findCall(event)?.name ?? '']));
    // The timeout has already told this retry.
    if (kind === 'send') return null;
    const call = kind === 'begin' && scene.findCall(event);
    if (call) {
      const begun = {
        call,
        attempts: 1,
        isSent: false,
        delay: '',
        executions: 0,
        silence: '',
        behind: null,
      };
      this.histories.set(request, begun);
      this.latest.set(node, begun);
    }
    const history = this.latest.get(node);
    // A client writes a note only when it retries.
    if (history && kind === 'note') return this.tellRetry(event, history, scene);
    if (history && kind === 'end') {
      const draft = this.tellEnd(event, history, scene);
      if (draft) return { ...draft, ...(generic?.race && { race: generic.race }) };
    }
    return generic;
  }

  tellFinding({ claim }: Verdict, scene: Scene, generic: Draft): Draft | null {
    if (claim === 'executed-if-acknowledged' && this.hasToldWrongReply) return null;
    if (claim !== 'answered-or-given-up' || !this.bugs.includes('no-timeout')) return generic;
    const stuck = [...this.latest.values()].find(({ call: { node, end } }) => {
      return (!end || isLeftOpen(end)) && scene.getStatus(node) === 'up';
    });
    if (!stuck) return generic;
    const { call } = stuck;
    const bug = `with this bug, ${call.node} never retries or gives up`;
    const reason = toSentences(this.explainSilence(stuck, scene), bug);
    return { ...generic, call, text: `${nameCall(call)} got no reply.`, reason };
  }

  explainWait({ node, begin, lost }: Call, scene: Scene, generic: string | null): string | null {
    // A socket sends nothing until it has connected, and an earlier attempt no longer matters.
    const isSent = this.histories.get(begin.request)?.isSent;
    const isLost = isSent && (lost !== null || this.log.isForgotten(begin.request));
    if (isSent && !isLost) return generic;
    const loss = isLost ? this.log.explainSilence(begin.request, scene) : '';
    if (isLost && this.bugs.includes('no-timeout'))
      return toSentences(loss, `with this bug, ${node} never retries`);
    const absence = describeAbsence(scene, SERVER, node);
    const obstacles = toSentences(
      loss,
      scene.getStatus(node) === 'paused' ? `${node} is paused` : '',
      absence && `S is ${absence}`,
      !isSent && isHeld(node, scene) ? 'a message that you hold blocks its link to S' : '',
    );
    return obstacles || null;
  }

  private followRequest({ kind, type, request }: TraceEvent, scene: Scene): void {
    const history = this.histories.get(request);
    if (!history) return;
    if (kind === 'send' && type === 'request') history.isSent = true;
    if (history.isSent && (kind === 'delay' || kind === 'deliver'))
      history.delay ||= this.log.explainSilence(request, scene);
  }

  private tellServer(event: TraceEvent, scene: Scene, generic: Draft | null): Draft | null {
    const { kind, type, data } = event;
    if (kind === 'call' && type === 'received')
      this.taken = this.histories.get(String(getFields(data)['about']));
    if (kind === 'crash') this.isWorking = false;
    if (kind === 'restart') this.restarted = event.index;
    if (kind === 'restart' && generic) return { ...generic, reason: this.describeDisk(scene) };
    const { taken } = this;
    if (!taken) return generic;
    if (kind === 'deliver' && this.isWorking) return this.tellQueued(event, taken.call);
    if (kind === 'timerSet' && type === 'work') return this.tellWork(event, taken);
    if (readFact(event, 'executed')) return this.tellExecution(event, taken, scene);
    if (!readFact(event, 'recalled')) return generic;
    return {
      kind: 'result',
      call: taken.call,
      topic: `duplicate ${taken.call.begin.request}`,
      text: `S recognised ${nameCall(taken.call)} as a duplicate.`,
      reason:
        'S had saved the result under the request’s id, so it did not execute the call again.',
      mark: { event: event.index, label: 'duplicate' },
    };
  }

  private tellQueued({ request, index }: TraceEvent, running: Call): Draft | null {
    const history = this.histories.get(request);
    if (!history || history.call === running || history.attempts > 1) return null;
    history.behind = running;
    return {
      kind: 'result',
      call: history.call,
      text: `${nameCall(history.call)} had to queue at S.`,
      reason: prose`S executes one call at a time, and was busy with
        ${nameOther(running, history.call)}.`,
      mark: { event: index, label: 'queued' },
    };
  }

  private tellWork({ data }: TraceEvent, { call, executions }: CallHistory): Draft {
    this.isWorking = true;
    const isTooSlow = call.name === 'audit' && !this.bugs.includes('no-timeout');
    const length = formatGap(Number(getFields(data)['length']));
    return {
      kind: 'progress',
      call,
      text: `S started work on ${nameCall(call)}${executions > 0 ? ' again' : ''}.`,
      reason: `The work takes ${length}${isTooSlow ? ', but a client waits only 2.5 s' : ''}.`,
    };
  }

  private tellExecution({ index }: TraceEvent, history: CallHistory, scene: Scene): Draft {
    this.isWorking = false;
    const { call } = history;

    history.executions++;
    const text = `S executed ${nameCall(call)}`;
    const verb = call.name === 'deposit' ? 'became' : 'was';
    const balance = `the balance ${verb} ${readBalance(scene)}`;
    const mark = { event: index, label: history.executions > 1 ? 'executed again' : 'executed' };
    if (history.executions > 1) {
      const flaw = this.bugs.includes('no-keys')
        ? 'S does not detect duplicates'
        : 'S had forgotten the call in a crash';
      return {
        kind: 'finding',
        tone: 'violated',
        claim: 'executed-twice',
        call,
        text: toSentences(
          `${text} ${history.executions === 3 ? 'three times' : formatTimes(history.executions)}`,
          balance,
        ),
        reason: toSentences(
          history.attempts === 2 ? history.silence : '',
          `${call.node} timed out and retried, and ${flaw}`,
        ),
        mark,
      };
    }
    if (call.end?.why !== 'info')
      return {
        kind: 'result',
        call,
        text: `${text}.`,
        reason: toSentences(balance),
        mark,
      };
    const [ended, ending] = hasGivenUp(call.end)
      ? ['given up', 'giving up']
      : ['crashed', 'a client’s crash'];
    return {
      kind: 'finding',
      tone: 'observed',
      text: `${text} after ${call.node} had ${ended}.`,
      reason: toSentences(`${ending} cancels nothing`, `${balance}, and ${call.node} was not told`),
      mark,
    };
  }

  private tellRetry({ node, index }: TraceEvent, history: CallHistory, scene: Scene): Draft {
    const silence = this.explainSilence(history, scene);
    if (history.attempts === 1) history.silence = silence;
    history.attempts++;
    history.isSent = false;
    history.delay = '';
    return {
      kind: 'result',
      call: history.call,
      keepsReason: true,
      text: prose`${nameCall(history.call)} timed out, so ${node} began attempt
        ${String(history.attempts)} of 3.`,
      reason: toSentences(silence, history.executions > 0 ? describeTruth(history) : ''),
      mark: { event: index, label: 'times out' },
    };
  }

  private tellEnd(event: TraceEvent, history: CallHistory, scene: Scene): Draft | null {
    const { call, attempts } = history;
    if (hasGivenUp(event)) {
      return {
        kind: 'result',
        keepsReason: true,
        text: `${nameCall(call)} timed out ${attempts} times, so ${call.node} gave up.`,
        reason: toSentences(this.explainSilence(history, scene), describeTruth(history)),
        mark: { event: event.index, label: 'gives up' },
      };
    }
    const { number, result } = getFields(getFields(event.data)['value'] ?? null);
    const answered = this.histories.get(String(number));
    if (!answered) return null;
    if (answered === history) {
      const attempt = attempts > 1 ? ` after ${attempts} attempts` : '';
      const text = `${nameCall(call)} returned the balance ${String(result)}${attempt}.`;
      return { kind: 'result', text, reason: explainResult(history) };
    }
    this.hasToldWrongReply = true;
    return {
      kind: 'finding',
      tone: 'violated',
      claim: 'late-reply-taken-for-the-new-one',
      text: `${nameCall(call)} got the late reply to an earlier ${nameProcedure(answered.call)}.`,
      reason: `With this bug, ${call.node} does not check which request a reply belongs to.`,
      mark: { event: event.index, label: 'wrong reply' },
    };
  }

  /** Says why the latest attempt has had no reply. */
  private explainSilence(history: CallHistory, scene: Scene): string {
    const { node, begin } = history.call;
    const running = this.isWorking && scene.getStatus(SERVER) === 'up' ? this.taken : undefined;
    if (running === history) return explainWork(history);
    const latest = this.log.findLatest(begin.request);
    if (latest && history.isSent) {
      const isQueued = running && latest.node === SERVER;
      const queue = isQueued ? `S was busy with ${nameOther(running.call, history.call)}` : '';
      return this.log.explainSilence(begin.request, scene) || queue;
    }
    // A socket sends its request only after a handshake.
    const absence = describeAbsence(scene, SERVER, node);
    const hold = isHeld(node, scene) ? 'a message that you held blocked the link' : '';
    if (absence !== '') return `S was ${absence}${hold && `, and ${hold}`}`;
    if (hold !== '') return hold;
    const restart = this.restarted > begin.index ? ', which had been down' : '';
    return `${node} was still connecting to S${restart}`;
  }

  private describeDisk(scene: Scene): string {
    const balance = `Its disk had the balance ${readBalance(scene)}`;
    if (this.bugs.includes('no-keys')) return `${balance}.`;
    const link = this.bugs.includes('keys-in-memory') ? 'but not' : 'and';
    return `${balance}, ${link} the list of executed requests.`;
  }
}

function nameCall(call: Call): string {
  return `${call.node}’s ${nameProcedure(call)}`;
}

function nameOther(other: Call, { node }: Call): string {
  return other.node === node ? `an earlier ${nameProcedure(other)}` : nameCall(other);
}

function nameProcedure({ name, args: { amount } }: Call): string {
  if (name === 'deposit') return `deposit of ${String(amount)}`;
  return name === 'balance' ? 'balance call' : name;
}

function hasGivenUp({ data }: TraceEvent): boolean {
  return getFields(data)['error'] === 'no answer';
}

function isHeld(client: string, { held }: Scene): boolean {
  return held.some(({ node, peer }) => node === client || peer === client);
}

/** Only an audit outlasts a timeout by itself. Any other call must have started late. */
function explainWork({ call, attempts, executions, delay, behind }: CallHistory): string {
  if (executions > 0) return 'S was still working on another copy';
  const queue = behind && attempts === 1 ? `it had queued behind ${nameOther(behind, call)}` : '';
  const cause = call.name === 'audit' ? '' : delay || queue;
  return cause ? `${cause}, so S started late` : 'S was still working on the call';
}

function describeTruth({ call: { node }, executions }: CallHistory): string {
  return `${node} could not know that S had ${executions > 0 ? '' : 'not '}executed the call`;
}

function explainResult({ attempts, executions, silence, behind }: CallHistory): string {
  const times = attempts > 1 && executions === 1 ? 'only once' : formatTimes(executions);
  const executed = `S had executed it ${times}`;
  if (attempts > 1)
    return toSentences(silence && `on attempt 1, ${silence}`, `in all, ${executed}`);
  return toSentences(
    behind ? `it had queued behind ${nameCall(behind)}` : '',
    'the call needed no retry, so S executed it once',
  );
}

function readBalance(scene: Scene): number {
  const server = scene.listParts(SERVER).find(({ name }) => name === 'server');
  return Number(getFields(server?.context['account'] ?? null)['balance']);
}
