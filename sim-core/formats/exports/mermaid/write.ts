/**
 * Mermaid export: a sequence diagram of a verdict's witness or of a view. Mermaid cannot draw
 * crossing messages, so messages are listed by arrival, and an overtaken one is marked.
 */
import { count, formatList, omitHeadline } from '../../../base/text/format.ts';
import { formatTime } from '../../../base/time.ts';
import type { CycleEdge } from '../../../checkers/claims/evidence.ts';
import type { RecordedVerdict, Recording } from '../../exchange/recording/recording.ts';
import { getContent, hasLogicalTime, toStep } from '../../../trace/annotations.ts';
import { openTrace, type Trace } from '../../../trace/trace.ts';
import type { Exported } from '../exported.ts';
import { describeEvent, MAX_LABEL, type Participant, type Statement } from './describe.ts';
import { escapeParagraph, escapeText } from './escape.ts';
import { indexTrace, isArrow, MAX_MESSAGES, selectView, selectWitness } from './select.ts';
import type { DiagramView, IndexedTrace, Selection } from './select.ts';

export type DiagramScope = { readonly verdict: RecordedVerdict } | { readonly view: DiagramView };

/** Returns the first failure that has a witness. */
export function findFailure({ verdicts }: Recording): RecordedVerdict | undefined {
  return verdicts.find((one) => one.outcome === 'violated' && !one.hoped && hasWitness(one));
}

export function hasWitness({ witness, culprit }: RecordedVerdict): boolean {
  return witness.length > 0 || culprit !== undefined;
}

export function writeMermaid(recording: Recording, scope: DiagramScope): Exported {
  const indexed = indexTrace(openTrace(recording.trace));
  const { trace } = indexed;
  const verdict = 'verdict' in scope ? scope.verdict : null;
  const view = 'view' in scope ? scope.view : {};
  const selection = verdict ? selectWitness(indexed, verdict) : selectView(indexed, view);
  const standing = listStandingFaults(trace, selection.first)
    .map((event) => ({ event, ...describeEvent(indexed, event), remark: 'earlier' }))
    .filter(
      ({ between: [lane] }) => typeof lane !== 'number' || view.lanes?.includes(lane) !== false,
    );
  const statements = [...standing, ...describeSelection(indexed, selection)];
  const aliases = assignAliases(statements, view.lanes ?? [...trace.nodes.keys()]);
  const everyone = [...new Set(['L1', `L${aliases.size}`])].join(',');
  const culprit = indexed.operations.get(verdict?.culprit ?? -1);
  const marked = [verdict?.culprit, culprit?.ended];
  const names = nameTransactions(indexed, verdict?.cycle ?? []);
  const notes = [describeScope(trace, selection, verdict !== null)];
  const lines = [
    ...[...aliases].map(([who, id]) => `participant ${id} as ${nameParticipant(trace, who)}`),
    ...statements.flatMap((statement) => {
      const name = names.get(statement.event);
      const text = name === undefined ? statement.text : `${name}: ${statement.text}`;
      const line = formatStatement({ ...statement, text }, aliases, everyone);
      return marked.includes(statement.event) ? [`rect ${CULPRIT}`, `  ${line}`, 'end'] : [line];
    }),
    ...[...describeVerdicts(recording, verdict), ...notes].map(
      (text) => `Note over ${everyone}: ${escapeParagraph(text, Math.min(90, 25 * aliases.size))}`,
    ),
  ];
  return { text: ['sequenceDiagram', ...lines].join('\n  '), notes };
}

/** The diagram of an imported file also states each verdict that is unknown. */
function describeVerdicts({ verdicts, trace }: Recording, shown: RecordedVerdict | null): string[] {
  const open = verdicts.filter((one) => one.outcome === 'unknown' && one !== shown);
  return [
    ...(shown ? [describeVerdict(shown), ...describeCycle(shown)] : []),
    ...(trace.annotations ? open.map(describeVerdict) : []),
  ];
}

/** Translucent, so that it suits light and dark themes. */
const CULPRIT = 'rgba(220, 50, 50, 0.15)';

const MAX_STANDING = 10;

/** Returns the partitions, crashes and pauses that are still in effect before an event. */
function listStandingFaults(trace: Trace, before: number): number[] {
  const standing = new Map<string, number>();
  for (let event = 0; event < before; event++) {
    const kind = trace.kind(event);
    const node = `node ${trace.lane(event)}`;
    if (kind === 'crash' || kind === 'pause') standing.set(node, event);
    if (kind === 'restart' || kind === 'resume') standing.delete(node);
    if (kind === 'partition') standing.set(trace.event(event).text, event);
    if (kind !== 'heal') continue;
    const { text } = trace.event(event);
    for (const [name, start] of standing) {
      if (trace.kind(start) === 'partition' && (text === '' || text === name))
        standing.delete(name);
    }
  }
  return [...standing.values()].slice(-MAX_STANDING);
}

