/** Formats a scene as text, one mark per line, so that a layout change gives a readable diff. */
import type { Box, Point, Label } from '../../model/canvas/geometry.ts';
import type { PreviousRunMark } from '../marks/previous-run.ts';
import type { OrderMark } from '../marks/order.ts';
import type { Scene } from '../scene.ts';

export function formatScene(scene: Scene): string {
  const lines = [
    ...scene.lanes.map(
      ({ name, strand, left, right, y, folded, pinned, gaps }) =>
        `lane ${name}${strand === null ? '' : `/${strand}`} ${px(left)}..${px(right)} at ${px(y)}` +
        `${pinned ? ', pinned' : ''}${folded ? ', folded' : ''}${gaps.map(gap).join('')}`,
    ),
    ...(scene.previousRun ? previousRunLines(scene.previousRun) : []),
    ...scene.bands.map((band) => {
      const stance = band.term === null ? '' : ` ${band.stance} in ${band.term}`;
      return `band ${band.tone}${stance} ${box(band)}${quoteLabel(band.label)}`;
    }),
    ...heldLines(scene),
    ...scene.works.map((work) => `work ${box(work)} #${work.event}${quoteLabel(work.label)}`),
    ...scene.inbox.tiles.map((tile) => `tile ${tile.shape} ${box(tile)} #${tile.event}`),
    ...scene.inbox.surplus.map((label) => `surplus ${point(label)}${quoteLabel(label)}`),
    ...Object.values(scene.requestPath)
      .flat()
      .map((path) => `thread ${path.map(point).join(' -> ')}`),
    ...scene.batches.map(({ isSelected, paths: ways }) => {
      const paths = ways.map((path) => path.map(point).join(' -> '));
      return `${isSelected ? 'lit ' : ''}batch ${paths.join(', ')}`;
    }),
    ...(scene.attempts ? [`attempts ${point(scene.attempts)}${quoteLabel(scene.attempts)}`] : []),
    ...scene.outages.map((one) => `veil ${one.kind} ${box(one)}${quoteLabel(one.label)}`),
    ...scene.faults.map((fault) => `fault ${box(fault)}${quoteLabel(fault.label)}`),
    ...scene.cones.map(({ side, outline }) => `${side} ${outline.map(point).join(' ')}`),
    ...scene.partitions.map((one) => `partition ${box(one)}${quoteLabel(one.label)}`),
    ...scene.cuts.map((cut) => `cut ${cut.blocks} ${box(cut)}${quoteLabel(cut.label)}`),
    ...scene.bars.map(
      (bar) => `bar ${bar.outcome} ${bar.weight} ${box(bar)}${quoteLabel(bar.label)}`,
    ),
    ...(scene.order ? route(scene.order) : []),
    ...cycleLines(scene),
    ...arrowLines(scene),
    ...figureLines(scene),
    ...annotationLines(scene),
    ...(scene.causes ? [`chain ${scene.causes.points.map(point).join(' -> ')}`] : []),
    ...scene.executions.map(
      (mark) => `${mark.kind} ${mark.nth} ${point(mark)} #${mark.event}${quoteLabel(mark.label)}`,
    ),
    ...scene.drops.map(
      (mark) => `drop ${point(mark)} #${mark.events.join(' #')}${quoteLabel(mark.label)}`,
    ),
    ...raceLines(scene),
    ...(scene.divergence
      ? [`divergence ${point(scene.divergence)}${quoteLabel(scene.divergence.label)}`]
      : []),
    ...scene.dots.map((dot) => {
      const kind = [
        dot.shape,
        !dot.isDrawn && 'undrawn',
        dot.differs && 'differs',
        dot.idle && 'idle',
        dot.weight,
      ].filter(Boolean);
      return `dot ${kind.join(' ')} ${point(dot)} #${dot.events.join(' #')}`;
    }),
    ...scene.rings.map((ring) => `ring ${ring.kind} ${point(ring)} #${ring.event}`),
    ...scene.verdicts.map((mark) => `verdict ${mark.tone} ${point(mark)}${quoteLabel(mark.label)}`),
    ...scene.breaks.map(
      ({ left, right, label }) => `break ${px(left)}..${px(right)}${quoteLabel(label)}`,
    ),
    `axis ${scene.ticks.map(({ x, text }) => `${text} at ${px(x)}`).join(', ')}`,
  ];
  return lines.join('\n');
}

