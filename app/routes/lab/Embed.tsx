/** Embedded run: its view and actions, playback controls and a link to the full page. */
import { useEffect, useState, type SyntheticEvent } from 'react';
import { useStore } from 'zustand';
import { player } from '../../session/player.ts';
import { current } from '../../session/current.ts';
import { splitVerdict, describeVerdict } from '../../model/text/claim-text.ts';
import { hasSpec, type OpenRun, type OpenRecording } from '../../model/run/open-run.ts';
import { toFullUrl, buildHash } from '../../session/build-link.ts';
import { Announcer } from '../../panels/notices/Announcer.tsx';
import { Banners } from '../../panels/notices/Banners.tsx';
import { StepList } from '../../panels/story/StepList.tsx';
import { getStorySteps } from '../../model/figure/steps.ts';
import { useMedia } from '../../ui/page/use-media.ts';
import { KEYS, startKeys } from './keys/keys.ts';
import { EditMenus } from './diagram/DiagramOverlay.tsx';
import { UndoChip } from './header/ChangesChip.tsx';
import { MainView } from './MainView.tsx';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { Skeleton } from './Skeleton.tsx';
import { Transport } from './transport/Transport.tsx';
import controls from '../../ui/style/controls.module.css';
import styles from './embed.module.css';

const QuestionView = lazyComponent(
  async () => (await import('../ask/PredictionView.tsx')).PredictionView,
  <Skeleton />,
);

export function Embed({ run }: { readonly run: OpenRecording }) {
  const asking = useStore(current, (state) => state.asking);
  if (!asking || !hasSpec(run)) return <EmbeddedRun run={run} />;
  return <QuestionView key={asking.whole.fingerprint} run={run} asking={asking} mode="framed" />;
}

/** A frame with room for the steps beside the diagram or below it. */
const FITS_STEPS = matchMedia('(width >= 900px) and (height >= 400px), (height >= 720px)');

/** The command palette is about the lab's panels. */
const EMBED_KEYS = KEYS.filter(({ keys }) => !keys.includes('ctrl+k'));

function EmbeddedRun({ run }: { readonly run: OpenRecording }) {
  useEffect(() => startKeys(EMBED_KEYS), []);
  const fitsSteps = useMedia(FITS_STEPS);
  const [choice, setChoice] = useState<boolean | null>(null);
  const showsSteps = choice ?? fitsSteps;
  return (
    <div className={styles['embed']}>
      <Banners />
      <main>
        <h1 className={styles['title']}>
          {run.title}
          <Verdict run={run} />
        </h1>
        <MainView run={run} />
        {showsSteps && <StepList run={run} />}
      </main>
      <footer className={styles['foot']}>
        <Transport run={run} />
        {getStorySteps(run).length > 0 && (
          <button
            type="button"
            className={`${controls['button']} ${styles['steps']}`}
            aria-expanded={showsSteps}
            onClick={() => setChoice(!showsSteps)}
          >
            Steps
          </button>
        )}
        {hasSpec(run) && <UndoChip run={run} />}
        {hasSpec(run) && <OpenInLightcone run={run} />}
      </footer>
      <EditMenus run={run} />
      <Announcer run={run} />
    </div>
  );
}

/**
 * Shows the verdict of the selected claim with its explanation, or else the most severe verdict.
 */
function Verdict({ run }: { readonly run: OpenRecording }) {
  const claim = useStore(player, (state) => state.claim);
  const chosen = run.verdicts.find((verdict) => verdict.claim === claim);
  const worst = run.verdicts[0];
  if (!chosen && worst?.tone === 'holds') return null;
  const shown = chosen ?? worst;
  if (!shown) return null;
  const [words, rest] = splitVerdict(describeVerdict(shown), shown);
  return (
    <>
      <span data-tone={shown.tone}>{chosen ? words : describeVerdict(shown)}</span>
      {chosen && <small>{rest}</small>}
    </>
  );
}

/**
 * Link to the full page. Its URL goes stale during playback, so it is refreshed when the link is
 * pressed or focused.
 */
function OpenInLightcone({ run }: { readonly run: OpenRun }) {
  const isPaused = useStore(player, (state) => !state.playing);
  const pending = useStore(current, (state) => state.pending !== null);
  const currentUrl = () => toFullUrl(buildHash(run, player.getState()));
  const refreshHref = ({ currentTarget }: SyntheticEvent<HTMLAnchorElement>) => {
    currentTarget.href = currentUrl();
  };
  return (
    <a
      className={styles['out']}
      href={currentUrl()}
      target="_blank"
      rel="noopener"
      aria-busy={pending || !isPaused}
      onPointerDown={refreshHref}
      onFocus={refreshHref}
      onKeyDown={refreshHref}
    >
      <span>Open in Lightcone</span> <span aria-hidden>↗</span>
    </a>
  );
}
