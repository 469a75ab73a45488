/** Live views as recordings, so that the lab's panels can show them. */
import { assert } from '../../../sim-core/base/assert.ts';
import type { Micros } from '../../../sim-core/base/time.ts';
import { classifyConflict } from '../../../sim-core/checkers/claims/claim.ts';
import { isLiveId } from '../../../sim-core/lesson/live.ts';
import { GrowingSpans } from '../../../sim-core/run/live/growing-spans.ts';
import { GrowingTables } from '../../../sim-core/run/live/growing-tables.ts';
import type { LiveSetup, LiveView } from '../../../sim-core/run/live/view.ts';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { openMoments } from '../../../sim-core/trace/moment.ts';
import type { Spans } from '../../../sim-core/trace/spans.ts';
import { openTrace } from '../../../sim-core/trace/trace.ts';
import { countUpTo } from '../../model/axis/steps.ts';
import type { OpenRecording } from '../../model/run/open-run.ts';
import { attachWindow, getWindow } from '../../model/axis/window.ts';
import { annotateVerdicts } from '../../model/text/tone.ts';

export interface ShownView {
  readonly view: LiveView;
  readonly run: OpenRecording;
}

/** @param before the previous view of the same run */
export function openView(
  view: LiveView,
  { spec, setup }: { readonly spec: RunSpec; readonly setup: LiveSetup },
  before: ShownView | null,
): OpenRecording {
  const { lesson, links, pace } = setup;
  const { status, fingerprint } = view;
  const variant = lesson.variants.find(({ id }) => id === spec.variant);
  assert(variant !== undefined, "the run's variant must exist in its lesson");
  const readers = continueReaders(view, before);
  // What does not change keeps its identity, so that it causes no new layout.
  const { nodes, guide } = before?.run.trace.data ?? view.trace;
  const trace = openTrace({ ...view.trace, nodes, ...(guide && { guide }) });
  const spans = addArrivals(readers.spans.read(trace), view);
  const findLanes = (names: readonly string[]) =>
    nodes.flatMap(({ name }, lane) => (names.includes(name) ? lane : []));
  const clients = nodes.flatMap(({ group }, lane) => (group === 'clients' ? lane : []));
  attachWindow(trace, {
    view,
    isLesson: !isLiveId(lesson.id),
    episodeSpans: readers.episodeSpans,
    folds: setup.folds,
    maxMissedChecks: setup.maxMissedChecks,
    pace,
    picture: lesson.picture,
    spares: findLanes(status.spares),
    callers: clients.length > 0 ? clients : findLanes(status.commands.map(({ node }) => node)),
    wiring: (setup.wiring ?? []).map(findLanes),
    planned: listPlannedArrivals(view, before),
  });
  const verdicts = view.verdicts.map((verdict) => ({
    ...verdict,
    witness: verdict.witness.flatMap((event) => findInWindow(view, event) ?? []),
  }));
  const momentAt = openMoments(trace, spans);
  // Every panel reads the present.
  const present = momentAt(trace.length - 1);
  return {
    title: lesson.title,
    links,
    trace,
    spans,
    momentAt: (event) => (event === present.event ? present : momentAt(event)),
    verdicts: annotateVerdicts(verdicts, lesson, variant, guide),
    claims: lesson.claims,
    conflict: classifyConflict(lesson.claims, view.verdicts),
    fingerprint,
    measured: [],
    beats: [],
    solved: null,
    recorded: null,
  };
}

/** What a view passes on to the next one, which then reads only its new events. */
interface Readers {
  readonly tables: GrowingTables;
  readonly spans: GrowingSpans;
  readonly episodeSpans: GrowingSpans;
}

const readersByTrace = new WeakMap<LiveView['trace'], Readers>();

function continueReaders({ trace }: LiveView, before: ShownView | null): Readers {
  const known = before && readersByTrace.get(before.view.trace);
  const readers = known?.tables.canGrowTo(trace)
    ? known
    : {
        tables: new GrowingTables(trace),
        spans: new GrowingSpans(),
        episodeSpans: new GrowingSpans(),
      };
  readers.tables.growTo(trace);
  readersByTrace.set(trace, readers);
  return readers;
}

function addArrivals(spans: Spans, { status }: LiveView): Spans {
  const arrivals = new Map(status.messages.map(({ event, due }) => [event, due]));
  const messages = spans.messages.map((span) => {
    const due = arrivals.get(span.from) ?? null;
    return due === null ? span : { ...span, due };
  });
  return { ...spans, messages };
}

function listPlannedArrivals(view: LiveView, before: ShownView | null): Map<number, Micros> {
  const planned = new Map<number, Micros>();
  for (const { event, due } of view.status.messages) if (due !== null) planned.set(event, due);
  for (const [event, due] of (before && getWindow(before.run.trace)?.planned) ?? []) {
    const kept = findInWindow(view, before?.view.indexes[event] ?? -1);
    if (kept !== null) planned.set(kept, due);
  }
  return planned;
}

/** @param event an index in the whole run */
export function findInWindow({ indexes }: Pick<LiveView, 'indexes'>, event: number): number | null {
  const position = countUpTo(indexes, event) - 1;
  return indexes[position] === event ? position : null;
}
