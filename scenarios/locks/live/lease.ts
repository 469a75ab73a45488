/** Captions of the lease: who has the lock, why a holder lost it, and what the count is. */
import type { NodeId } from '../../../sim-core/base/names.ts';
import { count } from '../../../sim-core/base/text/format.ts';
import type { Verdict } from '../../../sim-core/checkers/claims/claim.ts';
import { readFact } from '../../../sim-core/checkers/claims/stated.ts';
import type { Commentator, Outcome } from '../../../sim-core/run/live/captions/commentator.ts';
import type { Draft, Scene } from '../../../sim-core/run/live/captions/narrator.ts';
import { findTrigger } from '../../../sim-core/run/live/captions/tell-nodes.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import {
  listObstacles,
  listOutages,
  readData,
  readPart,
  tellStep,
  tellTurn,
  tellViolation,
  toOutcome,
  toStep,
} from '../../shared/live/captions/outcomes.ts';
import { withVerb } from '../../shared/live/captions/phrases.ts';
import type { Storage } from '../protocol/lease/nodes/storage.machine.ts';

/** One time that Redis gave the lock to a process. */
interface Grant {
  readonly node: NodeId;
  readonly index: number;
  token?: number;
  /** Why the process lost the lock without releasing it. */
  lapse?: string;
  isRefusalTold?: true;
  /** True if the process has crashed since. */
  isOrphaned?: true;
}

/** A read or a write of the file. */
interface Access {
  readonly node: NodeId;
  readonly event: TraceEvent;
  readonly grant: Grant | undefined;
  readonly version: number;
  readonly value: number;
}

const FILE_STATES: readonly unknown[] = ['reading', 'thinking', 'stalling', 'writing'];
const LOCK_STATES: readonly unknown[] = ['taking', 'waiting'];

export class LeaseCommentator implements Commentator {
  /** The grant that Redis's key stands for. */
  private owner: Grant | null = null;
  /** By process: its latest grant, and the latest that it knows of. */
  private readonly granted = new Map<NodeId, Grant>();
  private readonly acquired = new Map<NodeId, Grant>();
  private readonly numbered: Grant[] = [];
  /** By process: its latest read, or its write after that. */
  private readonly seen = new Map<NodeId, Access>();
  private lastWrite: Access | null = null;
  private newestWrite: Access | null = null;
  private adds = 0;
  private redisCrash = -1;
  /** By claim: its latest violation. */
  private readonly violations = new Map<string, Outcome>();
  /** The latest add that did not count, and why. */
  private mishap: readonly string[] = [];
  private loss: readonly string[] = [];
  /** Why the tokens are out of order, if they are. */
  private disorder = '';
  /** The latest violation, and its causes. */
  private anomaly: readonly string[] = [];

  /** @param lease in milliseconds, or null if the lock never expires */
  constructor(private readonly lease: number | null) {}

  tell(events: readonly TraceEvent[], scene: Scene): Draft[] {
    const drafts = events.flatMap((event) => this.see(event, scene) ?? []);
    // A lock that comes with its token needs only one caption.
    return [...new Map(drafts.map((draft) => [draft.topic ?? draft, draft])).values()];
  }

  tellEnd({ claim }: Verdict, scene: Scene): Outcome {
    const isCount = claim !== 'token-grows' && this.loss.length > 0;
    if (isCount && this.violations.has(claim)) return this.summariseCount(scene);
    return this.violations.get(claim) ?? this.summarise(scene);
  }

  summarise(scene: Scene): Outcome {
    const stuck = scene.calls
      .map(({ node }) => node)
      .filter((node) => this.listObstacles(node, scene).length > 0)
      .sort();
    if (stuck.length === 0) return this.summariseCount(scene);
    const stall = `${withVerb(stuck, 'is', 'are')} stuck`;
    const clauses = stuck.flatMap((node) => [
      ...this.listObstacles(node, scene),
      FILE_STATES.includes(readState(node, scene)) ? (this.acquired.get(node)?.lapse ?? '') : '',
    ]);
    const adds = stuck.length > 1 ? 'both adds are' : `${stuck[0]}’s add is`;
    return toOutcome(
      `${adds} stuck, and ${this.describeCount()}`,
      [...clauses, ...this.loss],
      stall,
    );
  }

