/**
 * Verdict chip: the most severe verdict, and whether a conflict was silent, noticed or rejected.
 * Clicking it shows the witness.
 */
import { unreachable } from '../../../sim-core/base/assert.ts';
import { count } from '../../../sim-core/base/text/format.ts';
import { isBugHidden } from '../../../sim-core/lesson/bug.ts';
import { describeSolution, splitVerdict, describeVerdict } from '../../model/text/claim-text.ts';
import { hasSpec, type OpenRecording } from '../../model/run/open-run.ts';
import type { Tone } from '../../model/text/tone.ts';
import {
  AbsentIcon,
  HoldsIcon,
  NoticedIcon,
  RefusedIcon,
  UnknownIcon,
  UntestedIcon,
  ViolatedIcon,
} from '../../ui/controls/icons.tsx';
import { showVerdict } from '../../session/navigate.ts';
import styles from './verdict-chip.module.css';

export function VerdictChip({ run }: { readonly run: OpenRecording }) {
  const worst = run.verdicts[0];
  if (!worst) return null;
  const words = getChipText(run);
  const solved = describeSolution(run);
  const alarms = run.verdicts.filter(
    ({ tone, code }) => tone === 'violated' || (tone === 'unknown' && code !== 'pending'),
  ).length;
  // Voice control needs the accessible name to contain the visible label.
  const [headline, rest] = splitVerdict(words, worst);
  const more = alarms > 1 ? ` (+${alarms - 1} more)` : '';
  const name = `${headline.replace(/^Holds: /, '')}${more}${rest}`;
  return (
    <button
      type="button"
      className={styles['verdict']}
      data-tone={worst.tone}
      title={solved ?? worst.sentence}
      aria-label={`Verdict: ${solved === null ? name : `Solved: ${name} ${solved}`}`}
      onClick={() => showVerdict(worst)}
    >
      {solved !== null && <strong className={styles['solved']}>Solved</strong>}
      <ToneIcon tone={worst.tone} />
      <span>{words}</span>
      {alarms > 1 && ` +${alarms - 1}`}
    </button>
  );
}

export function getChipText(run: OpenRecording): string {
  const summary = summariseVerdicts(run);
  const isLucky = hasSpec(run) && isBugHidden(run.lesson, run.variant, run.verdicts);
  const isSampled = isLucky && !run.trace.data.isStepwise;
  return isSampled && run.verdicts[0]?.tone === 'holds' ? `${summary} in this run` : summary;
}

/** "An update was lost", "every claim holds" or "every exercised claim holds". */
function summariseVerdicts({ verdicts, conflict, trace }: OpenRecording): string {
  const worst = verdicts[0];
  if (worst?.title) return worst.title;
  if (worst?.code === 'pending') {
    const pending = verdicts.filter(({ code }) => code === 'pending');
    return `no violation, ${count(pending.length, 'claim')} pending`;
  }
  if (worst?.tone === 'absent') return 'nothing went wrong';
  if (worst?.tone === 'untested') return 'no claim was exercised';
  if (!worst || worst.tone === 'holds') {
    // Chosen steps may end just before a violation, or avoid it.
    if (trace.data.isStepwise) return 'no violation in these steps';
    const claims = verdicts.filter(({ isObservation }) => !isObservation);
    const tested = claims.filter(({ tone }) => tone !== 'untested');
    const held = tested.filter(({ tone }) => tone === 'holds').length;
    if (held < tested.length) return `${held} of ${tested.length} claims hold`;
    // A correct protocol may give up a liveness claim, as two-phase commit does.
    const isStalled = verdicts.some(({ isLiteral, kind, tone }) => {
      return isLiteral && kind === 'eventually' && tone === 'absent';
    });
    const exercised = tested.length < claims.length ? 'exercised ' : '';
    return `every ${exercised}${isStalled ? 'safety ' : ''}claim holds`;
  }
  const words = describeVerdict(worst);
  const isSeen = worst.tone === 'violated' && conflict === 'noticed';
  return isSeen ? `${words}, and it was noticed` : words;
}

export function ToneIcon({ tone }: { readonly tone: Tone }) {
  switch (tone) {
    case 'violated':
      return <ViolatedIcon />;
    case 'unknown':
      return <UnknownIcon />;
    case 'noticed':
    case 'observed':
      return <NoticedIcon />;
    case 'refused':
      return <RefusedIcon />;
    case 'holds':
      return <HoldsIcon />;
    case 'absent':
      return <AbsentIcon />;
    case 'untested':
      return <UntestedIcon />;
    default:
      return unreachable(tone);
  }
}
