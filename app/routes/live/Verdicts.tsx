/** The live run's verdict chip. It opens the list of claims, and the ways to study the run. */
import { useStore } from 'zustand';
import { CORRECT } from '../../../sim-core/lesson/live.ts';
import { formatClaimName, labelVerdict } from '../../model/text/claim-text.ts';
import type { DisplayVerdict } from '../../model/text/tone.ts';
import { ToneIcon } from '../../panels/verdicts/VerdictChip.tsx';
import { live, type LiveState } from '../../session/live/live.ts';
import { seedAfter } from '../../session/seeds.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { PopupButton } from '../../ui/controls/OverlayButton.tsx';
import { SafeText } from '../../ui/controls/SafeText.tsx';
import { openInExplore, openInLab } from './lab-links.ts';
import { isAlarm, isPending, summariseRun } from './verdicts.ts';
import chip from '../../panels/verdicts/verdict-chip.module.css';
import styles from './popups.module.css';
import { hidesVerdicts } from '../../session/course.ts';

function summarise({ run, view, spec }: LiveState) {
  return run && view && summariseRun(run, view, spec?.open === true);
}

export function Verdicts() {
  const tone = useStore(live, (state) => summarise(state)?.tone ?? 'holds');
  const words = useStore(live, (state) => summarise(state)?.words ?? '');
  const isHidden = useStore(live, ({ spec }) => spec !== null && hidesVerdicts(spec));
  if (isHidden) return null;
  const children = (
    <>
      <ToneIcon tone={tone} />
      <span>{words}</span>
    </>
  );
  const button = { className: chip['verdict'], 'data-tone': tone, children };
  return (
    <PopupButton
      button={{ ...button, 'aria-label': `Verdict: ${words}` }}
      className={styles['popup']}
      aria-label="Verdicts"
      align="end"
    >
      <VerdictList />
    </PopupButton>
  );
}

function VerdictList() {
  const { run, spec, setup } = useStore(live);
  if (!run || !spec || !setup) return null;
  const violated = run.verdicts.find(({ tone }) => tone === 'violated');
  const hasFix = spec.variant !== CORRECT && setup.bugs.length > 0;
  const alarms = run.verdicts.filter(isAlarm);
  return (
    <>
      <div className={styles['buttons']}>
        <Button onClick={() => void openInLab()}>Inspect</Button>
        {hasFix && (
          <Button onClick={() => void openInLab({ against: { variant: CORRECT } })}>
            Compare without the bugs
          </Button>
        )}
        <Button onClick={() => void openInLab({ against: { seed: seedAfter(spec.seed) } })}>
          Compare with another seed
        </Button>
        {violated && <Button onClick={() => void openInExplore(violated.claim)}>Shrink</Button>}
      </div>
      <ul className={styles['verdicts']} aria-label="Claims">
        {[...alarms, ...run.verdicts.filter((one) => !isAlarm(one))].map((verdict) => (
          <Row key={verdict.claim} verdict={verdict} isOpen={spec.open === true} />
        ))}
      </ul>
      {run.verdicts.some(isPending) && (
        <p className={styles['hint']}>
          A pending claim depends on work that is not done yet. Finish decides it.
        </p>
      )}
    </>
  );
}

/** An unexercised claim is named by what should hold, because its bad event would alarm. */
function labelRow(verdict: DisplayVerdict): readonly [outcome: string, claim: string] {
  if (verdict.tone !== 'untested') return labelVerdict(verdict);
  const [outcome, name] = labelVerdict({ ...verdict, tone: 'holds' });
  return [outcome === 'not observed' ? outcome : 'nothing to check', name];
}

function Row({ verdict, isOpen }: { readonly verdict: DisplayVerdict; readonly isOpen: boolean }) {
  const { claim, sentence } = verdict;
  const tone = isPending(verdict) ? 'untested' : verdict.tone;
  const [outcome, name] = isPending(verdict)
    ? ['pending', formatClaimName(verdict)]
    : labelRow(verdict);
  const soFar = `${outcome === 'happened' ? 'holds' : outcome} so far`;
  return (
    <li data-tone={tone}>
      <ToneIcon tone={tone} />
      <p>
        {name}: <b>{isOpen && tone === 'holds' ? soFar : outcome}</b>
        {isAlarm(verdict) && (
          <small>
            <SafeText text={sentence} />
          </small>
        )}
      </p>
      {isAlarm(verdict) && <Button onClick={() => void openInLab({ claim })}>Why?</Button>}
    </li>
  );
}