function arrowLines(scene: Scene): string[] {
  return scene.arrows.map((arrow) => {
    const extra = [arrow.copy && 'copy', arrow.isBackground && 'aside', arrow.isEdited && 'edited'];
    const kind = [arrow.shape, ...extra, arrow.weight, arrow.end];
    const path = arrow.points.map(point).join(' -> ');
    const words = `${quoteLabel(arrow.label)}${quoteLabel(arrow.reason)}`;
    return `arrow ${kind.filter(Boolean).join(' ')} ${path}${words}`;
  });
}

function cycleLines({ cycle }: Scene): string[] {
  if (!cycle) return [];
  return [
    ...cycle.transactions.map(({ frame, name }) => `transaction ${box(frame)}${quoteLabel(name)}`),
    ...cycle.arrows.map(({ path, plate, isSelected }) => {
      const ends = `${point(path[0]!)} -> ${point(path.at(-1)!)}`;
      return `${isSelected ? 'lit ' : ''}dependency ${ends}${quoteLabel(plate?.label ?? null)}`;
    }),
  ];
}

function raceLines({ races: { diamonds, brackets } }: Scene): string[] {
  return [
    ...diamonds.map((diamond) => `diamond ${point(diamond)}`),
    ...brackets.map(
      ({ path, badge }) => `bracket ${path.map(point).join(' -> ')}${quoteLabel(badge)}`,
    ),
  ];
}

function heldLines(scene: Scene): string[] {
  const { held, leases, readRounds } = scene;
  const { holdings, queue } = scene.holdings;
  const strips = [...leases, ...readRounds];
  return [
    ...held.map((one) => `held ${one.text} ${box(one)}${quoteLabel(one.label)}`),
    ...holdings.map(
      (one) =>
        `${one.isShared ? 'shared' : 'alone'} ${box(one)} #${one.event}${quoteLabel(one.label)}`,
    ),
    ...queue.map((one) => `queue ${box(one)} #${one.event}${quoteLabel(one.label)}`),
    ...strips.map((one) => `${one.name} ${box(one)} #${one.event}${quoteLabel(one.label)}`),
  ];
}

function previousRunLines({ arrows, bars, dots }: PreviousRunMark): string[] {
  return [
    ...arrows.map(({ points, end }) => `previous arrow ${end} ${points.map(point).join(' -> ')}`),
    ...bars.map((bar) => `previous bar ${box(bar)}`),
    ...dots.map((dot) => `previous dot ${point(dot)}`),
  ];
}

function route({ path, steps, stuck }: OrderMark): string[] {
  return [
    `path ${path.map(point).join(' -> ')}`,
    ...steps.map(({ number, x, top, bottom, lead, label }) => {
      const late = lead.length > 0 ? `, late ${lead.map(point).join(' -> ')}` : '';
      return `step ${number} at ${px(x)} x ${px(top)}..${px(bottom)}${late}${quoteLabel(label)}`;
    }),
    ...(stuck
      ? [`stuck ${stuck.path.map(point).join(' -> ')} at ${point(stuck)}${quoteLabel(stuck.label)}`]
      : []),
  ];
}

function gap({ left, right }: Pick<Box, 'left' | 'right'>): string {
  return `, none ${px(left)}..${px(right)}`;
}

function quoteLabel(label: Label | null): string {
  return label ? ` "${label.text}"` : '';
}

function point({ x, y }: Point): string {
  return `${px(x)},${px(y)}`;
}

function box({ left, right, top, bottom }: Box): string {
  return `${px(left)}..${px(right)} x ${px(top)}..${px(bottom)}`;
}

function px(value: number): string {
  return String(Math.round(value));
}

function figureLines({ steps, captions, compressions }: Scene): string[] {
  return [
    ...steps.map((mark) => `step ${mark.step.number} ${point(mark)} #${mark.step.event}`),
    ...captions.map((card) => `caption ${box(card)}${card.lines.map(quoteLabel).join('')}`),
    ...compressions.map(({ left, right, label }) => {
      return `compressed ${px(left)}..${px(right)}${quoteLabel(label)}`;
    }),
  ];
}

function annotationLines(scene: Scene): string[] {
  return scene.annotations.map(({ kind, event, paths, boxes, label }) => {
    const shapes = [...paths.map((path) => path.map(point).join(' -> ')), ...boxes.map(box)];
    return `drawn ${kind} ${shapes.join(', ')} #${event}${quoteLabel(label)}`;
  });
}
