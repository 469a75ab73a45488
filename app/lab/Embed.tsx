/** Embedded view of a run: the diagram, playback controls and a link to the full page. */
import { useEffect, type SyntheticEvent } from 'react';
import { useStore } from 'zustand';
import { Pictures } from '../compare/Pictures.tsx';
import { Section } from '../failures/Section.tsx';
import { player } from '../session/player.ts';
import { current } from '../session/current.ts';
import { toldWith, verdictWords } from '../words/claim-words.ts';
import { hasRecipe, type OpenRun, type OpenRecording } from '../run/open-run.ts';
import { addressOf, hashOf } from '../session/link-now.ts';
import { Announcer } from '../panels/notices/Announcer.tsx';
import { Banners } from '../panels/notices/Banners.tsx';
import { startKeys } from './keys/keys.ts';
import { Picture } from '../picture/Picture.tsx';
import { fetched } from '../controls/fetched.tsx';
import { Skeleton } from './Skeleton.tsx';
import { Transport } from './Transport.tsx';
import styles from './embed.module.css';

const Asked = fetched(async () => (await import('../ask/Asked.tsx')).Asked, <Skeleton />);

export function Embed({ run }: { readonly run: OpenRecording }) {
  const asking = useStore(current, (state) => state.asking);
  if (!asking || !hasRecipe(run)) return <WholeEmbed run={run} />;
  const transport = (
    <div className={styles['foot']}>
      <Transport run={run} />
      <WayOut run={run} />
    </div>
  );
  return (
    <Asked key={run.fingerprint} run={run} asking={asking} transport={transport} way="framed" />
  );
}

function WholeEmbed({ run }: { readonly run: OpenRecording }) {
  useEffect(startKeys, []);
  return (
    <div className={styles['embed']}>
      <Banners />
      <main>
        <h1 className={styles['title']}>
          {run.title}
          <Verdict run={run} />
        </h1>
        <Section name="The diagram" about={run}>
          {hasRecipe(run) ? <Pictures run={run} /> : <Picture run={run} />}
        </Section>
      </main>
      <footer className={styles['foot']}>
        <Transport run={run} />
        {hasRecipe(run) && <WayOut run={run} />}
      </footer>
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
  const told = chosen ?? worst;
  if (!told) return null;
  const [words, rest] = toldWith(verdictWords(told), told);
  return (
    <>
      <span data-tone={told.tone}>{chosen ? words : verdictWords(told)}</span>
      {chosen && <small>{rest}</small>}
    </>
  );
}

/** Link to the full page. During playback its URL is refreshed on press and on focus. */
function WayOut({ run }: { readonly run: OpenRun }) {
  const rests = useStore(player, (state) => !state.playing);
  const pending = useStore(current, (state) => state.pending !== null);
  const here = () => addressOf(hashOf(run, player.getState()));
  const renew = ({ currentTarget }: SyntheticEvent<HTMLAnchorElement>) => {
    currentTarget.href = here();
  };
  return (
    <a
      className={styles['out']}
      href={here()}
      target="_blank"
      rel="noopener"
      aria-busy={pending || !rests}
      onPointerDown={renew}
      onFocus={renew}
      onKeyDown={renew}
    >
      <span>Open in Lightcone</span> <span aria-hidden>↗</span>
    </a>
  );
}
