/** Hint for the selected tool, with a button that deselects it. */
import { useStore } from 'zustand';
import { holding, putDown } from './holding.ts';
import { toolOf } from './tools.ts';
import styles from './chip.module.css';
import controls from '../style/controls.module.css';

export function HeldHint() {
  const tool = useStore(holding, (state) => toolOf(state.tool));
  if (!tool) return null;
  return (
    <div className={styles['chip']} role="status" data-held>
      <b>{tool.name}.</b> {tool.hint}{' '}
      <button
        type="button"
        className={controls['link']}
        title="Deselect the tool (Esc)"
        onClick={() => holding.setState(putDown)}
      >
        Deselect
      </button>
    </div>
  );
}
