/** Toolbar of edit tools, with a menu of all other edits that are possible now. */
import { useStore } from 'zustand';
import { leaveFocus } from '../page/leave-focus.ts';
import { holding, openMenu, takeUp } from './holding.ts';
import { below, networkNow } from './do.ts';
import { ToolIcon } from './tool-icons.tsx';
import { TOOLS } from './tools.ts';
import styles from './hand-bar.module.css';
import controls from '../style/controls.module.css';
import type { OpenRun } from '../run/open-run.ts';

export interface HandBarProps {
  readonly run: OpenRun;
  /** Stacks the tools vertically with their names, because touch screens have no tooltips. */
  readonly named?: boolean;
}

export function HandBar({ run, named = false }: HandBarProps) {
  const held = useStore(holding, (state) => state.tool);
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
          aria-pressed={held === id}
          aria-label={name}
          title={`${name}. ${hint}`}
          onMouseDown={leaveFocus}
          onClick={() => holding.setState(takeUp(id))}
        >
          <ToolIcon tool={id} /> {named && name}
        </button>
      ))}
      <button
        type="button"
        className={controls['button']}
        aria-haspopup="menu"
        onClick={(event) => holding.setState(openMenu(run, networkNow(), below(event)))}
      >
        More
      </button>
    </div>
  );
}
