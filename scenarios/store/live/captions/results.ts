/** Sentences for the results of the store's calls. */
import type { Call, Draft } from '../../../../sim-core/run/live/captions/narrator.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { CONFLICT_REFUSED } from '../../protocol/claims/words/claim-words.ts';
import { formatGap, quote, toSentences } from '../../../shared/live/captions/phrases.ts';

/** One copy of a request, as the server executed it. */
export interface Execution {
  readonly call: Call;
  readonly arrival: TraceEvent;
  /** The key's latest write before this execution. */
  readonly found: Write | undefined;
  /** A later write than that, if a crash lost it. */
  readonly lost: Write | undefined;
}

export interface Write extends Pick<Execution, 'call' | 'arrival'> {
  /** Null for a removal. */
  readonly value: string | null;
  /** The write that created the key, unless this one did. */
  readonly creator: Write | undefined;
}

/** A put depends only on whether its key exists, and any other call on the latest write. */
export function findDecisiveWrite(call: Call, found: Write): Write {
  return call.name === 'put' && found.value !== null ? (found.creator ?? found) : found;
}

/** The name of the call's command. */
export function getVerb({ name, command }: Call): string {
  return command?.name ?? name;
}

export function nameCall(call: Call): string {
  return `${call.node}’s ${getVerb(call)}`;
}

/** True if the write's client was still waiting when the other call began. */
export function isConcurrent({ call: { node, end } }: Write, call: Call): boolean {
  return node !== call.node && (end === null || end.index > call.begin.index);
}

export function formatLead(first: Write, { arrival }: Execution): string {
  return formatGap(arrival.at - first.arrival.at);
}

export function tellSuccess(execution: Execution): Draft {
  const { call, found } = execution;
  const key = quote(call.key);
  const value = quote(call.args['content']);
  const old = found?.value ?? null;
  const tell = (text: string, reason: string): Draft => ({ kind: 'result', text, reason });
  if (call.name === 'get')
    return tell(`${call.node} read ${quote(old)} from ${key}.`, explainEntry(execution));
  if (call.name === 'remove')
    return tell(`${call.node} removed ${key}.`, `Its value was ${quote(old)}.`);
  if (old === null)
    return tell(`${nameCall(call)} created ${key} with ${value}.`, explainEntry(execution));
  if (call.name === 'get_update') {
    const text = `${nameCall(call)} set ${key} to ${value}, and returned ${quote(old)}.`;
    return tell(text, 'It read and wrote in one step, so no other write came between.');
  }
  const rule =
    call.name === 'update'
      ? `It replaced ${quote(old)}. An update overwrites whatever it finds.`
      : `The value was ${quote(old)}, as ${call.node} expected.`;
  return tell(`${nameCall(call)} set ${key} to ${value}.`, rule);
}

/** @param isUnchanged says whether the entry is still the one that the call found */
export function tellFailure(execution: Execution, isUnchanged: () => boolean): Draft {
  const { call, found, arrival } = execution;
  const key = quote(call.key);
  if (!found || found.value === null) {
    const text = `${nameCall(call)} did not find ${key}.`;
    return { kind: 'result', text, reason: explainEntry(execution) };
  }
  const describe = (): string => {
    const [exists, is] = isUnchanged() ? ['exists', 'is'] : ['existed', 'was'];
    const state = call.name === 'put' ? `already ${exists}` : `${is} ${quote(found.value)}`;
    return `${nameCall(call)} was rejected, because ${key} ${state}.`;
  };
  const cause = findDecisiveWrite(call, found);
  const label = isConcurrent(cause, call) ? `${formatLead(cause, execution)} later` : 'rejected';
  return {
    kind: 'finding',
    tone: 'refused',
    claim: CONFLICT_REFUSED.name,
    text: describe(),
    reason: explainRejection(execution, cause),
    mark: { event: arrival.index, label },
    update: () => ({ text: describe() }),
  };
}

function explainRejection(execution: Execution, found: Write): string {
  const { call } = execution;
  if (found.call === call) return `An earlier copy of the same ${getVerb(call)} had written it.`;
  const effect = found.creator ? 'wrote' : 'created';
  const lead = formatLead(found, execution);
  const first =
    found.call.node === call.node
      ? `${call.node}’s own ${getVerb(found.call)}`
      : nameCall(found.call);
  return toSentences(
    `${first} arrived ${lead} earlier and ${effect} it`,
    call.name === 'put'
      ? 'a put only creates; an update also overwrites'
      : `the ${getVerb(call)} expected ${quote(call.args['comparand'])}, so it changed nothing`,
  );
}

/** Says why the call found the entry as it did. */
export function explainEntry(execution: Execution): string {
  const { found, lost } = execution;
  if (lost) return `The server had lost ${nameCall(lost.call)} in a crash.`;
  if (!found) return 'No earlier call had created that key.';
  const effect = found.value === null ? 'removed that key' : 'wrote that value';
  return `${nameCall(found.call)} arrived ${formatLead(found, execution)} earlier and ${effect}.`;
}
