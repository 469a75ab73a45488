/** Presentation mode: the chosen view and its actions, with the current story step below it. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { lazyComponent } from '../../ui/controls/lazy-component.tsx';
import { Section } from '../../ui/failures/Section.tsx';
import { keyName } from '../../ui/page/key-name.ts';
import { Banners } from '../../panels/notices/Banners.tsx';
import { Prose } from '../../panels/story/Prose.tsx';
import { Stepper } from '../../panels/stepper/Stepper.tsx';
import { StepperBar } from '../../panels/stepper/StepperBar.tsx';
import { closeMenu, editorStore } from '../../panels/editing/editor-state.ts';
import { Announcer } from '../../panels/notices/Announcer.tsx';
import { current } from '../../session/current.ts';
import { player } from '../../session/player.ts';
import { EditMenus } from './diagram/DiagramOverlay.tsx';
import { UndoChip } from './header/ChangesChip.tsx';
import { EDIT_KEYS, startKeys } from './keys/keys.ts';
import { MainView } from './MainView.tsx';
import { Transport } from './transport/Transport.tsx';
import type { OpenRun } from '../../model/run/open-run.ts';
import { togglePlay } from '../../session/navigate.ts';
import { present, presenting } from '../../session/presenting.ts';
import { hasChangingMembers } from '../../model/trace-index/logs/members.ts';
import { Button } from '../../ui/controls/Button.tsx';
import styles from './presented.module.css';
import {
  checkSlide,
  findNextMove,
  getTextSlide,
  goBack,
  goForward,
} from '../../panels/stepper/slides.ts';

const Majorities = lazyComponent(
  async () => (await import('../../panels/systems/raft/MajoritiesPanel.tsx')).ProjectedMajorities,
  null,
);

const PinnedChart = lazyComponent(
  async () => (await import('../../panels/inspector/machine/MachineSection.tsx')).PinnedChart,
  null,
);

const PairStepper = lazyComponent(
  async () => (await import('../../panels/compare/PairStepper.tsx')).PairStepper,
  null,
);

export function Presentation({ run }: { readonly run: OpenRun }) {
  useEffect(() => listenForSlideKeys(run), [run]);
  useEffect(() => startKeys(EDIT_KEYS), []);
  const isTopology = useStore(player, ({ show }) => show === 'topology');
  const isComparing = useStore(current, ({ comparedSpec }) => comparedSpec !== null);
  const pinned = useStore(player, ({ lane, isPinned }) => (isPinned ? lane : null));
  return (
    <div className={styles['presented']}>
      <Banners />
      <header>
        <h1>{run.lesson.question}</h1>
        <UndoChip run={run} />
      </header>
      <main>
        <MainView run={run} />
        {pinned !== null && (
          <div className={styles['chart']}>
            <Section name="The state machine" about={run}>
              <PinnedChart run={run} lane={pinned} />
            </Section>
          </div>
        )}
        {pinned === null && !isTopology && !isComparing && hasChangingMembers(run.trace) && (
          <Section name="The majorities" about={run}>
            <Majorities run={run} />
          </Section>
        )}
      </main>
      <footer>
        {isTopology && <Transport run={run} isBrief />}
        <SlideStepper run={run} />
      </footer>
      <EditMenus run={run} />
      <Announcer run={run} />
    </div>
  );
}

function SlideStepper({ run }: { readonly run: OpenRun }) {
  const state = useStore(presenting);
  useEffect(() => checkSlide(run), [run, state]);
  const isComparing = useStore(current, ({ comparedSpec }) => comparedSpec !== null);
  const slide = getTextSlide(run, state);
  const next = { label: findNextMove(run, state).label, go: () => goForward(run) };
  const onBack = (): void => goBack(run);
  const end = <Button onClick={() => present(false)}>End</Button>;
  if (!slide) {
    const onBefore = state.fixes ? onBack : undefined;
    const RunStepper = isComparing ? PairStepper : Stepper;
    return <RunStepper run={run} after={next} onBefore={onBefore} isPrimary end={end} />;
  }
  const text = slide.isPlain ? slide.text : <Prose text={slide.text} />;
  return (
    <StepperBar position="" onBack={onBack} next={next} isPrimary end={end}>
      <p data-text>
        <strong>{slide.title}</strong> {text} {slide.href && <a href={slide.href}>Open it</a>}
      </p>
    </StepperBar>
  );
}

const KEYS: Readonly<Record<string, (run: OpenRun) => void>> = {
  n: goForward,
  pagedown: goForward,
  arrowright: goForward,
  pageup: goBack,
  arrowleft: goBack,
  ' ': () => togglePlay(),
  escape: () => present(false),
};

/** The keys of a remote, which close an open menu. The menu needs the others. */
const CLICKER_KEYS = ['n', 'pagedown', 'pageup'];

/**
 * Handles the standard slide and clicker keys until the returned function is called. They come
 * before the focused control's, because a node that was just clicked would take the arrow keys.
 */
function listenForSlideKeys(run: OpenRun): () => void {
  const listening = new AbortController();
  const onKeyDown = (event: KeyboardEvent): void => {
    const name = keyName(event);
    const activatesButton = name === ' ' && event.target instanceof HTMLButtonElement;
    const isInMenu = document.querySelector('[role="menu"], [role="dialog"]') !== null;
    const act = KEYS[name];
    if (!act || activatesButton || (isInMenu && !CLICKER_KEYS.includes(name))) return;
    event.preventDefault();
    event.stopPropagation();
    editorStore.setState(closeMenu);
    act(run);
  };
  addEventListener('keydown', onKeyDown, { capture: true, signal: listening.signal });
  return () => listening.abort();
}
