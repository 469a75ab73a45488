/** Downloads of a course or a draft that browser storage cannot hold. */
import { writePack, type Pack, type Step } from '../../../../sim-core/teaching/pack.ts';
import { fileName, saveJson } from '../../../ui/page/save.ts';
import { draftToPack, type Draft } from './draft.ts';

export function savePack(pack: Pack): void {
  const words = [pack.title.toLowerCase(), ...(pack.solutions ? ['answers'] : [])];
  saveJson(fileName(words, 'json'), writePack(pack, 'with solutions'));
}

/** Fills in blank required fields, so that the file of an unfinished draft can be opened again. */
export function completeDraft(draft: Draft): Pack {
  const pack = draftToPack(draft);
  return { ...pack, title: pack.title || 'Untitled course', steps: pack.steps.map(completeStep) };
}

function completeStep(step: Step): Step {
  if ('heading' in step) return { ...step, heading: step.heading || 'Untitled heading' };
  if (!('question' in step)) return step;
  const choices = step.choices?.map((text, index, all) => {
    const isUsable = text !== '' && all.indexOf(text) === index;
    return isUsable ? text : `${text} (choice ${index + 1})`.trim();
  });
  return { ...step, ask: step.ask || 'Untitled question', ...(choices ? { choices } : {}) };
}
