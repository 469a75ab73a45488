/** Toolbar of edit tools, with a menu of all other edits that are possible now. */
import { useStore } from 'zustand';
import { leaveFocus } from '../../ui/page/leave-focus.ts';
import { editorStore, openMenu, selectTool } from './editor-state.ts';
import { pointBelow, networkTarget } from './apply-edit.ts';
import { ToolIcon } from './tool-icons.tsx';
import { TOOLS } from './tools.ts';
import styles from './edit-toolbar.module.css';
import type { OpenRun } from '../../model/run/open-run.ts';
import { Button } from '../../ui/controls/Button.tsx';

export interface EditToolbarProps {
  readonly run: OpenRun;
  /** Stacks the tools vertically with their names, because touch screens have no tooltips. */
  readonly named?: boolean;
}

export function EditToolbar({ run, named = false }: EditToolbarProps) {
  const selectedTool = useStore(editorStore, (state) => state.tool);
  return (
    <div
      role="group"
      aria-label="Tools"
      className={styles['tools']}
      data-named={named || undefined}
    >
      {TOOLS.map(({ id, name, hint }) => (
        <button
          key={id}
          type="button"
          className={styles['tool']}
          aria-pressed={selectedTool === id}
          aria-label={name}
          title={`${name}. ${hint}`}
          onMouseDown={leaveFocus}
          onClick={() => editorStore.setState(selectTool(id))}
        >
          <ToolIcon tool={id} /> {named && name}
        </button>
      ))}
      <Button
        aria-haspopup="menu"
        onClick={(event) => editorStore.setState(openMenu(run, networkTarget(), pointBelow(event)))}
      >
        More
      </Button>
    </div>
  );
}
