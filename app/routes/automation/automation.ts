/** Automation API (`window.lightcone`). This is the page's only stable interface for scripts. */
import { CARDS } from '../../../scenarios/cards.ts';
import { toCatalogueEntry, type CatalogueEntry } from '../../../sim-core/lesson/catalogue.ts';
import type { CheckRow } from '../../../sim-core/lesson/check-row.ts';
import type { Verdict } from '../../../sim-core/checkers/claims/claim.ts';
import { currentEvent, player } from '../../session/player.ts';
import { current } from '../../session/current.ts';
import type { PageName } from '../../session/routes.ts';
import { follow } from '../../session/visit.ts';
import { toFullUrl, buildHash } from '../../session/build-link.ts';
import { buildLiveHash, live } from '../../session/live/live.ts';
import { load } from '../../ui/page/loads.ts';
import { protocolStore } from '../../session/protocol-store.ts';
import type { CheckOptions, RunRequest, RunSummary } from './compute.ts';
import { whenIdle } from './page-state.ts';
import { hasSpec } from '../../model/run/open-run.ts';
import { opening } from '../../session/opening.ts';

interface Lightcone {
  catalogue(): readonly CatalogueEntry[];
  /** Computes a run without showing it. Omitted fields take the lesson's defaults. */
  run(spec: RunRequest): Promise<RunSummary>;
  /** Checks a lesson's expectations on seeds 1 to `seeds`. */
  check(scenario: string, options?: CheckOptions): Promise<readonly CheckRow[]>;
  /** Opens a link. Resolves when the page is idle. */
  open(link: string, options?: OpenOptions): Promise<void>;
  state(): PageState;
}

interface OpenOptions {
  /** Runs the link's code in the sandbox, as a click on the button does. */
  readonly trust?: boolean;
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
  /** The error that prevented showing what was requested. */
  readonly problem: string | null;
  /** The verdicts of the run on the screen. */
  readonly verdicts: readonly Pick<Verdict, 'claim' | 'outcome' | 'sentence' | 'code'>[];
  /** What the page reports about the link and its run, apart from `problem`. */
  readonly notices: readonly string[];
  /** A sentence for each intervention that matched nothing. */
  readonly notApplied: readonly string[];
}

declare global {
  interface Window {
    lightcone: Lightcone;
  }
}

export function startAutomation(): void {
  window.lightcone = {
    catalogue: () => CARDS.map(toCatalogueEntry),
    run: async (spec) => (await loadCompute()).run(spec),
    check: async (scenario, options) => (await loadCompute()).check(scenario, options),
    open,
    state,
  };
}

const loadCompute = load(() => import('./compute.ts'));
const loadRunSource = load(() => import('../../session/protocol/run-source.ts'));

/** A live run opens paused, because a page that plays is never idle. */
async function open(link: string, options: OpenOptions = {}): Promise<void> {
  opening.setState({ isScripted: true });
  try {
    await openLink(link, options);
  } finally {
    opening.setState({ isScripted: false });
  }
}

async function openLink(link: string, { trust }: OpenOptions): Promise<void> {
  await followLink(link);
  const { source, status } = protocolStore.getState();
  if (trust !== true || status !== 'unconfirmed' || source === null) return;
  await (await loadRunSource()).runSource(source);
  await new Promise<void>(whenIdle);
}

function followLink(link: string): Promise<void> {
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
  const { run: shown, place, embed } = current.getState();
  const now = player.getState();
  const { selected, at, playing } = now;
  const { view, isPlaying } = live.getState();
  if (place === 'live' && view) {
    return {
      place,
      link: toFullUrl(buildLiveHash() ?? ''),
      fingerprint: view.fingerprint,
      event: view.indexes.at(-1) ?? null,
      selected: null,
      at,
      playing: isPlaying,
      ...readReports(),
    };
  }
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
    ...readReports(),
  };
}

function readReports(): Pick<PageState, 'problem' | 'verdicts' | 'notices' | 'notApplied'> {
  const { run, place, problem, notices, replay } = current.getState();
  const { error } = protocolStore.getState();
  const { view } = live.getState();
  const shown = place === 'live' ? view : place === 'lab' || place === 'explore' ? run : null;
  const notApplied = shown && 'notApplied' in shown ? (shown.notApplied ?? []) : [];
  return {
    problem: problem?.sentence ?? null,
    verdicts: (shown?.verdicts ?? []).map(({ claim, outcome, sentence, code }) => {
      return { claim, outcome, sentence, ...(code && { code }) };
    }),
    notices: [
      ...(shown && replay?.same === false ? [replay.sentence] : []),
      ...(error ? [error.error] : []),
      ...notices,
    ],
    notApplied: notApplied.map(({ sentence }) => sentence),
  };
}
