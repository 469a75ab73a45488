/** The bar below the live screen: playback, the console and the actions on the whole run. */
import { useStore } from 'zustand';
import { stepBackLive, stepLive, undoLive } from '../../session/live/controls.ts';
import { live } from '../../session/live/live.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { BackIcon, ForwardIcon, PauseIcon, PlayIcon } from '../../ui/controls/icons.tsx';
import { releaseFocus } from '../../ui/page/leave-focus.ts';
import { togglePlay } from './keys.ts';
import { Speed } from './Speed.tsx';
import { Scrubber } from './Scrubber.tsx';
import { capitalise } from '../../../sim-core/base/text/format.ts';
import { acting, locate, openMenu } from '../../panels/live/acting.ts';
import { Console } from '../../panels/live/Console.tsx';
import { buildPartitionMenu } from '../../panels/live/menus.ts';
import { present } from '../../session/presenting.ts';
import { NextSteps } from './NextSteps.tsx';
import { More } from './More.tsx';
import { choosePicture, findSubject, screen, type ScreenProps } from './screen.ts';
import styles from './transport.module.css';

export function Transport({ mode, layout }: ScreenProps) {
  const showsConsole = useStore(acting, (state) => state.showsConsole);
  const isPhone = layout === 'phone';
  return (
    <div
      role="group"
      aria-label="Playback"
      className={styles['transport']}
      onMouseDown={releaseFocus}
    >
      {!isPhone && mode !== 'present' && (
        <Button aria-label="Step back" title="Step back (←)" onClick={() => void stepBackLive()}>
          <BackIcon />
        </Button>
      )}
      <PlayButton />
      <Button title="Step (→)" onClick={() => void stepLive()}>
        <ForwardIcon /> <span className={styles['word']}>Step</span>
      </Button>
      {layout === 'full' && <Speed />}
      {!isPhone && <Scrubber />}
      {!isPhone && (layout !== 'pair' || showsConsole) && (
        <div className={styles['console']}>
          <Console />
        </div>
      )}
      <section className={styles['actions']} aria-label="Actions">
        {!isPhone && (
          <Button
            aria-haspopup="menu"
            onClick={(click) => openMenu(buildPartitionMenu, locate(click))}
          >
            Partition
          </Button>
        )}
        {layout === 'pair' && <SwapButton />}
        <UndoButton />
        {!isPhone && <More mode={mode} layout={layout} />}
        {!isPhone && mode === 'present' && <Button onClick={() => present(false)}>End</Button>}
      </section>
      {isPhone && <NextSteps isBrief />}
    </div>
  );
}

function PlayButton() {
  const isPlaying = useStore(live, (state) => state.isPlaying);
  const name = isPlaying ? 'Pause' : 'Play';
  return (
    <button type="button" className={styles['play']} title={`${name} (Space)`} onClick={togglePlay}>
      {isPlaying ? <PauseIcon /> : <PlayIcon />} <span className={styles['word']}>{name}</span>
    </button>
  );
}

function SwapButton() {
  const isSwapped = useStore(screen, (state) => state.isSwapped);
  const other = choosePicture(useStore(live, findSubject), !isSwapped);
  const swap = (): void => {
    screen.setState({ isSwapped: !isSwapped });
    // A statechart would cover the picture.
    acting.setState({ lane: null });
  };
  return (
    <Button title={`Show the ${other}`} onClick={swap}>
      {capitalise(other)}
    </Button>
  );
}

/** A button with `disabled` would lose the focus after the last Undo. */
function UndoButton() {
  const canUndo = useStore(live, ({ undo, spec }) => undo.length > 0 || !!spec?.interventions[0]);
  return (
    <Button title="Undo (Ctrl+Z)" aria-disabled={!canUndo} onClick={() => void undoLive()}>
      Undo
    </Button>
  );
}
