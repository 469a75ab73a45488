/**
 * Conversion of a draft to a recording. It skips the repairs that `readRecording` makes to a log,
 * because they move single events and would change a span's duration.
 */
import { assert } from '../../base/assert.ts';
import type { Fields } from '../../base/text/fields.ts';
import { ok, err, type Result } from '../../base/result.ts';
import { annotateTrace, buildTrace } from '../exchange/recording/build-trace.ts';
import { MAX_NAME_LENGTH } from '../exchange/recording/kinds.ts';
import { MAX_NODES, type Recording } from '../exchange/recording/recording.ts';
import type { Schedule } from '../../trace/annotation-columns.ts';
import type { Draft, DraftEvent } from './draft.ts';
import { renumberVerdict } from './renumber.ts';

/** @param begins the time that becomes 0, at or before the first event */
export function buildRecording(
  draft: Draft,
  title: string,
  begins: number,
  schedule?: Schedule,
): Result<Recording> {
  if (draft.nodes.length > MAX_NODES) {
    return err(`This file needs ${draft.nodes.length} lanes. The limit is ${MAX_NODES}.`);
  }
  const lanes = new Map(draft.nodes.map(({ name }, lane) => [name, shorten(name, `…${lane}`)]));
  const nodes = draft.nodes.map(({ name, group }) => {
    return { name: lanes.get(name)!, group, parts: [], threads: [] };
  });
  const events = draft.events.map((event) => shortenNames(event, lanes));
  const times = events.map(({ at }) => at - begins);
  const causes = events.map(({ cause = -1 }) => cause);
  const precedes = (cause: number, event: number): boolean =>
    cause < 0 || (times[cause]! - times[event]! || cause - event) < 0;
  assert(causes.every(precedes), 'a cause precedes its effects in a draft');
  const order = [...times.keys()].sort((a, b) => times[a]! - times[b]! || a - b);
  // A draft's events have the fields of a recording's events.
  const log = { events: events as unknown as Fields[], causes, times };
  const built = buildTrace({ nodes, log, order, ends: 0 });
  assert(!('problem' in built), 'every end in a draft has a begin');
  return ok({
    title: shorten(title, '…'),
    summary: draft.summary,
    links: 'unordered',
    begins,
    trace: annotateTrace(built, draft, events, schedule),
    verdicts: draft.verdicts.map((verdict) => {
      return renumberVerdict({ ...verdict, claim: shorten(verdict.claim, '…') }, built.positions);
    }),
    measured: [],
    notices: draft.notices,
  });
}

/** Fits an event's names into the recording format's limit. The details keep the whole `type`. */
function shortenNames(event: DraftEvent, lanes: ReadonlyMap<string, string>): DraftEvent {
  const { node = '', peer = '', type = '', why = '', request = '' } = event;
  const longest = Math.max(node.length, peer.length, type.length, why.length, request.length);
  if (longest <= MAX_NAME_LENGTH) return event;
  return {
    ...event,
    ...(node && { node: lanes.get(node)! }),
    ...(peer && { peer: lanes.get(peer)! }),
    ...(type && { type: shorten(type, '…') }),
    ...(why && { why: shorten(why, '…') }),
    ...(request && { request: shorten(request, '…') }),
    ...(type.length > MAX_NAME_LENGTH && { details: { 'full name': type, ...event.details } }),
  };
}

function shorten(name: string, ending: string): string {
  if (name.length <= MAX_NAME_LENGTH) return name;
  return name.slice(0, MAX_NAME_LENGTH - ending.length).replace(/[\ud800-\udbff]$/, '') + ending;
}
