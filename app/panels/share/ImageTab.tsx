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
import { useTheme, type ColourTheme } from '../../ui/controls/theme.ts';
import { Choice } from './Choice.tsx';
import { readPalette } from './image/colors.ts';
import { ImagePreview } from './ImagePreview.tsx';
import { createComparisonImage } from './image/comparison-image.ts';
import { openImageFrames } from './image/image-frames.ts';
import type { RunImage, ImageOptions } from './image/image.ts';
import { copyPng, renderPng, SCALES, renderSvg, type Scale } from './image/render.ts';
import { fileName, save } from '../../ui/page/save.ts';
import { createTopologyImage, type TopologyOptions } from './image/topology-image.ts';
import { hasTopology } from '../../session/tabs.ts';
import styles from './share.module.css';
import controls from '../../ui/style/controls.module.css';

const RANGE_LABELS = { figure: 'The figure', screen: 'This view', run: 'The whole run' } as const;
const THEME_LABELS = { light: 'Light', dark: 'Dark' } as const;

export function ImageTab({ run }: { readonly run: OpenRecording }) {
  const page = useTheme();
  const [theme, setTheme] = useState<ColourTheme>(page);
  const [choice, setChoice] = useState(() => chooseOptions(run));
  const isTopology = useStore(player, ({ show }) => show === 'topology' && hasTopology(run.trace));
  const against = useStore(current, (state) => state.against);
  const isStepOpen = useStore(player, (state) => state.step !== null);
  const image = useMemo(() => {
    const state = player.getState();
    if (isTopology) return createTopologyImage(run, state, choice);
    const frames = openImageFrames(run, against, state);
    return createComparisonImage(run, against, state, { ...choice, frames });
  }, [run, against, choice, isTopology]);
  const colors = useMemo(() => readPalette(theme), [theme]);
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
        {!isTopology && (
          <Choice
            name="Shows"
            words={isStepOpen ? { ...RANGE_LABELS, screen: 'This step' } : RANGE_LABELS}
            value={choice.of}
            onChange={(of) => setChoice({ ...choice, of })}
          />
        )}
        <Choice name="Theme" words={THEME_LABELS} value={theme} onChange={setTheme} />
        {check('title', 'Title')}
        {listSteps(run).length > 0 && check('steps', 'Steps')}
        {isTopology && check('timeline', 'Timeline')}
        {check('legend', 'Legend')}
      </div>
      <ImagePreview image={image} colors={colors} />
      <ExportButtons run={run} image={image} colors={colors} />
    </>
  );
}

/** Exports the figure, unless the user has moved to a step, a window, a moment or an event. */
function chooseOptions(run: OpenRecording): ImageOptions & Required<TopologyOptions> {
  const { at, view, selected, playing, step } = player.getState();
  const isWhole = isSameView(view, findFigureView(run)) && at >= getViewEnd(view, run.trace) - 1;
  const isAtFigure = step === null && selected === null && (playing || isWhole);
  const of = isAtFigure ? 'figure' : 'screen';
  return { of, title: true, steps: true, legend: true, timeline: getWindow(run.trace) !== null };
}

interface ExportButtonsProps {
  readonly run: OpenRecording;
  readonly image: RunImage;
  readonly colors: ReturnType<typeof readPalette>;
}

function ExportButtons({ run, image, colors }: ExportButtonsProps) {
  const [scale, setScale] = useState<Scale>('twice');
  const [status, setStatus] = useState('');
  const saveSvg = () => {
    save(
      fileName(getFileNameParts(run), 'svg'),
      new Blob([renderSvg(image, colors)], { type: 'image/svg+xml' }),
    );
    setStatus('Downloaded the SVG.');
  };
  const savePng = async () => {
    const png = await renderPng(image, colors, scale);
    if (png) save(fileName(getFileNameParts(run), 'png'), png);
    setStatus(png ? 'Downloaded the PNG.' : 'This browser cannot create an image of that size.');
  };
  const copy = async () => {
    const done = await copyPng(image, colors, scale);
    setStatus(done ? 'Copied the image.' : 'The browser blocked copying the image.');
  };
  const { button } = controls;
  return (
    <div className={styles['choices']}>
      <button type="button" className={button} onClick={saveSvg}>
        Download SVG
      </button>
      <button type="button" className={button} onClick={() => void savePng()}>
        Download PNG
      </button>
      <button type="button" className={button} onClick={() => void copy()}>
        Copy PNG
      </button>
      <Choice name="PNG size" words={SCALES} value={scale} onChange={setScale} />
      <span role="status" className={styles['hint']}>
        {status}
      </span>
    </div>
  );
}
