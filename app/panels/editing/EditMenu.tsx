/** Menu of the edits that are possible on a message, a node or the network. Loaded on first use. */
import { DropdownMenu } from 'radix-ui';
import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import { useMagnifiedStyle } from '../../ui/page/magnified.ts';
import { PHONE, useMedia } from '../../ui/page/use-media.ts';
import { defaultArrangement, isDefaultArrangement } from '../../model/run/arrangement.ts';
import type { OpenRun } from '../../model/run/open-run.ts';
import { arrange, player, releaseClick } from '../../session/player.ts';
import { focusLaneHead, LaneItems } from '../../timeline/LaneMenu.tsx';
import type { Edit, EditGroup } from './offers/edit.ts';
import { applyAndShowEdit, inspectedTarget } from './apply-edit.ts';
import { closeMenu, editorStore, type OpenMenu } from './editor-state.ts';
import { getShortcut } from './edit-keys.ts';
import { getMenuEdits } from './offers/menu-edits.ts';
import type { EditTarget } from './offers/edit-context.ts';
import { PointMenu } from './PointMenu.tsx';
import styles from './edit-menu.module.css';

export interface EditMenuProps {
  readonly menu: OpenMenu;
}

/**
 * After a click, the menu has the most useful edits and *More*. The full menu has the first group
 * of edits expanded, and the others as submenus.
 */
export default function EditMenu({ menu: { run, target, at } }: EditMenuProps) {
  const { common, groups } = useMemo(() => {
    return getMenuEdits(run, withPlayhead(target), laneOrder(run));
  }, [run, target]);
  const [wantsAll, setWantsAll] = useState(false);
  const [opened, open] = useState<Submenu | null>(null);
  const first = target.on === 'network' ? null : (groups[0] ?? null);
  const others = (first ? groups.slice(1) : groups)
    .filter(({ sections }) => sections.some((edits) => edits.length > 0))
    .map((offer) => ({ name: offer.name, items: <Sections offer={offer} /> }));
  const lane = at.opener === 'name' && target.on === 'lane' ? [arrangeLane(run, target.lane)] : [];
  const isBrief = at.opener !== undefined && first !== null && common.length > 0 && !wantsAll;
  const submenus = isBrief ? lane : [...others, ...lane];
  return (
    <PointMenu at={at} name={first?.name ?? 'Actions on this run'} onClose={close}>
      <Page name={opened?.name ?? String(isBrief)}>
        {opened ? (
          <>
            <NavigationItem name="Back" onNavigate={() => open(null)} />
            <DropdownMenu.Label className={styles['name'] ?? ''}>{opened.name}</DropdownMenu.Label>
            {opened.items}
          </>
        ) : (
          <>
            {isBrief && <Sections offer={{ ...first, sections: [common] }} titled />}
            {!isBrief && first && (
              <Sections offer={first} titled showKeys={isInspected(run, target)} />
            )}
            {first && <DropdownMenu.Separator className={styles['line'] ?? ''} />}
            {isBrief && <NavigationItem name="More" onNavigate={() => setWantsAll(true)} on />}
            {submenus.map((submenu) => (
              <SubmenuItem key={submenu.name} submenu={submenu} onOpen={open} />
            ))}
          </>
        )}
      </Page>
    </PointMenu>
  );
}

function close(): void {
  editorStore.setState(closeMenu);
}

interface Submenu {
  readonly name: string;
  readonly items: ReactNode;
}

function arrangeLane({ trace }: OpenRun, lane: number): Submenu {
  const items = (
    <LaneItems
      lane={lane}
      trace={trace}
      arrangement={player.getState().lanes ?? defaultArrangement(trace)}
      onArrange={(next) => {
        player.setState(arrange(isDefaultArrangement(next, trace) ? null : next));
        // The header that opened the menu may have been replaced.
        queueMicrotask(() => focusLaneHead(lane));
      }}
    />
  );
  return { name: 'Arrange the lane', items };
}

/** A page that replaces another takes the focus, because the chosen item is gone. */
function Page({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  const page = useRef<HTMLDivElement>(null);
  const shown = useRef(name);
  useEffect(() => {
    if (shown.current === name) return;
    shown.current = name;
    page.current?.querySelector<HTMLElement>('[role="menuitem"]')?.focus();
  }, [name]);
  return <div ref={page}>{children}</div>;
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
      onKeyDown={({ key }) => key === (on ? 'ArrowRight' : 'ArrowLeft') && onNavigate()}
    >
      {name} <span aria-hidden="true">{on ? '›' : '‹'}</span>
    </DropdownMenu.Item>
  );
}

interface SubmenuItemProps {
  readonly submenu: Submenu;
  readonly onOpen: (submenu: Submenu) => void;
}

/** A submenu opens beside the menu, or replaces the menu on a phone. */
function SubmenuItem({ submenu, onOpen }: SubmenuItemProps) {
  const phone = useMedia(PHONE);
  const style = useMagnifiedStyle();
  if (phone) return <NavigationItem name={submenu.name} onNavigate={() => onOpen(submenu)} on />;
  return (
    <DropdownMenu.Sub>
      <DropdownMenu.SubTrigger className={styles['item'] ?? ''}>
        {submenu.name} <span aria-hidden="true">›</span>
      </DropdownMenu.SubTrigger>
      <DropdownMenu.Portal>
        <DropdownMenu.SubContent
          className={styles['menu'] ?? ''}
          style={style}
          collisionPadding={8}
        >
          {submenu.items}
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
      onSelect={() => applyMenuEdit(edit)}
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

/** Applies an edit of the open menu. A selection made only to open it would hide the new story. */
function applyMenuEdit(edit: Edit): void {
  const { menu } = editorStore.getState();
  if (menu?.ownsSelection) player.setState(releaseClick(menu.run.trace));
  if (menu?.at.opener === 'name') player.setState({ lane: null, isPinned: false });
  applyAndShowEdit(edit);
}

/**
 * Adds the playhead's time to an event target, so that a message in flight can be delivered at that
 * time.
 */
function withPlayhead(target: EditTarget): EditTarget {
  return target.on === 'event' ? { ...target, now: Math.floor(player.getState().at) } : target;
}

/** Returns the lanes in drawing order, from the top. */
function laneOrder({ trace }: OpenRun): readonly number[] {
  const { lanes } = player.getState().lanes ?? defaultArrangement(trace);
  const pinned = lanes.filter((one) => one.pinned);
  return [...pinned, ...lanes.filter((one) => !one.pinned)].map(({ lane }) => lane);
}
