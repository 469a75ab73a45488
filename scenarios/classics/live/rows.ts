/** The state column of Paxos, two-phase commit and quorums, as a textbook would show it. */
import type { NodeId } from '../../../sim-core/base/names.ts';
import { getFields } from '../../../sim-core/base/text/fields.ts';
import type { NodeRow, RowCell } from '../../../sim-core/lesson/live.ts';
import type { NodeMoment } from '../../../sim-core/trace/moment.ts';
import type { Trace } from '../../../sim-core/trace/trace.ts';
import { readPart } from '../../shared/live/captions/outcomes.ts';
import type { Proposal, Proposer } from './paxos.ts';
import { splitCopy, WRITE_QUORUM, type Copy } from './quorums.ts';
import { listMembers, type Coordinator, type Participant } from './two-phase-commit.ts';
import { nameValue, readLabel } from './words.ts';

type Rows = Record<NodeId, NodeRow>;

export function readPaxosRows(
  nodes: readonly NodeMoment[],
  window: Trace,
  proposers: readonly NodeId[],
): Rows {
  return mapRows(nodes, (node, lane) => {
    if (node.name === 'learner') return readLearner(node, listFlags(window, lane));
    if (node.name.startsWith('A')) return readAcceptor(node);
    return proposers.includes(node.name)
      ? readProposer(node)
      : toRow('', ['does not propose', 'bare']);
  });
}

/** @param hasLog false if the coordinator keeps its decision only in memory */
export function readCommitRows(nodes: readonly NodeMoment[], hasLog: boolean): Rows {
  return mapRows(nodes, (node) => {
    return node.name === 'coordinator' ? readCoordinator(node, hasLog) : readParticipant(node);
  });
}

export function readQuorumRows(nodes: readonly NodeMoment[], readQuorum: number): Rows {
  return mapRows(nodes, (node) => {
    const { value } = readPart<Copy>(node.state?.parts, 'replica');
    if (value !== undefined) {
      const { content, version } = splitCopy(value);
      return toRow(`has ${nameValue(content)}`, [`value = ${content}`], [`version ${version}`]);
    }
    const { awaited, replies } = readScript(node);
    const isStoring = awaited.includes('stored');
    const progress = `${replies} of ${isStoring ? WRITE_QUORUM : readQuorum} replies`;
    const step = isStoring && node.name === 'reader' ? 'writes back: ' : '';
    return toRow('', [awaited.length > 0 && step + progress, 'unknown']);
  });
}

function readProposer(node: NodeMoment): NodeRow {
  const { ballot = 0, isDone, requests = [] } = readPart<Proposer>(node.state?.parts, 'proposer');
  const { awaited, replies, hasCalled } = readScript(node);
  const isIdle = isDone && requests.length === 0;
  const rest = ballot === 0 ? 'not started' : isIdle ? 'done' : 'between ballots';
  const phase = awaited.includes('promise') ? 'phase 1' : hasCalled ? 'phase 2' : '';
  const state = phase === 'phase 1' ? `${phase}: ${replies} of 2 replies` : phase || rest;
  return toRow(
    phase ? `ballot ${ballot}` : '',
    [ballot > 0 && `ballot ${ballot}`],
    [!node.down && state, phase ? 'unknown' : 'bare'],
    [requests.length > 1 && `queued: ${requests.slice(1).join(', ')}`, 'bare'],
  );
}

function readAcceptor({ state, down }: NodeMoment): NodeRow {
  type Acceptor = { promised: number; accepted: Proposal | null };
  const { promised, accepted } = readPart<Acceptor>(state?.parts, 'acceptor');
  if (down && !promised) return toRow('');
  const promise = promised ? `promised ${promised}` : '';
  return toRow(
    accepted ? `accepted ${nameValue(accepted.value)}` : promise,
    promise ? [promise] : ['no promise', 'bare'],
    accepted
      ? [`accepted ${accepted.value} in ballot ${accepted.ballot}`, 'ok']
      : ['nothing accepted', 'bare'],
  );
}

/** @param flags such as "x is chosen" */
function readLearner({ down }: NodeMoment, flags: readonly string[]): NodeRow {
  if (flags.length === 0) return toRow('', [!down && 'no value learned', 'bare']);
  const color = flags.length > 1 ? 'bad' : 'ok';
  const values = flags.map((flag) => nameValue(flag.slice(0, -' is chosen'.length)));
  return toRow(`learned ${values.join(', ')}`, ...flags.map((flag): Cell => [flag, color]));
}

function readCoordinator({ state, down }: NodeMoment, hasLog: boolean): NodeRow {
  const {
    transaction = 1,
    outcome,
    prepared,
    acked,
  } = readPart<Coordinator>(state?.parts, 'coordinator');
  const voters = listMembers(prepared).join(', ');
  const acks = listMembers(acked).join(', ');
  const decision = hasLog
    ? `log: ${outcome ?? 'no decision'}`
    : `in memory: ${outcome ?? 'no decision'}`;
  return toRow(
    outcome ?? 'collects votes',
    [(hasLog || !down) && decision],
    [transaction > 1 && `transaction ${transaction}`, 'bare'],
    [acks !== '' && `ack from ${acks}`, 'bare'],
    [voters !== '' && `yes from ${voters}`, 'bare'],
  );
}

function readParticipant({ state }: NodeMoment): NodeRow {
  const fields = readPart<Participant>(state?.parts, 'participant');
  const { transaction = 1, vote = null, outcome, nextVote = null } = fields;
  const undecided: Cell = vote ? ['in doubt', 'unknown'] : ['has not voted', 'bare'];
  const decided: Cell = outcome === 'commit' ? ['committed', 'ok'] : ['aborted', 'fail'];
  const status = outcome ? decided : undecided;
  return toRow(
    outcome || vote ? String(status[0]) : '',
    status,
    [vote !== null && `voted ${vote ? 'yes' : 'no'}`],
    [transaction > 1 && `transaction ${transaction}`, 'bare'],
    [nextVote !== null && `will vote ${nextVote ? 'yes' : 'no'}`, 'bare'],
  );
}

/** A cell whose text is `false` is left out. */
type Cell = readonly [text: string | false, color?: RowCell['color']];

function toRow(label: string, ...cells: readonly Cell[]): NodeRow {
  return {
    label,
    cells: cells.flatMap(([text, color]) => (text ? { text, ...(color && { color }) } : [])),
  };
}

function mapRows(
  nodes: readonly NodeMoment[],
  read: (node: NodeMoment, lane: number) => NodeRow,
): Rows {
  return Object.fromEntries(nodes.map((node, lane) => [node.name, read(node, lane)]));
}

/** Lists the distinct flags of a lane since its last crash. */
function listFlags(window: Trace, lane: number): string[] {
  const flags = new Set<string>();
  for (let event = 0; event < window.length; event++) {
    if (window.lane(event) !== lane) continue;
    if (window.kind(event) === 'crash') flags.clear();
    if (window.kind(event) === 'fact') flags.add(readLabel(window.event(event)));
  }
  return [...flags];
}

/** Reads the message types that a script awaits, its replies, and whether a call has returned. */
function readScript({ state }: NodeMoment) {
  const { script = null } = getFields(state?.parts[0]?.runtime ?? null);
  const { waiting = null, journal } = getFields(script);
  const { types, received = null } = getFields(waiting);
  return {
    awaited: Array.isArray(types) ? types : [],
    replies: Object.keys(getFields(received)).length,
    hasCalled: Array.isArray(journal) && journal.some((step) => 'received' in getFields(step)),
  };
}