  private summariseCount(scene: Scene): Outcome {
    const total = this.describeCount();
    const lost = this.adds - this.getCount();
    const busy = scene.calls.map(({ node }) => node).sort();
    const present = [
      busy.length > 0 ? `${withVerb(busy, 'is', 'are')} still adding` : '',
      ...listOutages(scene, scene.nodes),
    ];
    if (lost > 0) {
      const text = `${total}: ${lost > 1 ? `${lost} updates were` : 'an update was'} lost`;
      const { events = [] } = this.violations.get('update-lost') ?? {};
      return { ...toOutcome(text, [...this.loss, ...present]), events };
    }
    const clauses = [
      ...(this.lease === null && this.owner?.isOrphaned
        ? [describeOrphan(this.owner)]
        : this.mishap),
      ...this.anomaly,
      ...present,
      this.adds > 1 ? 'each add read the count that the previous one wrote' : '',
    ];
    return toOutcome(this.adds > 0 ? `${total}, so no update was lost` : total, clauses);
  }

  private see(event: TraceEvent, scene: Scene): Draft | Draft[] | null {
    const { kind, node, type } = event;
    const commit = readFact(event, 'committed');
    if (commit?.key === 'lock') return this.seeLock(event, commit.value, scene);
    if (commit?.key === 'file') return this.tellWrite(event, commit.version, Number(commit.value));
    if (kind === 'crash') return this.seeCrash(event);
    if (kind === 'send' && type === 'reply') return this.seeReply(event, scene);
    if (kind === 'end' && readData<{ error?: string }>(event).error === 'crashed')
      this.mishap = [`${node} crashed during its add`];
    if (kind !== 'fact') return null;
    if (type === 'read') return this.tellRead(event);
    if (type === 'believes') return this.tellToken(event);
    const grant = type === 'holds' && this.granted.get(node);
    if (!grant) return null;
    const rival = [...this.acquired.values()].find((one) => {
      return one.node !== node && one.lapse && FILE_STATES.includes(readState(one.node, scene));
    });
    this.acquired.set(node, grant);
    const rule = this.lease ? `Redis deletes a lock after ${this.lease} ms` : 'it has no lease';
    const clauses = rival ? [rival.lapse ?? '', `${rival.node} had not noticed`] : [rule];
    return tellGrant(event, '', grant.lapse ? [grant.lapse] : clauses);
  }

  private seeLock(event: TraceEvent, holder: unknown, scene: Scene): Draft | null {
    const previous = this.owner;
    this.owner = typeof holder === 'string' ? { node: holder, index: event.index } : null;
    if (this.owner) this.granted.set(this.owner.node, this.owner);
    if (!previous || (!this.owner && isRelease(event, previous, scene))) return null;
    const { node } = previous;
    const state = readState(node, scene);
    const server = FILE_STATES.includes(state) ? 'file' : 'Redis';
    const [obstacle = state === 'stalling' ? `${node} stalled before its write` : ''] = [
      ...listOutages(scene, [node], undefined, 'past'),
      ...listObstacles(scene, server, node, 'past'),
    ];
    previous.lapse = `${node}’s lease expired${obstacle && ` while ${obstacle}`}`;
    return tellTurn(event, 'lease expires', tellStep(previous.lapse, 'Redis notifies nobody'));
  }

  private seeCrash({ node, index }: TraceEvent): null {
    const { owner } = this;
    if (owner?.node === node) owner.isOrphaned = true;
    if (node !== 'Redis') return null;
    this.redisCrash = index;
    if (owner) owner.lapse = `Redis lost ${owner.node}’s lock in a crash`;
    this.owner = null;
    return null;
  }

  private seeReply(event: TraceEvent, scene: Scene): Draft | null {
    const { node, peer } = event;
    const { owner } = this;
    const { value, error } = readData<{ value?: unknown; error?: string }>(event);
    if (node === 'Redis') {
      if (value !== null || !owner || owner.isRefusalTold) return null;
      owner.isRefusalTold = true;

      return tellStep(`Redis refused ${peer} the lock`, `it had given the lock to ${owner.node}`);
    }
    const request = error && findTrigger(event, scene);
    if (!request) return null;
    const { highest } = readPart<Storage>(scene.listParts(node), 'storage');
    const { lock } = readData<{ lock: number }>(request);
    const text = `the file rejected ${peer}’s ${request.type} with the stale token ${lock}`;
    const cause = this.acquired.get(peer)?.lapse ?? this.disorder;
    this.mishap = [text, cause];
    const step = tellStep(text, `it had already seen token ${highest}`, cause);
    return tellTurn(event, 'rejected', step);
  }

  private tellToken(event: TraceEvent): Draft | null {
    const grant = this.acquired.get(event.node);
    if (!grant) return null;
    const token = (grant.token = readData<{ value: number }>(event).value);
    const conflict = this.numbered.findLast(({ index, token: other = 0 }) => {
      return other === token || index > grant.index === other < token;
    });
    this.numbered.push(grant);
    if (!conflict) {
      const rule = 'each new holder of the lock must get a higher token';
      return tellGrant(event, ` with token ${token}`, [grant.lapse ?? rule]);
    }
    const [first, second] = conflict.index < grant.index ? [conflict, grant] : [grant, conflict];
    this.disorder =
      this.redisCrash > Math.min(first.index, second.index)
        ? 'Redis had lost its counter in a crash'
        : `${first.node} fetched its token in a second command`;
    const earlier = `${first.node}’s earlier lock has token ${first.token}`;
    return this.tellFinding(event, 'token-grows', [
      `${second.node} got token ${second.token}, but ${earlier}`,
      this.disorder,
      first.lapse ?? '',
    ]);
  }

