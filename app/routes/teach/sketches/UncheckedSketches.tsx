/** Warning that a course's sketches with unchecked replies are not part of the submission. */
import { useStore } from 'zustand';
import type { Pack } from '../../../../sim-core/teaching/pack.ts';
import { notebook } from '../../../session/answers/notebook.ts';
import { sketchDrafts } from '../../../session/answers/sketch-drafts.ts';
import { listUncheckedSketches } from './unchecked.ts';
import styles from '../parts/teach.module.css';

export function UncheckedSketches({ pack }: { readonly pack: Pack }) {
  const { answers } = useStore(notebook);
  const unchecked = listUncheckedSketches(pack, answers, useStore(sketchDrafts));
  return unchecked.map(({ title, href }) => (
    <p key={href} role="status" className={styles['notice']}>
      Your replies to <a href={href}>{title}</a> are left out. Open it and click Check to include
      them.
    </p>
  ));
}
