/** Lab header: lesson, variant, seed, parameters and verdict. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import type { Lesson } from '../../../../sim-core/lesson/lesson.ts';
import { findSteps } from '../../../../sim-core/run/steps.ts';
import { Breadcrumb } from '../../../ui/controls/Breadcrumb.tsx';
import { themeTitle } from '../../../session/themes.ts';
import { current } from '../../../session/current.ts';
import type { OpenRun } from '../../../model/run/open-run.ts';
import { Share } from '../../../panels/share/Share.tsx';
import { ThemeSwitch } from '../../../ui/controls/ThemeSwitch.tsx';
import { AfterDiagram } from '../../../ui/controls/AfterDiagram.tsx';
import { ChangesChip } from './ChangesChip.tsx';
import { Help } from '../keys/Help.tsx';
import { Parameters } from './Parameters.tsx';
import { SeedField } from './SeedField.tsx';
import { useMedia } from '../../../ui/page/use-media.ts';
import { VariantSwitch } from './VariantSwitch.tsx';
import { VerdictChip } from '../../../panels/verdicts/VerdictChip.tsx';
import styles from './header.module.css';

export function Header({ run }: { readonly run: OpenRun }) {
  const { lesson, spec } = run;
  const replayed = useStore(current, (state) => state.replay?.same === true);
  const chipsWidth =
    (spec.interventions.length > 0 ? CHANGES : 0) +
    (replayed ? REPLAYED : 0) +
    (run.solved === null ? 0 : SOLVED) +
    Math.max(0, CHARACTER * longestVerdict(run) - VERDICT);
  // A minimal model has no parameters.
  const hasParameters = lesson.parameters.length > 0 && !findSteps(spec)?.smallest;
  const breakpoints = useMemo(() => computeBreakpoints(lesson, chipsWidth), [lesson, chipsWidth]);
  const [tight, folded] = [useMedia(breakpoints.inOneRow), useMedia(breakpoints.sideBySide)];
  return (
    <header className={styles['header']} data-tight={tight || undefined}>
      <Breadcrumb>
        <a href="#/">{themeTitle(lesson.theme)}</a>
      </Breadcrumb>
      <h1>{lesson.title}</h1>
      <div className={styles['turns']}>
        <AfterDiagram>
          <VariantSwitch lesson={lesson} variant={spec.variant} folded={folded} />
          <SeedField seed={spec.seed} />
          {hasParameters && <Parameters lesson={lesson} spec={spec} />}
        </AfterDiagram>
      </div>
      <span className={styles['space']} />
      <div className={styles['came']}>
        <ChangesChip run={run} />
        <Replayed />
        <VerdictChip run={run} />
      </div>
      <AfterDiagram>
        <Help />
        <ThemeSwitch />
        <Share run={run} />
      </AfterDiagram>
    </header>
  );
}

/**
 * Returns the length of the lesson's longest verdict. The header reserves that much space, so that
 * the controls stay in the same row for every outcome.
 */
function longestVerdict({ lesson, trace }: OpenRun): number {
  const { happened = {} } = trace.data.guide ?? {};
  return Math.max(0, ...lesson.claims.map(({ name }) => happened[name]?.length ?? 0));
}

interface Breakpoints {
  /** Matches if the controls do not fit between the title and the verdict and need a second row. */
  readonly inOneRow: MediaQueryList;
  /** Matches if the variant buttons do not fit even in the second row. */
  readonly sideBySide: MediaQueryList;
}

/** @param chipsWidth width of the status chips beside the verdict */
function computeBreakpoints(
  { title, variants, parameters }: Lesson,
  chipsWidth: number,
): Breakpoints {
  const titles = variants.map((variant) => variant.title).join('');
  const variantsWidth = BUTTON * variants.length + CHARACTER * titles.length;
  const otherControlsWidth = parameters.length > 0 ? SEED + PARAMETERS : SEED;
  const firstRowWidth = FIXED_WIDTH + CHARACTER * title.length + chipsWidth;
  const secondRowWidth = variantsWidth + otherControlsWidth;
  const labelledWidth = secondRowWidth + (parameters.length > 0 ? PARAMETERS_LABEL : 0);
  return {
    inOneRow: matchMedia(`(width < ${firstRowWidth + secondRowWidth}px)`),
    sideBySide: matchMedia(`(width < ${secondRowWidth}px), (1080px <= width < ${labelledWidth}px)`),
  };
}

/** Approximate widths in pixels: the first row's fixed content, a button's padding, a character. */
const FIXED_WIDTH = 690;
/** The part of the fixed width that is reserved for the verdict's text. */
const VERDICT = 150;
const BUTTON = 22;
const CHARACTER = 6.8;
/** These widths include margins. */
const SEED = 160;
const PARAMETERS = 52;
/** The Parameters button has a label from 1080 px. */
const PARAMETERS_LABEL = 80;
const CHANGES = 180;
const REPLAYED = 110;
const SOLVED = 56;

/** Shows a note if the run's fingerprint matches the one in the link. */
function Replayed() {
  const replay = useStore(current, (state) => state.replay);
  if (replay?.same !== true) return null;
  return (
    <span className={styles['replayed']} title={replay.sentence}>
      replayed exactly
    </span>
  );
}
