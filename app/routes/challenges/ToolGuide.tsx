/** List of the tools that a challenge allows, with how to use each by pointer and by keyboard. */
import type { ToolId } from '../../../sim-core/teaching/challenge.ts';
import { describeTools } from '../../../sim-core/teaching/player-actions.ts';
import { Prose } from '../../panels/story/Prose.tsx';
import { listSharedInstructions, TOOL_INSTRUCTIONS } from './tool-instructions.ts';
import styles from './tool-guide.module.css';

export function ToolGuide({ tools }: { readonly tools: readonly ToolId[] }) {
  return (
    <div className={styles['guide']}>
      <dl>
        {tools.map((tool) => (
          <Instructions key={tool} tool={tool} />
        ))}
      </dl>
      <p>
        <Prose text={listSharedInstructions(tools).join(' ')} />
      </p>
    </div>
  );
}

function Instructions({ tool }: { readonly tool: ToolId }) {
  const { pointer, keyboard } = TOOL_INSTRUCTIONS[tool];
  return (
    <div>
      <dt>{`To ${describeTools([tool])}`}</dt>
      <dd>
        <Prose text={pointer} />
      </dd>
      <dd>
        <Prose text={`By keyboard: ${keyboard}`} />
      </dd>
    </div>
  );
}
