/** Diagram toolbar. Its row is reserved at once, and its content loads after the first diagram. */
import { AfterDiagram } from '../../../ui/controls/AfterDiagram.tsx';
import type { DiagramToolsProps } from './DiagramTools.tsx';
import { lazyComponent } from '../../../ui/controls/lazy-component.tsx';
import styles from './diagram-bar.module.css';

const Tools = lazyComponent(async () => (await import('./DiagramTools.tsx')).DiagramTools, null);

export function DiagramToolbar(props: DiagramToolsProps) {
  return (
    <div className={styles['bar']} role="toolbar" aria-label="Diagram">
      <AfterDiagram>
        <Tools {...props} />
      </AfterDiagram>
    </div>
  );
}
