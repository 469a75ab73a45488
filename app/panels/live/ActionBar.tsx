/** Buttons for the clients' commands, the membership, partitions and the messages in flight. */
import { useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { live } from '../../session/live/live.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { leaveFocus } from '../../ui/page/leave-focus.ts';
import { PHONE, useMedia } from '../../ui/page/use-media.ts';
import { act, chooseItem, locate, openMenu, type BuildMenu } from './acting.ts';
import { Output } from './Console.tsx';
import { buildMessagesMenu, buildOfferMenu, buildPartitionMenu } from './menus.ts';
import { listOwnCommands, toCommandItem, type Item } from './menus.ts';
import { describeStart } from './output.ts';
import { listGivenCommands, useLiveData, type LiveState } from './use-live.ts';
import styles from './actions.module.css';

export function ActionBar() {
  const isPhone = useMedia(PHONE);
  const system = useStore(live, ({ spec }) => spec?.scenario);
  return (
    // A clicked button does not take the focus, so that Space plays instead of repeating it.
    <section key={system} className={styles['bar']} aria-label="Actions" onMouseDown={leaveFocus}>
      <Commands isPhone={isPhone} />
      {isPhone && <Output />}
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

/** With more buttons than this, a phone shows one client at a time. */
const MAX_PHONE_BUTTONS = 4;

function Commands({ isPhone }: { readonly isPhone: boolean }) {
  const clients = useLiveData(listClients);
  const [chosen, setChosen] = useState('');
  const [about, setAbout] = useState('');
  const shown = clients.find(({ name }) => name === chosen) ?? clients[0];
  if (!shown) return null;
  const buttons = clients.flatMap(({ items }) => items).length;
  const isCompact = isPhone && clients.length > 1 && buttons > MAX_PHONE_BUTTONS;
  return (
    <>
      <div className={styles['clients']} data-compact={isCompact || undefined}>
        {isCompact &&
          clients.map(({ name }) => (
            <Button
              key={name}
              aria-label={`Show the commands of ${name}`}
              aria-pressed={name === shown.name}
              onClick={() => setChosen(name)}
            >
              {name}
            </Button>
          ))}
        {(isCompact ? [shown] : clients).map((client) => (
          <Client key={client.name} {...client} onExplain={setAbout} />
        ))}
      </div>
      <p className={styles['meaning']}>{about || 'Each button gives a client one command.'}</p>
    </>
  );
}

interface ClientProps {
  readonly name: string;
  readonly items: readonly Item[];
  readonly onExplain: (about: string) => void;
}

function Client({ name, items, onExplain }: ClientProps) {
  const explain = ({ label, command = label, title }: Item): void =>
    onExplain(title ? `${command}: ${title}` : '');
  return (
    <div className={styles['client']} role="group" aria-label={`Commands of ${name}`}>
      <b>{name}</b>
      <div>
        {items.map((item, index) => (
          // The label changes after a click, and the button keeps the focus.
          <Button
            key={index}
            title={item.title}
            onPointerEnter={() => explain(item)}
            onFocus={() => explain(item)}
            onClick={(click) => {
              explain(item);
              chooseItem(item, locate(click));
            }}
          >
            {item.label}
          </Button>
        ))}
      </div>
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
  // A button stays when its offer ends, so that the others do not shift.
  const [labels, setLabels] = useState(offers);
  if (offers.some((label) => !labels.includes(label)))
    setLabels([...new Set([...labels, ...offers])].sort());
  return (
    <div className={styles['faults']}>
      {labels.map((label) => (
        <MenuButton
          key={label}
          isDisabled={!offers.includes(label)}
          build={(context) => buildOfferMenu(label, context)}
        >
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
  readonly isDisabled?: boolean;
  readonly children: ReactNode;
}

function MenuButton({ build, isOn, isDisabled, children }: MenuButtonProps) {
  return (
    <Button
      aria-haspopup="menu"
      aria-disabled={isDisabled}
      data-on={isOn || undefined}
      onClick={(click) => openMenu(build, locate(click))}
    >
      {children}
    </Button>
  );
}
