/** SVG brush output: a snapshot of every stroke, and hostile names. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  fillBox,
  fillDisc,
  hatch,
  strokeBox,
  strokePath,
  drawLabel,
} from '../../../model/canvas/brush.ts';
import type { Brush } from '../../../model/canvas/brush.ts';
import { svgBrush } from './svg-brush.ts';

it('draws every kind of stroke', async () => {
  const { brush, finish } = svgBrush({ width: 200, height: 100 });
  drawAll(brush);
  await expect(finish('Every stroke')).toMatchFileSnapshot('testdata/strokes.svg');
});

it('produces the same text for the same drawing', () => {
  const [one, other] = [1, 2].map(() => {
    const { brush, finish } = svgBrush({ width: 200, height: 100 });
    drawAll(brush);
    return finish('Twice');
  });
  expect(one).toBe(other);
});

it('closes every clip group at any save depth', () => {
  const { brush, finish } = svgBrush({ width: 9, height: 9 });
  for (let depth = 0; depth < 3; depth++) {
    brush.save();
    brush.beginPath();
    brush.rect(0, 0, 9, 9);
    brush.clip();
    brush.clip();
  }
  for (let depth = 0; depth < 3; depth++) brush.restore();
  const svg = finish('');
  expect(svg.match(/<g /g)).toHaveLength(6);
  expect(svg.match(/<\/g>/g)).toHaveLength(6);
});

it('escapes any name as plain text', async () => {
  const piece = fc.constantFrom(
    '</text>',
    '<script>',
    'alert(1)',
    '" onload="',
    '&lt;',
    ']]>',
    '&',
    "'",
    '中',
    '🂡',
    '\u202e',
    '\u2066',
    '\ud800',
    '\udc00',
    '\u0000',
    '\u001b',
    '\n',
    '\ufffe',
    '\uffff',
  );
  const hostile = fc.array(piece, { maxLength: 8 }).map((pieces) => pieces.join(''));
  await fc.assert(
    fc.property(hostile, (name) => {
      const { brush, finish } = svgBrush({ width: 9, height: 9 });
      brush.fillText(name, 1, 1);
      const lines = finish(name).split('\n');
      expect(lines).toHaveLength(5);
      expect(lines[1]).toMatch(/^<title>[^<>]*<\/title>$/);
      expect(lines[2]).toMatch(/^<text( [a-z-]+="[^"<>]*")+>[^<>]*<\/text>$/);
      // The output has no characters that XML forbids, and no bidirectional overrides.
      expect(lines.join('')).not.toMatch(/[\p{Cc}\p{Cs}\u202a-\u202e\ufffe\uffff]/u);
      expect(lines.join('')).not.toMatch(/&(?!amp;|lt;|gt;|quot;)/);
    }),
    { numRuns: 100 },
  );
});

function drawAll(brush: Brush): void {
  const box = { left: 10, right: 60, top: 10, bottom: 30 };
  fillBox(brush, box, '#ffffff');
  strokeBox(brush, box, { color: '#123456', width: 1.2, dash: [4, 2] }, 5);
  hatch(brush, box, { color: '#808080', width: 1 }, 10);
  brush.globalAlpha = 0.5;
  brush.fillStyle = '#c2301c';
  fillDisc(brush, 80, 20, 4);
  brush.globalAlpha = 1;
  const path = [
    { x: 0, y: 50 },
    { x: 100.123, y: 60 },
  ];
  strokePath(brush, path, { color: '#000000', width: 1 });
  brush.beginPath();
  brush.arc(20, 80, 10, 0, Math.PI / 2);
  brush.arc(20, 80, 5, Math.PI / 2, 0, true);
  brush.stroke();
  brush.translate(50, 80);
  brush.rotate(0.5);
  const label = { x: 0, y: 0, text: 'put <car> & "go"', align: 'center' } as const;
  drawLabel(brush, label, { face: 'words', color: '#3a6ea5', halo: '#fbfaf7' });
  drawLabel(brush, { ...label, align: 'right' }, { face: 'words', color: '#1d2126' });
}
