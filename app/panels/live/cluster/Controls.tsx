/** The buttons on the cluster: each client's commands, and Heal, Add or Reset. */
import { memo, type CSSProperties, type MouseEvent } from 'react';
import type { Box } from '../../../model/canvas/geometry.ts';
import { textWidth } from '../../../model/canvas/label-placer.ts';
import { leaveFocus } from '../../../ui/page/leave-focus.ts';
import { setShape } from '../../topology/scene/arrangement.ts';
import type { Layout } from '../../topology/scene/seats.ts';
import { chooseItem, locate, openMenu } from '../acting.ts';
import { useLiveData } from '../use-live.ts';
import { chooseClusterItem, type ClientButtons } from './buttons.ts';
import styles from './cluster.module.css';

interface ControlsProps {
  readonly layout: Layout;
  readonly clients: readonly ClientButtons[];
  /** The key of the arrangement, if the user has moved a node. */
  readonly movedKey: string | null;
}

export const Controls = memo(function Controls({ layout, clients, movedKey }: ControlsProps) {
  const { item, isPartitioned } = useLiveData(({ view }) => ({
    item: view && chooseClusterItem(view.status),
    isPartitioned: view?.status.isPartitioned,
  }));
  const resets = movedKey !== null && !isPartitioned;
  const choose = (click: MouseEvent): void => {
    if (resets) setShape(movedKey, null);
    else if (item) chooseItem(item, locate(click));
  };
  return (
    // A clicked button does not take the focus, so that Space plays instead of repeating it.
    <div className={styles['controls']} onMouseDown={leaveFocus}>
      {clients.map((client) => {
        const box = layout.at[client.lane]?.commands;
        return box && <Commands key={client.name} {...client} box={box} />;
      })}
      {layout.button && (item || resets) && (
        <button
          // Pressing Enter twice on Heal must not add a server.
          key={resets ? '' : item?.label}
          ref={keepFocusInCluster}
          type="button"
          style={toStyle(layout.button)}
          data-quiet={!isPartitioned || undefined}
          aria-label={resets ? 'Reset positions' : undefined}
          title={resets ? 'Reset positions' : item?.title}
          onClick={choose}
        >
          {resets ? 'Reset' : item?.label}
        </button>
      )}
    </div>
  );
});

/** The room that a button needs besides its label. */
const PADDING = 14;
/** The width of the menu's button. */
const MENU_WIDTH = 38;

function Commands({ name, items, share, box }: ClientButtons & { readonly box: Box }) {
  const [first = 0, second = 0] = items.map(({ label }) => textWidth(label, 'value', 15) + PADDING);
  const spare = share > 1 && items.length > 1 ? box.right - box.left - first : 0;
  const hasBoth = items.length === 2 && spare >= second;
  const title = `Commands of ${name}`;
  return (
    <div role="group" aria-label={title} style={toStyle(box)}>
      {items.slice(0, hasBoth ? 2 : 1).map((item) => (
        <button
          key={item.command}
          ref={keepFocusInCluster}
          type="button"
          title={item.title}
          onClick={(click) => chooseItem(item, locate(click))}
        >
          {item.label}
        </button>
      ))}
      {!hasBoth && spare >= MENU_WIDTH && (
        <button
          ref={keepFocusInCluster}
          type="button"
          aria-label={`More commands of ${name}`}
          aria-haspopup="menu"
          onClick={(click) =>
            openMenu(() => ({ name: title, sections: [{ items }] }), locate(click))
          }
        >
          ▾
        </button>
      )}
    </div>
  );
}

/** A button that disappears passes its focus to the first node. */
function keepFocusInCluster(button: HTMLButtonElement): () => void {
  return () => {
    if (document.activeElement !== button) return;
    button.closest('section')?.querySelector<HTMLElement>('ol button')?.focus();
  };
}

function toStyle({ left, right, top, bottom }: Box): CSSProperties {
  return { left, top, width: right - left, height: bottom - top };
}
