/** Captions of a subscriber that has other work: its heartbeats, and the request to stop. */
import { readFact } from '../../../sim-core/checkers/claims/stated.ts';
import type { Verdict } from '../../../sim-core/checkers/claims/claim.ts';
import type { Commentator, Outcome } from '../../../sim-core/run/live/captions/commentator.ts';
import type { Draft, Scene } from '../../../sim-core/run/live/captions/narrator.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import {
  listObstacles,
  listOutages,
  tellStep,
  tellTurn,
  tellViolation,
  toOutcome,
  toStep,
} from '../../shared/live/captions/outcomes.ts';
import type { Listening } from '../protocol/index.ts';
import { StreamCommentator } from './stream.ts';

const FALSE_ALARM = 'heartbeat-not-sent';

export class ListenerCommentator implements Commentator {
  /** M's latest declaration that B is dead, and whether it still stands. */
  private alarm: Outcome | null = null;
  private isSuspected = false;
  private falseAlarm: Outcome | null = null;
  /** The `send` of B's latest heartbeat, until that arrives. */
  private heartbeat = -1;
  private stop: 'unasked' | 'asked' | 'received' | 'stopped' = 'unasked';
  /** The end of M's request. */
  private answer: TraceEvent | null = null;
  /** The faults between B and M when M gave up. */
  private faults: readonly string[] = [];

  private readonly stream: StreamCommentator;

  /** @param news the number of messages that P publishes */
  constructor(
    private readonly listening: Listening,
    news: number,
  ) {
    this.stream = new StreamCommentator({ subscribers: ['B'], news, moral: 'P has no more' });
  }

  tell(events: readonly TraceEvent[], scene: Scene): Draft[] {
    const own = events.flatMap((event) => this.see(event, scene) ?? []);
    return [...this.stream.tell(events, scene), ...own];
  }

  tellEnd(verdict: Verdict, scene: Scene): Outcome | null {
    if (verdict.claim === 'last-is-heard') return this.stream.summarise(scene);
    return verdict.claim === FALSE_ALARM && this.stop === 'stopped'
      ? this.falseAlarm
      : this.summarise(scene);
  }

  summarise(scene: Scene): Outcome {
    const faults = listObstacles(scene, 'B', 'M');
    const earlier = this.alarm ? 'M had declared B dead earlier' : '';
    if (this.stop === 'stopped') {
      const isLate = this.answer?.why === 'fail';
      const text = isLate ? 'B stopped, but M had no reply in time' : 'B stopped at M’s request';
      const how = isLate ? this.faults : [this.explainStop()];
      const outages = listOutages(scene, ['P'], 'B');
      return toOutcome(text, [
        ...how,
        earlier,
        ...faults,
        ...outages,
        this.stream.describeReceipts(),
      ]);
    }
    if (this.stop !== 'unasked') {
      const isHung = this.stop === 'received' && this.isBlocked(scene) && !this.canWake();
      const text =
        scene.getStatus('B') === 'down'
          ? 'B crashed, and has not answered M’s request to stop'
          : `B has not stopped${this.answer ? '' : ' yet'}, although M asked it to`;
      const hang = isHung
        ? 'B waits in receive, and checks for the request only after a message'
        : '';
      const stall = faults.length > 0 || this.answer ? 'M gets no answer' : '';
      const past = faults.length > 0 ? [] : this.faults;
      return toOutcome(
        text,
        [...faults, hang, ...past, ...listOutages(scene, ['P'], 'B'), earlier],
        stall,
      );
    }
    if (this.isSuspected && this.alarm) return this.alarm;
    const monitor = listOutages(scene, ['M']);
    if (monitor.length === 0) return this.stream.summarise(scene);
    return toOutcome('nobody watches B, and B has not been asked to stop', faults, monitor[0]);
  }

  private see(event: TraceEvent, scene: Scene): Draft | null {
    const { kind, type, node, index, cause } = event;
    if (type === 'heartbeat' && kind === 'send') this.heartbeat = index;
    if (kind === 'deliver' && cause === this.heartbeat) this.heartbeat = -1;
    if (kind === 'crash' && node === 'M') this.isSuspected = false;
    if (kind === 'restart' && node === 'B' && this.stop !== 'unasked') this.seeRestart();
    if (readFact(event, 'believes')) return this.tellAlarm(event, scene);
    if (readFact(event, 'noticed')) {
      this.isSuspected = false;
      return tellStep('M took B for alive again', 'a heartbeat had arrived');
    }
    if (type === 'stop' && kind === 'begin') {
      if (this.stop !== 'stopped') this.stop = 'asked';
      this.answer = null;
      return tellStep('M asked B to stop', 'M waits 500 ms for the reply');
    }
    if (type === 'stop' && kind === 'deliver' && this.stop === 'asked') this.stop = 'received';
    if (type === 'stopped' && kind === 'send') {
      this.stop = 'stopped';
      return tellTurn(event, '', tellStep('B stopped', this.explainStop()));
    }
    if (type !== 'stop' || kind !== 'end') return null;
    this.answer = event;
    this.faults = listObstacles(scene, 'B', 'M', 'past');
    const step = tellStep('M gave up waiting for B to stop', ...this.faults);
    return event.why === 'fail' ? tellTurn(event, '', step) : null;
  }

  private seeRestart(): void {
    this.stop = 'asked';
    this.faults = ['B crashed and restarted, and knows nothing of the request'];
  }

  private tellAlarm(event: TraceEvent, scene: Scene): Draft {
    const isDead = scene.getStatus('B') === 'down' || this.stop === 'stopped';
    const isSilent = !isDead && this.heartbeat < 0;
    const isStarved = isSilent && this.listening.in === 'the main loop' && this.isBlocked(scene);
    const faults = listObstacles(scene, 'B', 'M', 'past');
    const blocked = 'B’s only thread was blocked in receive, so it sent no heartbeat';
    const text = `M declared B dead${isDead ? '' : ', although B was alive'}`;
    const cause = faults.length === 0 && isStarved && !this.canWake() ? [blocked] : faults;
    this.alarm = toOutcome(text, [...cause, 'M’s heartbeat timeout had fired']);
    this.isSuspected = true;
    const step = toStep(this.alarm);
    if (!isSilent) return tellTurn(event, '', step);
    this.falseAlarm = this.alarm;
    return tellViolation(event, FALSE_ALARM, step);
  }

  private explainStop(): string {
    if (!this.canWake()) return 'a message had ended B’s receive, so B could see the request';
    return this.listening.in === 'a thread'
      ? 'terminating the ZeroMQ context ended B’s blocked receive'
      : 'B’s receive has a timeout, so B soon saw the request';
  }

  /** True if something other than a message can end B's receive. */
  private canWake(): boolean {
    const { listening } = this;
    return listening.in === 'a thread'
      ? listening.ends !== 'by a flag'
      : listening.timeout !== null;
  }

  private isBlocked(scene: Scene): boolean {
    return scene.calls.some(({ node, name }) => node === 'B' && name === 'receive');
  }
}