  private tellRead(event: TraceEvent): Draft {
    const node = getClient(event);
    const value = this.getCount();
    const { version } = readData<{ version: number }>(event);
    this.seen.set(node, { node, event, grant: this.acquired.get(node), version, value });
    return tellStep(
      `${node} read the count ${value}`,
      'an add reads the count, and writes one more',
    );
  }

  private tellWrite(event: TraceEvent, version: number, value: number): Draft[] {
    const node = getClient(event);
    const basis = this.seen.get(node);
    const { lastWrite: last, newestWrite: newest } = this;
    const write = { node, event, grant: basis?.grant, version, value };
    // After a broken connection, a process sends the same write again.
    if (basis?.event.type === 'read') this.adds++;
    this.seen.set(node, write);
    this.lastWrite = write;
    const lapse = write.grant?.lapse ?? last?.grant?.lapse ?? '';
    const findings: Draft[] = [];
    if (newest && (write.grant?.index ?? Infinity) < (newest.grant?.index ?? -1)) {
      const text = `${node} wrote ${value} after ${newest.node}, which got the lock later`;
      findings.push(this.tellFinding(event, 'older-token-after-newer', [text, lapse]));
    } else this.newestWrite = write;
    if (last && basis && basis.version !== version - 1) {
      const stale = `${node} had read ${value - 1} before ${last.node} wrote`;
      const overwrite = `overwrote ${last.node}’s ${last.value} with ${value}`;
      const text = `an update was lost: ${node} ${overwrite}`;
      this.loss = [lapse, `${node} then ${overwrite}`];
      const lost = this.tellFinding(event, 'update-lost', [text, stale, lapse], [basis, last]);
      return [...findings.map(({ mark: _, ...finding }) => finding), lost];
    }
    if (findings.length > 0) return findings;
    const step = tellStep(`${node} wrote the count ${value}`, write.grant?.lapse ?? '');
    return [tellTurn(event, '', step)];
  }

  private tellFinding(
    event: TraceEvent,
    claim: string,
    [text = '', ...clauses]: readonly string[],
    evidence: readonly Access[] = [],
  ): Draft {
    const events = [...evidence.map((one) => one.event.index), event.index];
    const outcome = { ...toOutcome(text, clauses), events };
    this.violations.set(claim, outcome);
    this.anomaly = [text, ...clauses];
    return tellViolation(event, claim, toStep(outcome));
  }

  /** Lists the faults that keep a process's add from going on. */
  private listObstacles(node: NodeId, scene: Scene): string[] {
    const state = readState(node, scene);
    if (state === 'turnedAway') return listOutages(scene, [node]);
    const own = listObstacles(scene, FILE_STATES.includes(state) ? 'file' : 'Redis', node);
    const { owner } = this;
    if (this.lease !== null || !owner || !LOCK_STATES.includes(state)) return own;
    if (owner.isOrphaned) return [...own, describeOrphan(owner)];
    const others = owner.node === node ? [] : this.listObstacles(owner.node, scene);
    const keeps = `${owner.node} has the lock, which never expires`;
    return others.length > 0 ? [...own, keeps, ...others] : own;
  }

  private describeCount(): string {
    if (this.adds === 0) return 'the count is still 0';
    return `the count is ${this.getCount()} after ${count(this.adds, 'add')}`;
  }

  private getCount(): number {
    return this.lastWrite?.value ?? 0;
  }
}

function describeOrphan({ node }: Grant): string {
  return `${node} crashed with the lock, which never expires`;
}

function tellGrant({ node, at }: TraceEvent, token: string, clauses: readonly string[]): Draft {
  return { ...tellStep(`${node} got the lock${token}`, ...clauses), topic: `grant ${node} ${at}` };
}

/** Redis also deletes an expired key when another command touches it. */
function isRelease(event: TraceEvent, { node }: Grant, scene: Scene): boolean {
  const trigger = findTrigger(event, scene);
  return (
    trigger?.peer === node && readData<{ script?: string }>(trigger).script === 'delete if mine'
  );
}

function readState(node: NodeId, scene: Scene): unknown {
  return scene.listParts(node).find(({ name }) => name === 'program')?.value;
}

function getClient({ request }: TraceEvent): NodeId {
  return request.slice(0, request.indexOf('#'));
}
