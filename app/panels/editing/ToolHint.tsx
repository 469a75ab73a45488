/** Hint for the selected tool, with a button that deselects it. */
import { useStore } from 'zustand';
import { Button } from '../../ui/controls/Button.tsx';
import { editorStore, clearTool } from './editor-state.ts';
import { findTool } from './tools.ts';
import styles from './chip.module.css';

export function ToolHint() {
  const tool = useStore(editorStore, (state) => findTool(state.tool));
  if (!tool) return null;
  return (
    <div className={styles['chip']} role="status" data-held>
      <b>{tool.name}.</b> {tool.hint}{' '}
      <Button
        look="link"
        title="Deselect the tool (Esc)"
        onClick={() => editorStore.setState(clearTool)}
      >
        Deselect
      </Button>
    </div>
  );
}
