/**
 * Embed tab of the Share dialog. Builds an iframe snippet with a size, theme and start position.
 */
import { useRef, useState } from 'react';
import { useStore } from 'zustand';
import { writeLink, type LinkView } from '../../../sim-core/spec/link.ts';
import { withoutEdits } from '../../../sim-core/spec/spec.ts';
import { player } from '../../session/player.ts';
import { current } from '../../session/current.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { getStudentsLinks, linkToCode } from '../../model/run/students-links.ts';
import { useSize } from '../../ui/page/use-size.ts';
import { Choice } from './Choice.tsx';
import { CopyField } from './CopyField.tsx';
import { toFullUrl, buildLink } from '../../session/build-link.ts';

import { getInset } from '../../timeline/insets/inset.ts';
import styles from './share.module.css';
import { LocalAddress } from './LocalAddress.tsx';
import { useQuestionSpec } from './use-question-spec.ts';

/**
 * Frame sizes in CSS pixels. `both` is the height for two compared runs, which are stacked.
 * `question` fits the longest question above its diagram.
 */
const SIZES = {
  small: { width: 480, height: 320, both: 680, question: 940 },
  medium: { width: 720, height: 420, both: 680, question: 800 },
  large: { width: 960, height: 560, both: 820, question: 820 },
} as const;
type Size = keyof typeof SIZES | 'fill';

const SIZE_LABELS = { small: 'Small', medium: 'Medium', large: 'Large', fill: 'Fill' } as const;
const THEME_LABELS = { auto: 'Automatic', light: 'Light', dark: 'Dark' } as const;
const START_LABELS = {
  here: 'At the playhead',
  beginning: 'From the beginning',
  asking: 'With its question',
} as const;

export function EmbedTab({ run }: { readonly run: OpenRun }) {
  const [size, setSize] = useState<Size>('medium');
  const [theme, setTheme] = useState<keyof typeof THEME_LABELS>('auto');
  const [start, setStart] = useState<keyof typeof START_LABELS>('here');
  const paired = useStore(current, ({ comparedSpec }) => comparedSpec !== null);
  const isTopology = useStore(player, ({ show }) => show === 'topology');
  // Fill is previewed as Medium. An inset and the topology need the height of two diagrams.
  const { width, height, both, question } = SIZES[size === 'fill' ? 'medium' : size];
  const runHeight = paired || isTopology || getInset(run) !== null ? both : height;
  const dimensions = { width, height: start === 'asking' ? question : runHeight };
  const src = toFullUrl(buildEmbedHash(run, theme, start));
  const step = useStore(player, (state) => state.step);
  const labels = { ...START_LABELS, here: step === null ? START_LABELS.here : `At step ${step}` };
  const { asking: _, ...plainStarts } = labels;
  const starts =
    useQuestionSpec(run) || run.lesson.hasQuestion ? labels : (plainStarts as typeof labels);
  const title = `Lightcone: ${run.title}`;
  return (
    <>
      <div className={styles['choices']}>
        <Choice name="Size" words={SIZE_LABELS} value={size} onChange={setSize} />
        <Choice name="Theme" words={THEME_LABELS} value={theme} onChange={setTheme} />
        <Choice name="Start" words={starts} value={start} onChange={setStart} />
      </div>
      <CopyField
        name="Embed"
        text={buildSnippet(src, title, size === 'fill' ? null : dimensions)}
        hint={
          start === 'asking' && run.spec.interventions.length > 0
            ? 'The question is about the run without your edits.'
            : 'For slides, web pages and courses.'
        }
        rows={4}
      />
      <LocalAddress />
      <Preview src={src} size={dimensions} />
    </>
  );
}

interface PreviewProps {
  readonly src: string;
  readonly size: Dimensions;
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

function buildEmbedHash(
  run: OpenRun,
  theme: keyof typeof THEME_LABELS,
  start: keyof typeof START_LABELS,
): string {
  const { view, ...link } = buildLink(run, player.getState(), true);
  const { at: _at, time: _time, step: _step, theme: _theme, ...elsewhere } = view;
  const starts = { here: view, beginning: { ...elsewhere, time: 0 }, asking: ASKING };
  const from: LinkView = starts[start];
  const { theme: _fixed, ...unfixed } = from;
  const themed = theme === 'auto' ? unfixed : { ...from, theme };
  const students = start === 'asking' && run.lesson.hasQuestion && getStudentsLinks(run.lesson);
  if (students && students.ok) return linkToCode(students.value.code, themed);
  // An edited run has no question.
  if (start === 'asking') return writeLink({ spec: withoutEdits(link.spec), view: themed });
  return writeLink({ ...link, view: themed });
}

/** View fields that start an embed with its question. */
const ASKING: LinkView = { embed: true, ask: true };

interface Dimensions {
  readonly width: number;
  readonly height: number;
}

/** @param dimensions null if the frame fills its container */
export function buildSnippet(
  address: string,
  title: string,
  dimensions: Dimensions | null,
): string {
  const src = escapeAttribute(address);
  const name = escapeAttribute(title);
  const attributes = dimensions
    ? `width="${dimensions.width}" height="${dimensions.height}" style="border:0;max-width:100%"`
    : `style="border:0;width:100%;height:100%;min-height:320px"`;
  return `<iframe src="${src}" title="${name}" ${attributes}></iframe>`;
}

/** Escapes text for an HTML attribute. */
function escapeAttribute(text: string): string {
  return text
    .replaceAll('&', '&amp;')
    .replaceAll('"', '&quot;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;');
}
