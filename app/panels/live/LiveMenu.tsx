/** The open menu of the live screen. */
import { DropdownMenu } from 'radix-ui';
import { useId, useRef, useState, type FocusEvent } from 'react';
import { useStore } from 'zustand';
import { live } from '../../session/live/live.ts';
import { PointMenu } from '../editing/PointMenu.tsx';
import { chooseItem, closeMenu, type OpenMenu } from './acting.ts';
import type { Item, Section } from './menus.ts';
import { listGivenCommands } from './use-live.ts';
import shared from '../editing/edit-menu.module.css';
import styles from './menu.module.css';
import { SafeText } from '../../ui/controls/SafeText.tsx';

export function LiveMenu({ menu: { build, at } }: { readonly menu: OpenMenu }) {
  const { spec, view, run } = useStore(live);
  const onFocus = useFirstItemFocus();
  if (!view || !run) return null;
  const context = { status: view.status, trace: run.trace, earlier: listGivenCommands(spec) };
  const { name, note, sections, sides } = build(context);
  const choose = (item: Item): void => chooseItem(item, at);
  return (
    <PointMenu at={at} name={name} onClose={closeMenu} onFocus={onFocus}>
      <DropdownMenu.Label className={shared['name'] ?? ''}>
        <b>{name}</b>
        {note && <div>{note}</div>}
      </DropdownMenu.Label>
      {sections
        .filter(({ items }) => items.length > 0)
        .map((section, index) => (
          <Items key={index} section={section} isFirst={index === 0} onChoose={choose} />
        ))}
      {sides && <Sides nodes={sides} onChoose={choose} />}
      {sections.length === 0 && (
        <DropdownMenu.Item className={shared['item'] ?? ''}>Close</DropdownMenu.Item>
      )}
    </PointMenu>
  );
}

/** A menu that the keyboard opens passes the focus on to its first item. */
function useFirstItemFocus() {
  const isDue = useRef(document.activeElement?.matches('button:focus-visible') === true);
  return ({ currentTarget }: FocusEvent<HTMLElement>): void => {
    if (!isDue.current) return;
    isDue.current = false;
    currentTarget.querySelector<HTMLElement>('[role=menuitem]')?.focus({ preventScroll: true });
  };
}

interface ChoiceProps {
  readonly onChoose: (item: Item) => void;
}

interface ItemsProps extends ChoiceProps {
  readonly section: Section;
  readonly isFirst: boolean;
}

function Items({ section: { subject, fields, items }, isFirst, onChoose }: ItemsProps) {
  const id = useId();
  return (
    <DropdownMenu.Group
      className={subject ? styles['row'] : undefined}
      aria-describedby={fields && id}
    >
      {subject && <span aria-hidden>{subject}</span>}
      {!subject && !isFirst && <DropdownMenu.Separator className={shared['line'] ?? ''} />}
      {items.map((item) => (
        <DropdownMenu.Item
          key={item.label}
          className={`${shared['item']} ${item.detail ? styles['detailed'] : ''}`}
          title={item.title}
          aria-label={subject && `${item.label} ${subject}`}
          onSelect={() => onChoose(item)}
        >
          {item.label}
          {item.detail && <code>{item.detail}</code>}
        </DropdownMenu.Item>
      ))}
      {fields && (
        <code id={id} className={styles['fields']}>
          {fields.map((field) => (
            <span key={field}>
              <SafeText text={field} />{' '}
            </span>
          ))}
        </code>
      )}
    </DropdownMenu.Group>
  );
}

function Sides({ nodes, onChoose }: ChoiceProps & { readonly nodes: readonly string[] }) {
  const [side, setSide] = useState<readonly string[]>([]);
  const toggle = (node: string): void =>
    setSide(nodes.filter((name) => side.includes(name) !== (name === node)));
  const item: Item = {
    label: 'Cut off the chosen nodes',
    action: { type: 'partition', groups: [side] },
  };
  return (
    <>
      <DropdownMenu.Separator className={shared['line'] ?? ''} />
      <DropdownMenu.Label className={shared['name'] ?? ''}>Or choose one side</DropdownMenu.Label>
      <DropdownMenu.Group className={styles['sides'] ?? ''}>
        {nodes.map((node) => (
          <DropdownMenu.CheckboxItem
            key={node}
            className={shared['item'] ?? ''}
            checked={side.includes(node)}
            onCheckedChange={() => toggle(node)}
            onSelect={(event) => event.preventDefault()}
          >
            {node}
          </DropdownMenu.CheckboxItem>
        ))}
      </DropdownMenu.Group>
      <DropdownMenu.Item
        className={`${shared['item']} ${styles['confirm']}`}
        disabled={side.length === 0 || side.length === nodes.length}
        onSelect={() => onChoose(item)}
      >
        {item.label}
      </DropdownMenu.Item>
    </>
  );
}
