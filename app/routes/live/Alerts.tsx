/** What the live screen announces: findings, a limit and, for screen readers, the present. */
import { useState } from 'react';
import { useStore } from 'zustand';
import { formatRoundedTime, formatTime } from '../../../sim-core/base/time.ts';
import { describeVerdictFully } from '../../model/text/claim-text.ts';
import { describeTimedEvent } from '../../model/text/sentences.ts';
import type { Tone } from '../../model/text/tone.ts';
import { findVisibleEvent } from '../../session/live/controls.ts';
import { live, type LiveState } from '../../session/live/live.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { CloseIcon } from '../../ui/controls/icons.tsx';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { openInLab } from './lab-links.ts';
import { downloadRunFile } from './run-file.ts';
import { findLaterTime } from './verdicts.ts';
import controls from '../../ui/style/controls.module.css';
import styles from './live.module.css';

export function Alerts() {
  const limit = useStore(live, ({ view, refusal }) => refusal ?? view?.limit ?? null);
  return (
    <>
      {limit !== null && (
        <div role="alert" className={styles['alert']}>
          <p>{limit} Save it, or start over.</p>
          <Button onClick={downloadRunFile}>Download the run file</Button>
        </div>
      )}
      <Finding kind="violation" />
      <Finding kind="observation" />
    </>
  );
}

const TONES: Readonly<Record<'violation' | 'observation', readonly Tone[]>> = {
  violation: ['violated'],
  observation: ['observed', 'refused', 'noticed'],
};

type FindingKind = keyof typeof TONES;

/** Returns the latest finding of a kind. */
function findLatest({ run, view }: LiveState, kind: FindingKind) {
  const getTime = (claim: string) => view?.verdicts.find((one) => one.claim === claim)?.at ?? 0;
  const found = run?.verdicts.filter(({ tone }) => TONES[kind].includes(tone)) ?? [];
  const [latest] = found.toSorted((a, b) => getTime(b.claim) - getTime(a.claim));
  return latest && { ...latest, id: `${latest.claim} ${getTime(latest.claim)}` };
}

function Finding({ kind }: { readonly kind: FindingKind }) {
  const id = useStore(live, (state) => findLatest(state, kind)?.id);
  const claim = useStore(live, (state) => findLatest(state, kind)?.claim);
  const tone = useStore(live, (state) => findLatest(state, kind)?.tone);
  const words = useStore(live, (state) => {
    const verdict = findLatest(state, kind);
    if (!verdict || !state.view) return '';
    const later = findLaterTime(state.view, verdict);
    const when = later === null ? '' : `Later in this run, at ${formatRoundedTime(later)}: `;
    const text = verdict.outcome === 'violated' ? describeVerdictFully(verdict) : verdict.sentence;
    return `${when}${text}`;
  });
  const [dismissed, setDismissed] = useState<string>();
  // After an Undo, the same finding is new again.
  if (dismissed !== undefined && dismissed !== id) setDismissed(undefined);
  if (claim === undefined || id === dismissed) return null;
  return (
    <div role="alert" className={styles['alert']} data-tone={tone}>
      <p>
        <SafeText text={words} />
      </p>
      <Button look="primary" onClick={() => void openInLab({ claim })}>
        Why?
      </Button>
      <Button look="icon" aria-label={`Dismiss the ${kind}`} onClick={() => setDismissed(id)}>
        <CloseIcon />
      </Button>
    </div>
  );
}

export function Announcer() {
  const words = useStore(live, describePresent);
  return (
    <div className={controls['hidden']} role="status" aria-live="polite" data-announcer>
      {words}
    </div>
  );
}

/** A message may carry a whole record, which is too much to read aloud. */
const LONG_FIELDS = / \(.{60,}\)/;

/** Events follow each other too fast to be read while the run plays. */
function describePresent({ run, view, isPlaying }: LiveState): string {
  if (!run || !view || isPlaying) return 'Playing.';
  const event = findVisibleEvent(run.trace, Infinity);
  const sentence = event < 0 ? '' : describeTimedEvent(run.trace, event);
  const last = sentence && ` Last event: ${sentence.replace(LONG_FIELDS, '')}`;
  return `Paused at ${formatTime(view.at)}.${last}`;
}
