/**
 * The caption on the screen. While the run plays, a caption stays until it can have been read, and
 * then gives way to the latest. A pause, a rewind and an action show the present caption at once.
 * A lesson's story is never skipped: the clock waits for each of its sentences.
 */
import type { Caption, CaptionText } from '../../../sim-core/run/live/captions/caption.ts';
import { createStore, onReset } from '../../ui/page/state.ts';
import { live } from './live.ts';

interface ShownCaption {
  /** Null stands for the system's introduction. */
  readonly caption: Caption | null;
  /** True for the first caption of a run that has replaced the user's own. */
  readonly isNewRun: boolean;
}

export const shownCaption = createStore<ShownCaption>(() => ({ caption: null, isNewRun: false }));

/** In real milliseconds. */
const READING = { perCharacter: 30, least: 2000, most: 4000, intro: 6000 };

/** Runs while the user reads. */
let timer: ReturnType<typeof setTimeout> | undefined;
/** The id of the latest caption that was shown or skipped. */
let passed = -1;
onReset(stopReading);

live.subscribe(({ view, spec, setup, isPlaying }, before) => {
  if (view === before.view && isPlaying === before.isPlaying) return;
  const isSameRun = setup === before.setup && spec?.interventions === before.spec?.interventions;
  if (isPlaying && isSameRun) showLatest();
  else skipReading();
});

/** A new run starts with the introduction, which is briefer if its link starts a race. */
export function showIntro(): void {
  const isRace = (live.getState().spec?.interventions.length ?? 0) > 1;
  passed = -1;
  show(null, isRace ? READING.most : READING.intro);
}

export function findUnreadBeat(): Caption | undefined {
  const { view, speed } = live.getState();
  if (speed > 1) return undefined;
  return view?.narration.history.find(({ id, isBeat }) => isBeat && id > passed);
}

export function skipReading(): void {
  passed = findLatestId();
  stopReading();
  showLatest();
}

function showLatest(): void {
  const beat = findUnreadBeat();
  if (timer === undefined) passed = beat?.id ?? findLatestId();
  const latest = beat ?? live.getState().view?.narration.current ?? null;
  const { caption } = shownCaption.getState();
  if (!beat && JSON.stringify(latest) === JSON.stringify(caption)) return;
  if (timer === undefined) show(latest, latest ? getReadingTime(latest) : 0);
  // A count in the reason must agree with the pictures.
  else if (latest?.text === caption?.text) shownCaption.setState({ caption: latest });
}

function findLatestId(): number {
  const history = live.getState().view?.narration.history ?? [];
  return Math.max(-1, ...history.map(({ id }) => id));
}

function show(caption: Caption | null, duration: number): void {
  stopReading();
  shownCaption.setState({ caption, isNewRun: false });
  timer = setTimeout(() => {
    stopReading();
    if (live.getState().isPlaying) showLatest();
  }, duration);
}

function stopReading(): void {
  clearTimeout(timer);
  timer = undefined;
}

function getReadingTime({ text, reason }: CaptionText): number {
  const { perCharacter, least, most } = READING;
  return Math.max(least, Math.min(most, (text.length + reason.length) * perCharacter));
}
