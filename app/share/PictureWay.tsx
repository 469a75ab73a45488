/** Image tab of the Share dialog. Exports the diagram as SVG or PNG. */
import { useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { player } from '../session/player.ts';
import { current } from '../session/current.ts';
import { type OpenRecording, nameOf } from '../run/open-run.ts';
import { useTheme, type ColourTheme } from '../controls/theme.ts';
import { Choice } from './Choice.tsx';
import { paletteOf } from './colors.ts';
import { Canvas } from './Canvas.tsx';
import { pictureBeside } from './picture-of-pair.ts';
import type { Picture, PictureChoice } from './picture.ts';
import { copyPng, pngOf, SCALES, svgOf, type Scale } from './render.ts';
import { fileName, save } from '../page/save.ts';
import styles from './share.module.css';
import controls from '../style/controls.module.css';

const OF_WORDS = { screen: 'This view', run: 'The whole run' } as const;
const THEME_WORDS = { light: 'Light', dark: 'Dark' } as const;

export function PictureWay({ run }: { readonly run: OpenRecording }) {
  const page = useTheme();
  const [theme, setTheme] = useState<ColourTheme>(page);
  const [choice, setChoice] = useState<PictureChoice>({ of: 'screen', title: true, legend: true });
  const against = useStore(current, (state) => state.against);
  const picture = useMemo(
    () => pictureBeside(run, against, player.getState(), choice),
    [run, against, choice],
  );
  const colors = useMemo(() => paletteOf(theme), [theme]);
  const check = (what: 'title' | 'legend', words: string) => (
    <label className={styles['check']}>
      <input
        type="checkbox"
        checked={choice[what]}
        onChange={() => setChoice({ ...choice, [what]: !choice[what] })}
      />
      {words}
    </label>
  );
  return (
    <>
      <div className={styles['choices']}>
        <Choice
          name="Shows"
          words={OF_WORDS}
          value={choice.of}
          onChange={(of) => setChoice({ ...choice, of })}
        />
        <Choice name="Theme" words={THEME_WORDS} value={theme} onChange={setTheme} />
        {check('title', 'Title')}
        {check('legend', 'Legend')}
      </div>
      <Canvas picture={picture} colors={colors} />
      <Taken run={run} picture={picture} colors={colors} />
    </>
  );
}

interface TakenProps {
  readonly run: OpenRecording;
  readonly picture: Picture;
  readonly colors: ReturnType<typeof paletteOf>;
}

function Taken({ run, picture, colors }: TakenProps) {
  const [scale, setScale] = useState<Scale>('twice');
  const [told, setTold] = useState('');
  const saveSvg = () => {
    save(
      fileName(nameOf(run), 'svg'),
      new Blob([svgOf(picture, colors)], { type: 'image/svg+xml' }),
    );
    setTold('Downloaded the SVG.');
  };
  const savePng = async () => {
    const png = await pngOf(picture, colors, scale);
    if (png) save(fileName(nameOf(run), 'png'), png);
    setTold(png ? 'Downloaded the PNG.' : 'This browser cannot create an image of that size.');
  };
  const copy = async () => {
    const done = await copyPng(picture, colors, scale);
    setTold(done ? 'Copied the image.' : 'The browser blocked copying the image.');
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
        {told}
      </span>
    </div>
  );
}
