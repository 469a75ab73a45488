/** Buttons for the clients' commands, the membership, partitions and the messages in flight. */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { live } from '../../session/live/live.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { leaveFocus } from '../../ui/page/leave-focus.ts';
import { act, chooseItem, locate, openMenu, type BuildMenu } from './acting.ts';
import { buildMessagesMenu, buildOfferMenu, buildPartitionMenu } from './menus.ts';
import { listOwnCommands, toCommandItem } from './menus.ts';
import { describeStart } from './output.ts';
import { listGivenCommands, useLiveData, type LiveState } from './use-live.ts';
import styles from './actions.module.css';

export function ActionBar() {
  return (
    // A clicked button does not take the focus, so that Space plays instead of repeating it.
    <section className={styles['bar']} aria-label="Actions" onMouseDown={leaveFocus}>
      <Commands />
      <Faults />
    </section>
  );
}

function listClients({ spec, view }: LiveState) {
  if (!view) return [];
  const earlier = listGivenCommands(spec);
  return view.status.nodes.flatMap(({ name }) => {
    const items = listOwnCommands(name, view.status).map((one) => toCommandItem(one, earlier));
    return items.length > 0 ? [{ name, items }] : [];
  });
}

function Commands() {
  const clients = useLiveData(listClients);
  if (clients.length === 0) return null;
  return (
    <div className={styles['clients']}>
      {clients.map(({ name, items }) => (
        <div
          key={name}
          className={styles['client']}
          role="group"
          aria-label={`Commands of ${name}`}
        >
          <b>{name}</b>
          <div>
            {items.map((item, index) => (
              // The label changes after a click, and the button keeps the focus.
              <Button
                key={index}
                title={item.title}
                onClick={(click) => chooseItem(item, locate(click))}
              >
                {item.label}
              </Button>
            ))}
          </div>
        </div>
      ))}
    </div>
  );
}

function readFaults({ view }: LiveState) {
  const { offers = [], messages = [], isPartitioned = false, commands = [] } = view?.status ?? {};
  // A node's own offers are in its menu, beside its commands.
  const changes = offers.filter(({ on, command }) => on !== command.node);
  return {
    offers: [...new Set(changes.map(({ label }) => label))].sort(),
    held: messages.filter(({ isHeld }) => isHeld).length,
    hasCommands: commands.length > 0,
    isPartitioned,
  };
}

function Faults() {
  const { offers, held, isPartitioned, hasCommands } = useLiveData(readFaults);
  return (
    <div className={styles['faults']}>
      {offers.map((label) => (
        <MenuButton key={label} build={(context) => buildOfferMenu(label, context)}>
          {label}
        </MenuButton>
      ))}
      <MenuButton build={buildPartitionMenu}>Partition</MenuButton>
      <Button
        aria-disabled={!isPartitioned}
        data-on={isPartitioned || undefined}
        onClick={(click) => void act(locate(click), { type: 'heal' })}
      >
        Heal
      </Button>
      <MenuButton build={buildMessagesMenu} isOn={held > 0}>
        {held > 0 ? `Messages (${held} held)` : 'Messages'}
      </MenuButton>
      {hasCommands && <Start />}
    </div>
  );
}

function Start() {
  const text = useStore(live, ({ spec, isPlaying }) => describeStart(spec, isPlaying));
  return <p className={styles['start']}>{text}</p>;
}

interface MenuButtonProps {
  readonly build: BuildMenu;
  readonly isOn?: boolean;
  readonly children: ReactNode;
}

function MenuButton({ build, isOn, children }: MenuButtonProps) {
  return (
    <Button
      aria-haspopup="menu"
      data-on={isOn || undefined}
      onClick={(click) => openMenu(build, locate(click))}
    >
      {children}
    </Button>
  );
}