function describeSelection(indexed: IndexedTrace, { shown }: Selection) {
  const { trace } = indexed;
  // The latest `send` that has arrived, by link. The calls of two spans are independent.
  const latest = new Map<string, number>();
  const hasLinks = getContent(trace.data) !== 'spans';
  return shown.map((event) => {
    const statement = { event, ...describeEvent(indexed, event) };
    const sent = trace.cause(event);
    if (!hasLinks || trace.kind(event) !== 'deliver' || sent < 0) return statement;
    const link = statement.between.join();
    if (sent < (latest.get(link) ?? -1)) return { remark: 'overtaken', ...statement };
    latest.set(link, sent);
    return statement;
  });
}

/** Names the participants that occur. Lanes keep their order, and a history's objects follow. */
function assignAliases(
  statements: readonly Statement[],
  lanes: readonly number[],
): ReadonlyMap<Participant, string> {
  const used = new Set(statements.flatMap(({ between }) => between));
  const objects = [...used].filter((one) => typeof one === 'string');
  const ordered = [...lanes.filter((lane) => used.has(lane)), ...objects];
  // A note needs a participant.
  const participants = ordered.length > 0 ? ordered : [lanes[0] ?? ''];
  return new Map(participants.map((who, index) => [who, `L${index + 1}`]));
}

function nameParticipant({ nodes }: Trace, who: Participant): string {
  if (typeof who === 'number') return escapeText(nodes[who]?.name ?? '', 50);
  return escapeText(who === '' ? 'system' : `key ${who}`, 50);
}

function formatStatement(
  { arrow, between, text, remark }: Statement,
  aliases: ReadonlyMap<Participant, string>,
  everyone: string,
): string {
  const ids = between.map((who) => aliases.get(who));
  const label = escapeText(text, MAX_LABEL) + (remark ? ` (${escapeText(remark, 60)})` : '');
  return arrow ? `${ids.join(arrow)}: ${label}` : `Note over ${ids[0] ?? everyone}: ${label}`;
}

function describeVerdict({ title, claim, kind, outcome, sentence }: RecordedVerdict): string {
  if (title !== undefined) return title + (omitHeadline(sentence, title) ?? `. ${sentence}`);
  const never = { holds: 'never happened', violated: 'happened', unknown: 'unknown' };
  return `${claim}: ${kind === 'never' ? never[outcome] : outcome}. ${sentence}`;
}

/** Maps both events of each transaction of a cycle to its name. */
function nameTransactions(
  { operations }: IndexedTrace,
  cycle: readonly CycleEdge[],
): ReadonlyMap<number, string> {
  const names = new Map<number, string>();
  for (const { from, name } of cycle)
    names.set(from, name).set(operations.get(from)?.ended ?? -1, name);
  return names;
}

function describeCycle({ cycle = [] }: RecordedVerdict): string[] {
  return cycle.slice(0, MAX_MESSAGES).map(({ name, label, sentence }, index) => {
    return `${name} → ${cycle[(index + 1) % cycle.length]!.name} (${label}): ${sentence}`;
  });
}

function describeScope(trace: Trace, selection: Selection, isWitness: boolean): string {
  const { first, last, shown, omitted } = selection;
  if (first > last) return 'No event lies in this stretch of time.';
  const formatAt = (event: number): string =>
    hasLogicalTime(trace.data) ? `step ${toStep(trace.at(event))}` : formatTime(trace.at(event));
  const isHistory = getContent(trace.data) === 'history';
  const arrows = omitted.filter((event) => isArrow(trace, event)).length;
  const others = omitted.length - arrows;
  const left = [
    ...(arrows > 0 ? [count(arrows, isHistory ? 'arrow' : 'message')] : []),
    ...(others > 0 ? [count(others, 'other event')] : []),
  ];
  const why = isWitness ? 'less related to the witness' : 'hidden, or beyond the limit of';
  const reason = isWitness ? why : `${why} ${MAX_MESSAGES} messages or notes`;
  const hasMessages = shown.some((event) => trace.kind(event) === 'deliver');
  return [
    `${isWitness ? 'The witness' : 'The events'} from ${formatAt(first)} to ${formatAt(last)}`,
    `, of a run that ends at ${formatAt(trace.length - 1)}.`,
    left.length > 0 ? ` Left out: ${formatList(left)} (${reason}).` : '',
    hasMessages ? ' Messages are in order of arrival.' : '',
  ].join('');
}
