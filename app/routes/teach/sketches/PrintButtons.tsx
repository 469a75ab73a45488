/** Buttons that print a step's sketches as a worksheet, and as its solutions. */
import type { SketchStep } from '../../../../sim-core/teaching/pack.ts';
import { getSketchTitle, listSketchTexts } from '../../../../sim-core/teaching/sketch-step.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { reportPageError } from '../../../ui/failures/page-error.ts';
import { load } from '../../../ui/page/loads.ts';
import controls from '../../../ui/style/controls.module.css';

const loadPrinter = load(() => import('../../../panels/sketch/worksheet/print-worksheet.ts'));

interface PrintProps {
  readonly step: SketchStep;
  readonly hasSolutions: boolean;
}

export function PrintButtons({ step, hasSolutions }: PrintProps) {
  const title = getSketchTitle(step);
  const texts = listSketchTexts(step);
  const printPart = (part: 'questions' | 'solutions'): void => {
    loadPrinter()
      .then(({ printWorksheet }) => printWorksheet({ title, texts, part }))
      .catch(reportPageError);
  };
  const subject = <span className={controls['hidden']}>{` of ${title}`}</span>;
  return (
    <>
      <Button look="link" onClick={() => printPart('questions')}>
        Print the worksheet{subject}
      </Button>
      {hasSolutions && (
        <Button look="link" onClick={() => printPart('solutions')}>
          Print the solutions{subject}
        </Button>
      )}
    </>
  );
}
