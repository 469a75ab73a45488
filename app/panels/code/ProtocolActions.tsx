/** The story's buttons that show and edit a classic lesson's protocol. */
import { useState } from 'react';
import type { RunSpec } from '../../../sim-core/spec/spec.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { EditProtocolButton } from './EditProtocolButton.tsx';
import { LazyProtocolSource } from './LazyProtocolSource.tsx';
import styles from './code.module.css';

export function ProtocolActions({ spec }: { readonly spec: RunSpec }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <div>
      <div className={styles['actions']}>
        <Button aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {isOpen ? 'Hide the code' : 'Read the code'}
        </Button>
        <EditProtocolButton spec={spec} />
      </div>
      {isOpen && <LazyProtocolSource lessonId={spec.scenario} />}
    </div>
  );
}
