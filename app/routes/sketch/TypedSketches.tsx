/** The list of the sketches that the user has typed, with the way back to the example. */
import { useState } from 'react';
import { useStore } from 'zustand';
import { writeSketchLink } from '../../../sim-core/sketches/notation/link.ts';
import type { SketchKind } from '../../../sim-core/sketches/notation/sketch.ts';
import { StorageNotice } from '../../panels/notices/StorageNotice.tsx';
import { Button } from '../../ui/controls/Button.tsx';
import styles from './editor.module.css';
import { EXAMPLES, KIND_NAMES } from './kinds.ts';
import { linkToText } from './navigation.ts';
import { deleteTyped, restoreTyped, typedSketches, type TypedSketch } from './typed-sketches.ts';

export function TypedSketches({ kind }: { readonly kind: SketchKind }) {
  const all = useStore(typedSketches);
  const [deleted, setDeleted] = useState<readonly TypedSketch[]>([]);
  const listed = [...all, ...deleted]
    .toSorted((a, b) => b.savedAt - a.savedAt)
    .filter(({ text }, index, list) => list.findIndex((one) => one.text === text) === index);
  const toggle = (sketch: TypedSketch): void => {
    if (deleted.includes(sketch)) restoreTyped(sketch);
    else deleteTyped(sketch.text);
    const others = deleted.filter(({ text }) => text !== sketch.text);
    setDeleted(deleted.includes(sketch) ? others : [...others, sketch]);
  };
  return (
    <>
      <StorageNotice stored={typedSketches} subject="Your sketches" />
      {listed.length > 0 && (
        <details className={styles['notation']}>
          <summary>Your sketches</summary>
          <ul className={styles['typed']}>
            {listed.map((sketch) => (
              <li key={sketch.text}>
                <a href={writeSketchLink(linkToText(sketch.text))} translate="no">
                  {sketch.text}
                </a>
                {deleted.includes(sketch) ? 'Deleted' : KIND_NAMES[sketch.kind]}
                <Button look="link" onClick={() => toggle(sketch)}>
                  {deleted.includes(sketch) ? 'Undo' : 'Delete'}
                </Button>
              </li>
            ))}
          </ul>
          <a href={writeSketchLink({ text: EXAMPLES[kind] })}>Open the example</a>
        </details>
      )}
    </>
  );
}
