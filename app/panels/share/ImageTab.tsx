/** Image tab of the Share dialog. Exports the view on the screen as SVG or PNG. */
import { useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { player } from '../../session/player.ts';
import { current } from '../../session/current.ts';
import { type OpenRecording, getFileNameParts } from '../../model/run/open-run.ts';
import { getViewEnd } from '../../model/axis/view.ts';
import { listSteps } from '../../model/figure/steps.ts';
import { getWindow } from '../../model/axis/window.ts';
import { isSameView } from '../../model/run/story-view.ts';
import { findFigureView } from '../../session/span.ts';
import { useTheme } from '../../ui/controls/theme.ts';
import { Choice } from './Choice.tsx';
import { readPalette, readPaperPalette } from './image/colors.ts';
import { ImagePreview } from './ImagePreview.tsx';
import { createComparisonImage } from './image/comparison-image.ts';
import { openImageFrames } from './image/image-frames.ts';
import { WIDTHS, type ImageOptions } from './image/image.ts';
import { createQuestionImage } from './image/question-image.ts';
import { createStepImages } from './image/step-images.ts';
import { ImageButtons } from './ImageButtons.tsx';
import type { QuestionState } from '../../model/run/question-state.ts';
import { createTopologyImage, type TopologyOptions } from './image/topology-image.ts';
import { hasTopology } from '../../session/tabs.ts';
import styles from './share.module.css';

const RANGE_LABELS = { figure: 'The figure', screen: 'This view', run: 'The whole run' } as const;
const THEME_LABELS = { light: 'Light', dark: 'Dark', paper: 'Paper' } as const;
const PAPER_HINT = 'On white, with text of at least 8 pt at a width of 16 cm.';

export interface ImageTabProps {
  readonly run: OpenRecording;
  /** The open question, whose answer the image must not reveal. */
  readonly question?: QuestionState;
}

type Options = ImageOptions & Required<TopologyOptions>;

export function ImageTab({ run, question }: ImageTabProps) {
  const [theme, setTheme] = useState<keyof typeof THEME_LABELS>(useTheme());
  const [choice, setChoice] = useState(() => chooseOptions(run));
  const { image, isTopology, createSteps } = useImage(run, question, choice);
  const isStepOpen = useStore(player, (state) => state.step !== null);
  const colors = useMemo(
    () => (theme === 'paper' ? readPaperPalette() : readPalette(theme)),
    [theme],
  );
  const hasSteps = !question && listSteps(run).length > 0;
  const chooseTheme = (next: typeof theme): void => {
    setTheme(next);
    setChoice({ ...choice, width: next === 'paper' ? WIDTHS.paper : WIDTHS.slide });
  };
  const check = (what: 'title' | 'steps' | 'legend' | 'timeline', label: string) => (
    <label className={styles['check']}>
      <input
        type="checkbox"
        checked={choice[what]}
        onChange={() => setChoice({ ...choice, [what]: !choice[what] })}
      />
      {label}
    </label>
  );
  return (
    <>
      <div className={styles['choices']}>
        {!isTopology && !question && (
          <Choice
            name="Shows"
            words={isStepOpen ? { ...RANGE_LABELS, screen: 'This step' } : RANGE_LABELS}
            value={choice.of}
            onChange={(of) => setChoice({ ...choice, of })}
          />
        )}
        <Choice name="Theme" words={THEME_LABELS} value={theme} onChange={chooseTheme} />
        {check('title', 'Title')}
        {hasSteps && check('steps', 'Steps')}
        {isTopology && check('timeline', 'Timeline')}
        {check('legend', 'Legend')}
      </div>
      {theme === 'paper' && <p className={styles['hint']}>{PAPER_HINT}</p>}
      <ImagePreview image={image} colors={colors} />
      <ImageButtons
        name={question ? [question.whole.lesson.title, 'question'] : getFileNameParts(run)}
        image={image}
        colors={colors}
        createSteps={hasSteps && !isTopology ? createSteps : null}
      />
    </>
  );
}

function useImage(run: OpenRecording, question: QuestionState | undefined, choice: Options) {
  const isTopology = useStore(player, ({ show }) => show === 'topology' && hasTopology(run.trace));
  const against = useStore(current, (state) => state.against);
  const image = useMemo(() => {
    if (question) return createQuestionImage(question, choice);
    const state = player.getState();
    if (isTopology) return createTopologyImage(run, state, choice);
    const frames = openImageFrames(run, against, state, choice.width);
    return createComparisonImage(run, against, state, { ...choice, frames });
  }, [run, question, against, choice, isTopology]);
  const createSteps = (changes?: Partial<ImageOptions>) =>
    createStepImages(run, against, player.getState(), { ...choice, ...changes });
  return { image, isTopology, createSteps };
}

/** Exports the figure, unless the user has moved to a step, a window, a moment or an event. */
function chooseOptions(run: OpenRecording): Options {
  const { at, view, selected, playing, step } = player.getState();
  const isWhole = isSameView(view, findFigureView(run)) && at >= getViewEnd(view, run.trace) - 1;
  const isAtFigure = step === null && selected === null && (playing || isWhole);
  const of = isAtFigure ? 'figure' : 'screen';
  return {
    of,
    width: WIDTHS.slide,
    title: true,
    steps: true,
    legend: true,
    timeline: getWindow(run.trace) !== null,
  };
}
