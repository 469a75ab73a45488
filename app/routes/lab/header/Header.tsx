/** Lab header: lesson, variant, settings and verdict. It is one row, except on a narrow screen. */
import { useMemo, type CSSProperties } from 'react';
import { useStore } from 'zustand';
import { isBuggy, isBugHidden } from '../../../../sim-core/lesson/bug.ts';
import type { Lesson, Variant } from '../../../../sim-core/lesson/lesson.ts';
import { isLiveSpec } from '../../../../sim-core/lesson/live.ts';
import { findSteps } from '../../../../sim-core/spec/steps.ts';
import { Breadcrumb } from '../../../ui/controls/Breadcrumb.tsx';
import { themeTitle } from '../../../session/themes.ts';
import { current } from '../../../session/current.ts';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { AfterDiagram } from '../../../ui/controls/AfterDiagram.tsx';
import { listFeaturedVariants } from './featured-variants.ts';
import { NARROW, PHONE, useMedia } from '../../../ui/page/use-media.ts';
import { getChipText, VerdictChip } from '../../../panels/verdicts/VerdictChip.tsx';
import { lazyComponent } from '../../../ui/controls/lazy-component.tsx';
import styles from './header.module.css';

const fetchControls = () => import('./HeaderControls.tsx');
const RunControls = lazyComponent(async () => (await fetchControls()).RunControls, null);
const HelpAndShare = lazyComponent(async () => (await fetchControls()).HelpAndShare, null);
const ChangesChip = lazyComponent(
  async () => (await import('./ChangesChip.tsx')).ChangesChip,
  null,
);
const ShowBugButton = lazyComponent(
  async () => (await import('../../../panels/verdicts/ShowBugButton.tsx')).ShowBugButton,
  null,
);

export function Header({ run }: { readonly run: OpenRun }) {
  const { lesson, spec } = run;
  const replayed = useStore(current, (state) => state.replay?.same === true);
  const isChallenge = useStore(current, (state) => state.challenge !== null);
  const isLive = isLiveSpec(spec) && findSteps(spec) === null;
  const offersBug = !isChallenge && !isLive && spec.interventions.length === 0;
  const statusWidth = measureStatus(run, { replayed, offersBug });
  const fits = useMemo(() => computeBreakpoints(lesson, statusWidth), [lesson, statusWidth]);
  const narrow = useMedia(NARROW);
  const phone = useMedia(PHONE);
  const fitsAll = useMedia(fits.all);
  const fitsPair = useMedia(fits.pair);
  const fitsShortened = useMedia(fits.shortenedPair);
  const fitsTopic = useMedia(fits.topic);
  const tight = narrow && !fitsPair;
  const hasButtons = tight ? !phone : fitsShortened;
  const buttons = lesson.variants.length <= 3 && fitsAll ? 'all' : 'pair';
  return (
    <header
      className={styles['header']}
      data-tight={tight || undefined}
      data-brief={!fitsTopic || undefined}
      style={{ '--status': `${statusWidth}px` } as CSSProperties}
    >
      <Breadcrumb>
        <span className={styles['topic']}>{themeTitle(lesson.theme)}</span>
      </Breadcrumb>
      <h1>{lesson.title}</h1>
      <div className={styles['turns']}>
        <AfterDiagram>
          <RunControls run={run} form={hasButtons ? buttons : 'select'} />
        </AfterDiagram>
      </div>
      <div className={styles['came']}>
        {spec.interventions.length > 0 && <ChangesChip run={run} />}
        <Replayed />
        <VerdictChip run={run} />
        {offersBug && <ShowBugButton run={run} />}
      </div>
      <AfterDiagram>
        <HelpAndShare run={run} />
      </AfterDiagram>
    </header>
  );
}

type Chips = Readonly<Record<'replayed' | 'offersBug', boolean>>;

/** Returns the width of the verdict with the chips and buttons beside it. */
function measureStatus(run: OpenRun, { replayed, offersBug }: Chips): number {
  const chips = (run.spec.interventions.length > 0 ? CHANGES : 0) + (replayed ? REPLAYED : 0);
  const bug = offersBug && isBugHidden(run.lesson, run.variant, run.verdicts) ? SHOW_BUG : 0;
  // A long verdict takes two lines beside the chips.
  const halved = VERDICT_PADDING + CHARACTER * (getChipText(run).length / 2 + LONG_WORD);
  const besideChips = chips > 0 ? chips + bug + Math.max(SHORT_VERDICT, halved) : 0;
  return Math.max(measureVerdict(run), SHORT_VERDICT, besideChips);
}

/**
 * Returns the width of the lesson's longest verdict. The header reserves that much space, so that
 * the controls stay in place for every outcome.
 */
function measureVerdict({ lesson, trace }: OpenRun): number {
  const { happened = {} } = trace.data.guide ?? {};
  const longest = Math.max(0, ...lesson.claims.map(({ name }) => happened[name]?.length ?? 0));
  const hasBug = lesson.variants.some((variant) => isBuggy(lesson, variant));
  return hasBug ? LONG_VERDICT : Math.min(LONG_VERDICT, VERDICT_PADDING + CHARACTER * longest);
}

/** Each query matches if one row has room for its subject. */
function computeBreakpoints(lesson: Lesson, statusWidth: number) {
  const { title, variants } = lesson;
  const rest = FIXED_WIDTH + TITLE_CHARACTER * title.length + statusWidth;
  const menu = variants.length > 2 ? MENU : 0;
  const pair = measureButtons(listFeaturedVariants(lesson, ''));
  const all = variants.length <= 3 ? measureButtons(variants) : pair + menu;
  const topic = BRAND + CHARACTER * themeTitle(lesson.theme).length;
  const from = (width: number) => matchMedia(`(width >= ${rest + width}px)`);
  return {
    shortenedPair: from(Math.min(pair, SHORTEST_PAIR) + menu),
    pair: from(pair + menu),
    all: from(all),
    topic: from(all + topic),
  };
}

function measureButtons(variants: readonly Variant[]): number {
  return variants.reduce((sum, { title }) => sum + BUTTON + CHARACTER * title.length, 0);
}

/** Approximate widths in pixels, with margins. The fixed width has the logo and three buttons. */
const FIXED_WIDTH = 310;
const CHARACTER = 6.5;
const TITLE_CHARACTER = 7.2;
const BUTTON = 22;
const MENU = 78;
const BRAND = 120;
/** Below this width, the titles of two variants are cut off too early to tell them apart. */
const SHORTEST_PAIR = 280;
const VERDICT_PADDING = 60;
/** A line breaks between words, so it may have this many characters more than half of the text. */
const LONG_WORD = 5;
const SHORT_VERDICT = 170;
/** This is also enough for a short verdict beside “Show the bug”. */
const LONG_VERDICT = 340;
const CHANGES = 180;
const REPLAYED = 110;
const SHOW_BUG = 140;

/** Shows a note if the run's fingerprint matches the one in the link. */
function Replayed() {
  const replay = useStore(current, (state) => state.replay);
  if (replay?.same !== true) return null;
  return (
    <span className={styles['replayed']} title={(replay.correction ?? replay).sentence}>
      {replay.isPartial ? 'same events' : 'replayed exactly'}
    </span>
  );
}
