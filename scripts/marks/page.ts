/**
 * Gallery of diagram marks, each on its own canvas, with the real layout and painting code. Use it
 * for screenshot tests and while changing a mark. `?dark` selects the dark theme.
 */
import { paint } from '../../app/timeline/paint.ts';
import { palette } from '../../app/model/canvas/palette.ts';
import {
  FIXTURE_SIZE,
  FIXTURES,
  layOutFixture,
  type Fixture,
} from '../../app/timeline/testing/fixtures.ts';
import '../../app/ui/style/tokens.css';
import '../../app/ui/style/base.css';

if (location.search === '?dark') document.documentElement.dataset['theme'] = 'dark';
const container = document.querySelector('main');
if (container) await drawAll(container);

async function drawAll(main: HTMLElement): Promise<void> {
  await Promise.all(
    ['500 11px "Inter Variable"', '11px "JetBrains Mono Variable"'].map((font) =>
      document.fonts.load(font),
    ),
  );
  main.style.cssText = 'display: grid; grid-template-columns: repeat(auto-fill, 310px); gap: 12px';
  main.append(...FIXTURES.map(draw));
  document.body.dataset['drawn'] = String(FIXTURES.length);
}

function draw(fixture: Fixture): HTMLElement {
  const { width, height } = FIXTURE_SIZE;
  const canvas = document.createElement('canvas');
  canvas.width = width * devicePixelRatio;
  canvas.height = height * devicePixelRatio;
  canvas.style.cssText = `width: ${width}px; height: ${height}px; display: block`;
  canvas.ariaLabel = fixture.name;
  canvas.setAttribute('role', 'img');
  const brush = canvas.getContext('2d', { alpha: false });
  if (brush) {
    brush.scale(devicePixelRatio, devicePixelRatio);
    brush.fillStyle = palette().paper;
    brush.fillRect(0, 0, width, height);
    paint(brush, layOutFixture(fixture), palette());
  }
  const cell = document.createElement('div');
  cell.append(canvas);
  return cell;
}
