/** The live screen's header: the choice of system, the verdict, the settings and sharing. */
import type { SyntheticEvent } from 'react';
import { useStore } from 'zustand';
import { toFullUrl } from '../../session/build-link.ts';
import { buildLiveHash, getLiveFields, live } from '../../session/live/live.ts';
import { present } from '../../session/presenting.ts';
import { Brand } from '../../ui/controls/Brand.tsx';
import { Button } from '../../ui/controls/Button.tsx';
import { editCode, openInLab, useCanEditCode } from './lab-links.ts';
import { Verdicts } from './Verdicts.tsx';
import { Systems } from './Systems.tsx';
import { SettingsButton } from './SettingsButton.tsx';
import { More } from './More.tsx';
import { openShare } from './keys.ts';
import type { ScreenProps } from './screen.ts';
import controls from '../../ui/style/controls.module.css';
import styles from './header.module.css';

export function Header({ mode, layout }: ScreenProps) {
  const title = useStore(live, ({ setup }) => setup?.lesson.title);
  const hasTabs = useStore(live, ({ systems }) => systems.length > 0 && mode !== 'embed');
  const isPhone = layout === 'phone';
  if (mode === 'present' && !isPhone)
    return (
      <header className={controls['hidden']}>
        <h1>{title}, live</h1>
      </header>
    );
  return (
    <header className={styles['header']}>
      {mode === 'page' && <Brand label="Lightcone: all lessons" />}
      <h1 className={hasTabs ? controls['hidden'] : styles['title']}>{title}, live</h1>
      {hasTabs && mode === 'page' && <Systems />}
      <div className={styles['tools']}>
        {isPhone ? (
          <More mode={mode} layout={layout} />
        ) : (
          <>
            <Verdicts />
            <SettingsButton />
          </>
        )}
        {mode === 'page' && !isPhone && <PageTools isWide={layout === 'full'} />}
        {mode === 'present' && <Button onClick={() => present(false)}>End</Button>}
        {mode === 'embed' && <FullPageLink />}
      </div>
    </header>
  );
}

function PageTools({ isWide }: { readonly isWide: boolean }) {
  const hasCode = useCanEditCode();
  return (
    <>
      {hasCode && (
        <Button title="Go live then repeats your actions" onClick={editCode}>
          Edit the code
        </Button>
      )}
      {isWide && (
        <Button title="Open this run in the lab" onClick={() => void openInLab()}>
          Inspect
        </Button>
      )}
      <Button title="Present (P)" onClick={() => present(true)}>
        Present
      </Button>
      <Button aria-haspopup="dialog" data-framed onClick={openShare}>
        Share
      </Button>
    </>
  );
}

function buildFullPageUrl(): string {
  const { embed: _, theme: __, ...fields } = getLiveFields();
  return toFullUrl(buildLiveHash(fields) ?? '');
}

/** The URL goes stale while the run plays, so it is refreshed when the link is used. */
function FullPageLink() {
  useStore(live, ({ spec, isPlaying }) => isPlaying || spec);
  const refresh = ({ currentTarget }: SyntheticEvent<HTMLAnchorElement>) => {
    currentTarget.href = buildFullPageUrl();
  };
  return (
    <a
      className={styles['out']}
      href={buildFullPageUrl()}
      target="_blank"
      rel="noopener"
      aria-label="Open in Lightcone"
      onPointerDown={refresh}
      onKeyDown={refresh}
    >
      <span className={styles['label']}>Open in Lightcone</span> ↗
    </a>
  );
}
