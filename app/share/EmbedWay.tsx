/**
 * Embed tab of the Share dialog. Builds an iframe snippet with a size, theme and start position.
 */
import { useRef, useState } from 'react';
import { useStore } from 'zustand';
import { writeLink, type LinkView } from '../../sim-core/run/link.ts';
import { player } from '../session/player.ts';
import { current } from '../session/current.ts';
import type { OpenRun } from '../run/open-run.ts';
import { useSize } from '../page/use-size.ts';
import { Choice } from './Choice.tsx';
import { Copied } from './Copied.tsx';
import { addressOf, linkOf } from '../session/link-now.ts';

import styles from './share.module.css';

/** Frame sizes in CSS pixels. `both` is the height for two compared runs, which are stacked. */
const SIZES = {
  small: { width: 480, height: 320, both: 680 },
  medium: { width: 720, height: 420, both: 680 },
  large: { width: 960, height: 560, both: 820 },
} as const;
type Size = keyof typeof SIZES | 'fill';

const SIZE_WORDS = { small: 'Small', medium: 'Medium', large: 'Large', fill: 'Fill' } as const;
const THEME_WORDS = { auto: 'Automatic', light: 'Light', dark: 'Dark' } as const;
const START_WORDS = {
  here: 'At the playhead',
  beginning: 'From the beginning',
  asking: 'With its question',
} as const;

export function EmbedWay({ run }: { readonly run: OpenRun }) {
  const [size, setSize] = useState<Size>('medium');
  const [theme, setTheme] = useState<keyof typeof THEME_WORDS>('auto');
  const [start, setStart] = useState<keyof typeof START_WORDS>('here');
  const paired = useStore(current, ({ comparedSpec }) => comparedSpec !== null);
  // A filling frame is previewed at medium size. A question needs the height of two diagrams.
  const isHigh = paired || start === 'asking';
  const measures = measuresOf(SIZES[size === 'fill' ? 'medium' : size], isHigh);
  const src = addressOf(framedHash(run, theme, start));
  const title = `Lightcone: ${run.title}`;
  return (
    <>
      <div className={styles['choices']}>
        <Choice name="Size" words={SIZE_WORDS} value={size} onChange={setSize} />
        <Choice name="Theme" words={THEME_WORDS} value={theme} onChange={setTheme} />
        <Choice name="Start" words={START_WORDS} value={start} onChange={setStart} />
      </div>
      <Copied
        name="Embed"
        text={snippetOf(src, title, size === 'fill' ? null : measures)}
        hint="For slides, web pages and courses."
        rows={4}
      />
      <Preview src={src} size={measures} />
    </>
  );
}

interface PreviewProps {
  readonly src: string;
  readonly size: Measures;
}

/** Live preview of the frame, scaled down to fit. */
function Preview({ src, size: { width, height } }: PreviewProps) {
  const box = useRef<HTMLDivElement>(null);
  const room = useSize(box)?.width ?? 0;
  const scale = Math.min(1, room / width);
  return (
    <div ref={box} className={styles['preview']} style={{ height: height * scale }}>
      <iframe key={src} src={src} title="Preview" style={{ width, height, scale }} />
    </div>
  );
}

function framedHash(
  run: OpenRun,
  theme: keyof typeof THEME_WORDS,
  start: keyof typeof START_WORDS,
): string {
  const { view, ...link } = linkOf(run, player.getState(), true);
  const { at: _at, time: _time, theme: _theme, ...elsewhere } = view;
  const starts = { here: view, beginning: { ...elsewhere, time: 0 }, asking: ASKING };
  const from: LinkView = starts[start];
  const { theme: _fixed, ...unfixed } = from;
  return writeLink({ ...link, view: theme === 'auto' ? unfixed : { ...from, theme } });
}

/** An edited run has no question, so it is shown directly. */
const ASKING: LinkView = { embed: true, ask: true };

interface Measures {
  readonly width: number;
  readonly height: number;
}

function measuresOf(
  { width, height, both }: (typeof SIZES)[keyof typeof SIZES],
  isHigh: boolean,
): Measures {
  return { width, height: isHigh ? both : height };
}

/** @param measures null if the frame fills its container */
function snippetOf(address: string, title: string, measures: Measures | null): string {
  const [src, name] = [inQuotes(address), inQuotes(title)];
  const look = measures
    ? `width="${measures.width}" height="${measures.height}" style="border:0;max-width:100%"`
    : `style="border:0;width:100%;height:100%;min-height:320px"`;
  return `<iframe src="${src}" title="${name}" ${look}></iframe>`;
}

/** Escapes text for an HTML attribute. */
function inQuotes(text: string): string {
  return text
    .replaceAll('&', '&amp;')
    .replaceAll('"', '&quot;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;');
}
