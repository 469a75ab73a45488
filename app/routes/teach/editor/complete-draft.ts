/** Completion of an unfinished draft, for a download when browser storage cannot hold it. */
import { MAX_SKETCH_LENGTH } from '../../../../sim-core/sketches/notation/rows.ts';
import type { Pack, Step } from '../../../../sim-core/teaching/pack.ts';
import { poseSketch } from '../../../../sim-core/teaching/sketch-texts.ts';
import { draftToPack, type Draft } from './draft.ts';

/** Fills in blank required fields, so that the file of an unfinished draft can be opened again. */
export function completeDraft(draft: Draft): Pack {
  const pack = draftToPack(draft);
  return { ...pack, title: pack.title || 'Untitled course', steps: pack.steps.map(completeStep) };
}

function completeStep(step: Step): Step {
  if ('heading' in step) return { ...step, heading: step.heading || 'Untitled heading' };
  if ('rows' in step && !poseSketch(step.rows, step).ok) {
    // The unfinished rows become the caption of a valid sketch.
    const rows = `P: unfinished\n${step.rows.replace(/^/gm, '#')}`;
    return { ...step, rows: rows.slice(0, MAX_SKETCH_LENGTH) };
  }
  if (!('question' in step)) return step;
  const choices = step.choices?.map((text, index, all) => {
    const isUsable = text !== '' && all.indexOf(text) === index;
    return isUsable ? text : `${text} (choice ${index + 1})`.trim();
  });
  return { ...step, ask: step.ask || 'Untitled question', ...(choices ? { choices } : {}) };
}
