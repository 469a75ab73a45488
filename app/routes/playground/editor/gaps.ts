/** In an assignment, the student's gaps stand out, and the grader's part can be folded. */
import { codeFolding } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';
import { GAP_COMMENT } from '../../../../sim-core/teaching/students-copy.ts';

const GAP = Decoration.line({ attributes: { 'data-gap': '' } });

const gapLines = EditorView.decorations.compute(['doc'], ({ doc }) => {
  const ranges = [...doc.iterLines()].flatMap((text, index) => {
    return text.includes(GAP_COMMENT) ? [GAP.range(doc.line(index + 1).from)] : [];
  });
  return Decoration.set(ranges);
});

const folding = codeFolding({
  placeholderDOM(view, unfold) {
    const button = document.createElement('button');
    button.className = 'cm-button';
    button.textContent = 'Show the rest';
    button.addEventListener('click', (event) => {
      const anchor = view.posAtDOM(button);
      unfold(event);
      // Otherwise the editor would stay scrolled to its end.
      view.dispatch({ selection: { anchor }, scrollIntoView: true });
      view.focus();
    });
    return button;
  },
});

/** @param task read out when the editor gets the focus */
export function showGaps(task: string): Extension {
  return [gapLines, folding, EditorView.contentAttributes.of({ 'aria-description': task })];
}
