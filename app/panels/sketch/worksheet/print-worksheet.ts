/** Printing of sketches as a worksheet, or as its solutions. */
import { createElement } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { solveText } from '../../../../sim-core/sketches/solve-text.ts';
import { readPaperPalette } from '../../share/image/colors.ts';
import { printPages } from '../../share/image/print.ts';
import { noteShownSketch } from '../../../session/answers/shown-sketches.ts';
import { Worksheet, type WorksheetContent } from './Worksheet.tsx';

export function printWorksheet(content: WorksheetContent): void {
  if (content.part === 'solutions') content.texts.forEach(noteSolutions);
  const colors = { ...readPaperPalette(), ink: '#000000' };
  const sheet = document.createElement('div');
  // The sheet subscribes to nothing, so it needs no unmounting.
  flushSync(() => createRoot(sheet).render(createElement(Worksheet, { ...content, colors })));
  printPages([sheet], 'pages');
}

function noteSolutions(text: string): void {
  const solved = solveText(text, {});
  if (solved.ok) noteShownSketch(solved.value);
}
