/** Context menu of the edits that are possible at the pointer. Loaded on first use. */
import { DropdownMenu } from 'radix-ui';
import { useState } from 'react';
import { PHONE, useMedia } from '../../ui/page/use-media.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import type { Edit, EditGroup } from './offers/edit.ts';
import { applyEdit, inspectedTarget, laneOrder, withPlayhead } from './apply-edit.ts';
import { useRestoreFocus } from '../../ui/page/restore-focus.ts';
import { closeMenu, editorStore, type OpenMenu } from './editor-state.ts';
import { getShortcut } from './edit-keys.ts';
import { getEditGroups } from './offers/offers.ts';
import type { EditTarget } from './offers/edit-context.ts';
import styles from './edit-menu.module.css';

export interface EditMenuProps {
  readonly menu: OpenMenu;
}

/** The first group of edits is expanded. The others are submenus. */
export default function EditMenu({ menu: { run, target, at } }: EditMenuProps) {
  const groups = getEditGroups(run, withPlayhead(target), laneOrder(run));
  const first = target.on === 'network' ? null : (groups[0] ?? null);
  const others = first ? groups.slice(1) : groups;
  const phone = useMedia(PHONE);
  useRestoreFocus();
  return (
    <DropdownMenu.Root
      open
      modal={false}
      onOpenChange={(open) => {
        if (!open) editorStore.setState(closeMenu);
      }}
    >
      <DropdownMenu.Trigger asChild>
        <span aria-hidden="true" className={styles['anchor']} style={{ left: at.x, top: at.y }} />
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content
          className={styles['menu'] ?? ''}
          aria-label={first ? first.name : 'Actions on this run'}
          // When placed beside the pointer, the menu can shift vertically until it is fully
          // visible.
          side={phone ? 'bottom' : 'right'}
          align="start"
          sideOffset={4}
          collisionPadding={8}
          onContextMenu={(event) => event.preventDefault()}
          onCloseAutoFocus={(event) => event.preventDefault()}
        >
          <EditGroups first={first} others={others} showKeys={isInspected(run, target)} />
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  );
}

interface EditGroupsProps {
  readonly first: EditGroup | null;
  readonly others: readonly EditGroup[];
  readonly showKeys: boolean;
}

/** The menu's edit groups. A submenu opens beside the menu, or replaces the menu on a phone. */
function EditGroups({ first, others, showKeys }: EditGroupsProps) {
  const phone = useMedia(PHONE);
  const [opened, open] = useState<EditGroup | null>(null);
  const nonEmpty = others.filter(({ sections }) => sections.some((edits) => edits.length > 0));
  if (opened) {
    return (
      <>
        <NavigationItem name="Back" onNavigate={() => open(null)} />
        <Sections offer={opened} titled />
      </>
    );
  }
  return (
    <>
      {first && <Sections offer={first} titled showKeys={showKeys} />}
      {first && nonEmpty.length > 0 && <DropdownMenu.Separator className={styles['line'] ?? ''} />}
      {nonEmpty.map((offer) =>
        phone ? (
          <NavigationItem key={offer.name} name={offer.name} onNavigate={() => open(offer)} on />
        ) : (
          <Submenu key={offer.name} offer={offer} />
        ),
      )}
    </>
  );
}

interface NavigationItemProps {
  readonly name: string;
  readonly onNavigate: () => void;
  /** True if the item opens a submenu, false if it goes back. */
  readonly on?: boolean;
}

/** Menu item that replaces the menu's content without closing it. */
function NavigationItem({ name, onNavigate, on }: NavigationItemProps) {
  return (
    <DropdownMenu.Item
      className={styles['item'] ?? ''}
      onSelect={(event) => {
        event.preventDefault();
        onNavigate();
      }}
    >
      {name} <span aria-hidden="true">{on ? '›' : '‹'}</span>
    </DropdownMenu.Item>
  );
}

function Submenu({ offer }: { readonly offer: EditGroup }) {
  return (
    <DropdownMenu.Sub>
      <DropdownMenu.SubTrigger className={styles['item'] ?? ''}>
        {offer.name} <span aria-hidden="true">›</span>
      </DropdownMenu.SubTrigger>
      <DropdownMenu.Portal>
        <DropdownMenu.SubContent className={styles['menu'] ?? ''} collisionPadding={8}>
          <Sections offer={offer} />
        </DropdownMenu.SubContent>
      </DropdownMenu.Portal>
    </DropdownMenu.Sub>
  );
}

interface SectionsProps {
  readonly offer: EditGroup;
  readonly titled?: boolean;
  /** True if the keyboard shortcuts act on this target and should be shown. */
  readonly showKeys?: boolean;
}

function Sections({ offer: { name, sections }, titled, showKeys }: SectionsProps) {
  const nonEmpty = sections.filter((edits) => edits.length > 0);
  return (
    <>
      {titled && <DropdownMenu.Label className={styles['name'] ?? ''}>{name}</DropdownMenu.Label>}
      {nonEmpty.map((edits, index) => (
        <DropdownMenu.Group key={edits[0]?.title}>
          {index > 0 && <DropdownMenu.Separator className={styles['line'] ?? ''} />}
          {edits.map((edit) => (
            <Item
              key={`${edit.id} ${edit.title}`}
              edit={edit}
              shortcut={showKeys ? getShortcut(edit) : null}
            />
          ))}
        </DropdownMenu.Group>
      ))}
    </>
  );
}

interface ItemProps {
  readonly edit: Edit;
  /** Keyboard shortcut to show. */
  readonly shortcut: string | null;
}

function Item({ edit, shortcut }: ItemProps) {
  return (
    <DropdownMenu.Item
      className={styles['item'] ?? ''}
      title={edit.title}
      onSelect={() => applyEdit(edit)}
    >
      {edit.short}
      {shortcut && <kbd>{shortcut}</kbd>}
    </DropdownMenu.Item>
  );
}

function isInspected(run: OpenRun, target: EditTarget): boolean {
  const inspected = inspectedTarget(run);
  return target.on === 'event' && inspected.on === 'event' && target.event === inspected.event;
}
