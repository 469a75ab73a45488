/** The live screen's header: the choice of system, the verdict, the settings and sharing. */
import type { SyntheticEvent } from 'react';
import { useStore } from 'zustand';
import type { LessonCard } from '../../../sim-core/lesson/lesson.ts';
import { toFullUrl } from '../../session/build-link.ts';
import { pauseLive } from '../../session/live/controls.ts';
import { buildLiveHash, getLiveFields, live } from '../../session/live/live.ts';
import { present } from '../../session/presenting.ts';
import { Brand } from '../../ui/controls/Brand.tsx';
import { Button } from '../../ui/controls/Button.tsx';
import { ScreenIcon, SlidersIcon } from '../../ui/controls/icons.tsx';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { PopupButton, WindowButton } from '../../ui/controls/OverlayButton.tsx';
import { openPanel } from '../lab/keys/panels.ts';
import { KeyList } from './KeyList.tsx';
import { openInLab } from './lab-links.ts';
import { formatLatency, Settings } from './Settings.tsx';
import { Verdicts } from './Verdicts.tsx';
import controls from '../../ui/style/controls.module.css';
import styles from './header.module.css';
import popups from './popups.module.css';

export type ScreenMode = 'page' | 'present' | 'embed';

const LiveShare = lazyComponent(async () => (await import('./LiveShare.tsx')).LiveShare);

export function Header({ mode }: { readonly mode: ScreenMode }) {
  const title = useStore(live, ({ setup }) => setup?.lesson.title);
  const hasTabs = useStore(live, ({ systems }) => systems.length > 0 && mode !== 'embed');
  return (
    <header className={styles['header']}>
      {mode === 'page' && <Brand label="Lightcone: all lessons" />}
      <h1 className={hasTabs ? controls['hidden'] : styles['title']}>{title}, live</h1>
      {hasTabs && <Systems isPresented={mode === 'present'} />}
      <div className={styles['tools']}>
        <Verdicts />
        <SettingsButton />
        {mode === 'page' && <PageTools />}
        {mode === 'present' && <Button onClick={() => present(false)}>End</Button>}
        {mode === 'embed' && <FullPageLink />}
      </div>
    </header>
  );
}

function Systems({ isPresented }: { readonly isPresented: boolean }) {
  const systems = useStore(live, (state) => state.systems);
  const shown = useStore(live, ({ spec }) => spec?.scenario);
  return (
    <nav className={styles['systems']} aria-label="Live systems">
      {systems.map((system) => (
        <a
          key={system.id}
          href={system.id === shown ? undefined : `#/${system.id}${isPresented ? '?present' : ''}`}
          title={system.setting}
          aria-current={system.id === shown ? 'page' : undefined}
        >
          {getShortName(system)}
        </a>
      ))}
    </nav>
  );
}

/** Returns the word of the title that the id names: "KVS" for `live/kvs`. */
function getShortName({ id, title }: LessonCard): string {
  const name = id.slice(id.indexOf('/') + 1);
  const word = title.split(/\W+/).find((one) => one.toLowerCase() === name) ?? name;
  return word.replace(/^./, (letter) => letter.toUpperCase());
}

function SettingsButton() {
  const changes = useStore(live, ({ spec, setup, view }) => {
    const bugs = setup?.bugs.filter(({ id }) => spec?.variant.split('.').includes(id)).length ?? 0;
    const { loss = 0, latency = null } = view?.status.network ?? {};
    const words = [bugs > 0 && (bugs > 1 ? `${bugs} bugs` : '1 bug'), loss > 0 && `${loss}% loss`];
    return [...words, latency && `latency ${formatLatency(latency)}`].filter(Boolean).join(', ');
  });
  const children = (
    <>
      <SlidersIcon /> <span className={styles['label']}>{changes || 'Settings'}</span>
    </>
  );
  return (
    <PopupButton
      button={{
        className: controls['button'],
        'aria-label': changes ? `Settings: ${changes}` : 'Settings',
        title: 'Size, network, bugs and seed',
        'data-on': changes !== '' || undefined,
        children,
      }}
      className={popups['popup']}
      aria-label="Settings"
      align="end"
    >
      <Settings />
    </PopupButton>
  );
}

function PageTools() {
  const help = { id: 'open-help', 'aria-label': 'Help', title: 'Help and keys (?)', children: '?' };
  const hasCode = useStore(live, ({ spec }) => spec?.code !== undefined);
  return (
    <>
      {hasCode && (
        <Button title="Go live then repeats your actions" onClick={editCode}>
          Edit the code
        </Button>
      )}
      <span className={styles['wide']}>
        <Button title="Open this run in the lab" onClick={() => void openInLab()}>
          Inspect
        </Button>
      </span>
      <WindowButton button={{ ...help, className: controls['icon'] }} title="The live screen">
        <KeyList />
      </WindowButton>
      <Button aria-label="Present" title="Present (P)" onClick={() => present(true)}>
        <ScreenIcon /> <span className={styles['label']}>Present</span>
      </Button>
      <WindowButton
        button={{
          className: controls['primary'],
          children: 'Share',
          onClickCapture: () => void pauseLive(),
        }}
        title="Share this run"
      >
        <LiveShare />
      </WindowButton>
    </>
  );
}

function editCode(): void {
  openPanel('editor');
  void openInLab();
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
