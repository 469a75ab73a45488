/** More: the rarer controls, and those for which the screen has no room. */
import { useStore } from 'zustand';
import { acting, openMenu, toggleConsole } from '../../panels/live/acting.ts';
import { buildMessagesMenu, buildOfferMenu, buildPartitionMenu } from '../../panels/live/menus.ts';
import { useLiveData } from '../../panels/live/use-live.ts';
import { finishLive, redoLive, stepBackLive } from '../../session/live/controls.ts';
import { live, type LiveState } from '../../session/live/live.ts';
import { present } from '../../session/presenting.ts';
import { SecondStepItem, SuggestionItems } from './NextSteps.tsx';
import { openShare, startOver } from './keys.ts';
import { editCode, openInLab, useCanEditCode } from './lab-links.ts';
import { BACK, findOrigin, returnTo } from './lesson-visit.ts';
import { ListButton, ListItem } from './ListButton.tsx';
import { screen, type ScreenProps } from './screen.ts';
import { SettingsButton } from './SettingsButton.tsx';
import { Speed } from './Speed.tsx';
import { Systems } from './Systems.tsx';
import { Verdicts } from './Verdicts.tsx';
import styles from './popups.module.css';

export function More({ mode, layout }: ScreenProps) {
  const hasSuggestions = useStore(live, ({ setup }) => !!setup?.suggestions.length);
  const origin = useStore(live, findOrigin);
  const hasTools = mode === 'present' || layout === 'phone';
  return (
    <ListButton name="More">
      {layout !== 'full' && (
        <div className={styles['tools']}>
          {mode === 'present' && <Systems />}
          {hasTools && <Verdicts />}
          {hasTools && <SettingsButton />}
          <Speed />
        </div>
      )}
      <div className={styles['columns']}>
        <div>
          {layout !== 'full' && <SecondStepItem />}
          {hasTools && <ListItem onChoose={stepBackLive}>Step back</ListItem>}
          {layout === 'phone' && (
            <ListItem onChoose={(at) => openMenu(buildPartitionMenu, at)}>Partition</ListItem>
          )}
          <RunItems />
        </div>
        <div>
          <ViewItems mode={mode} layout={layout} />
        </div>
      </div>
      {origin && <ListItem onChoose={() => returnTo(origin)}>{BACK}</ListItem>}
      {hasSuggestions && <h2>Try</h2>}
      <div className={styles['suggestions']} data-layout={layout}>
        <SuggestionItems />
      </div>
    </ListButton>
  );
}

function readRun({ view, spec, redo }: LiveState) {
  const { offers = [], messages = [] } = view?.status ?? {};
  // A node's own offers are in its menu, beside its commands.
  const changes = offers.filter(({ on, command }) => on !== command.node);
  return {
    offers: [...new Set(changes.map(({ label }) => label))].sort(),
    held: messages.filter(({ isHeld }) => isHeld).length,
    canRedo: redo.length > 0,
    isOpen: spec?.open === true,
  };
}

function RunItems() {
  const { offers, held, canRedo, isOpen } = useLiveData(readRun);
  return (
    <>
      <ListItem
        title="Let the cluster settle, and decide every claim (F)"
        disabled={!isOpen}
        onChoose={finishLive}
      >
        Finish
      </ListItem>
      {canRedo && <ListItem onChoose={redoLive}>Redo</ListItem>}
      <ListItem onChoose={startOver}>Start over</ListItem>
      <ListItem onChoose={(at) => openMenu(buildMessagesMenu, at)}>
        {held > 0 ? `Messages (${held} held)` : 'Messages'}
      </ListItem>
      {offers.map((label) => (
        <ListItem key={label} onChoose={(at) => openMenu((now) => buildOfferMenu(label, now), at)}>
          {label}
        </ListItem>
      ))}
    </>
  );
}

function ViewItems({ mode, layout }: ScreenProps) {
  const showsAll = useStore(screen, (state) => state.showsAll);
  const hasCode = useCanEditCode();
  return (
    <>
      <ListItem onChoose={() => screen.setState({ showsAll: !showsAll })}>
        {showsAll ? 'Fold the arrows' : 'Show all arrows'}
      </ListItem>
      <ListItem onChoose={() => screen.setState({ dialog: 'state' })}>Full state</ListItem>
      {layout === 'pair' && <ListItem onChoose={toggleConsole}>Console</ListItem>}
      {layout === 'phone' && (
        <ListItem onChoose={() => acting.setState({ showsConsole: true })}>
          Timeline and console
        </ListItem>
      )}
      {layout !== 'full' && <ListItem onChoose={() => openInLab()}>Inspect</ListItem>}
      {layout === 'phone' && mode === 'page' && (
        <>
          {hasCode && <ListItem onChoose={editCode}>Edit the code</ListItem>}
          <ListItem onChoose={() => present(true)}>Present</ListItem>
          <ListItem onChoose={openShare}>Share</ListItem>
        </>
      )}
      <ListItem onChoose={() => screen.setState({ dialog: 'help' })}>Help</ListItem>
    </>
  );
}
