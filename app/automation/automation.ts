/** Automation API (`window.lightcone`). This is the page's only stable interface for scripts. */
import { CARDS } from '../../scenarios/cards.ts';
import type { Result } from '../../sim-core/base/result.ts';
import type { Measurement } from '../../sim-core/checkers/measure.ts';
import type { Verdict } from '../../sim-core/checkers/claim.ts';
import type { CheckRow } from '../../sim-core/lesson/check-row.ts';
import { findLesson, resolveSpec } from '../../sim-core/lesson/resolve.ts';
import { parseSpec, type PartialSpec } from '../../sim-core/spec/schema.ts';
import { flagVerdict, type VerdictFlags } from '../../sim-core/lesson/verdict-flags.ts';
import { currentEvent, player } from '../session/player.ts';
import { requestCheck, requestRun } from '../session/client.ts';
import { current } from '../session/current.ts';
import type { PageName } from '../session/routes.ts';
import { follow } from '../session/visit.ts';
import { toFullUrl, buildHash } from '../session/build-link.ts';
import { toCatalogueEntry, type CatalogueEntry } from './entry.ts';
import { whenIdle } from './page-state.ts';
import { hasSpec } from '../run/open-run.ts';

interface Lightcone {
  catalogue(): readonly CatalogueEntry[];
  /** Computes a run without showing it. Omitted fields take the lesson's defaults. */
  run(spec: Partial<PartialSpec> & { readonly scenario: string }): Promise<RunSummary>;
  /** Checks a lesson's expectations on seeds 1 to `seeds`. */
  check(scenario: string, options?: CheckOptions): Promise<readonly CheckRow[]>;
  /** Opens a link. Resolves when the page is idle. */
  open(link: string): Promise<void>;
  state(): PageState;
}

interface RunSummary {
  readonly fingerprint: string;
  readonly events: number;
  readonly verdicts: readonly (Verdict & VerdictFlags)[];
  /** Measurements of the run, for lessons about cost. */
  readonly measured: readonly Measurement[];
}

interface CheckOptions {
  readonly variant?: string;
  readonly seeds?: number;
}

interface PageState {
  readonly place: PageName;
  readonly link: string;
  readonly fingerprint: string | null;
  /** The event at the playhead. */
  readonly event: number | null;
  readonly selected: number | null;
  /** Playhead time in microseconds. */
  readonly at: number;
  readonly playing: boolean;
  readonly problem: string | null;
}

declare global {
  interface Window {
    lightcone: Lightcone;
  }
}

export function startAutomation(): void {
  window.lightcone = { catalogue: () => CARDS.map(toCatalogueEntry), run, check, open, state };
}

async function run(request: Parameters<Lightcone['run']>[0]): Promise<RunSummary> {
  const loose = unwrap(parseSpec(request));
  const lesson = unwrap(findLesson(loose.scenario, CARDS));
  const result = unwrap(await requestRun(unwrap(resolveSpec(loose, lesson))).answer);
  const { fingerprint, trace, measured, spec } = result;
  const verdicts = result.verdicts.map((verdict) => ({
    ...verdict,
    ...flagVerdict(verdict, result.lesson, spec.variant),
  }));
  return { fingerprint, events: trace.length, verdicts, measured };
}

async function check(scenario: string, options: CheckOptions = {}): Promise<readonly CheckRow[]> {
  const { variant, seeds = 200 } = options;
  const request = { scenario, seeds, ...(variant === undefined ? {} : { variant }) };
  return unwrap(await requestCheck(request).answer);
}

function open(link: string): Promise<void> {
  const before = location.hash;
  const hash = link.includes('#') ? link.slice(link.indexOf('#')) : `#${link}`;
  // A bare lesson link opens with a question for the user. Scripts skip the question.
  location.hash = /^#\/?[\w-]+\/[\w-]+$/.test(hash) ? `${hash}?show` : hash;
  return new Promise((done) => {
    // Setting the same hash fires no `hashchange` event.
    if (location.hash === before) {
      void follow(before);
      whenIdle(done);
      return;
    }
    afterHashChange(() => whenIdle(done));
  });
}

/** Calls back one task after the next `hashchange`. By then the page has started to navigate. */
function afterHashChange(callback: () => void): void {
  const channel = new MessageChannel();
  channel.port1.onmessage = callback;
  addEventListener('hashchange', () => channel.port2.postMessage(null), { once: true });
}

function state(): PageState {
  const { run: shown, place, problem, embed } = current.getState();
  const now = player.getState();
  const { selected, at, playing } = now;
  return {
    place,
    link:
      shown && hasSpec(shown) && place === 'lab'
        ? toFullUrl(buildHash(shown, now, embed))
        : location.href,
    fingerprint: shown?.fingerprint ?? null,
    event: shown ? currentEvent(now, shown.trace) : null,
    selected,
    at,
    playing,
    problem: problem?.sentence ?? null,
  };
}

/** Unwraps a result. Throws the error message that a user would see. */
function unwrap<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(result.error);
  return result.value;
}
