/** The `me.draw` of a node. `api/draw.ts` documents each method. */
import { MAX_DELAY } from '../../base/time.ts';
import { VERTEX_STYLES, type Drawing } from '../../kernel/parts/drawing.ts';
import type { Draw } from '../api/draw.ts';
import { formatData, pack } from '../program/data.ts';
import { suggestName, UsageError } from '../program/errors.ts';
import type { Activation } from './activation.ts';
import { toList, toOptions, toRange, toTitle } from './arguments.ts';
import { show } from './environment/show.ts';
import { resolveNodes } from './definition.ts';

const MAX_VALUE_LENGTH = 60;

export class NodeDrawing implements Record<keyof Draw, unknown> {
  readonly #activation: Activation;

  constructor(activation: Activation) {
    this.#activation = activation;
  }

  value(value: unknown): void {
    this.#add(() => ({ shape: 'value', text: toText(value) }));
  }

  flag(text: unknown): void {
    this.#add(() => ({ shape: 'flag', text: toTitle(text, 'The text of a flag') }));
  }

  startSpan(name: unknown): void {
    this.#add(() => ({ shape: 'span start', name: toTitle(name, 'The name of a span') }));
  }

  endSpan(name: unknown): void {
    this.#add(() => ({ shape: 'span end', name: toTitle(name, 'The name of a span') }));
  }

  cut(name: unknown): void {
    this.#add(() => ({ shape: 'cut', name: toTitle(name, 'The name of a cut') }));
  }

  clock(reading: unknown, options?: unknown): void {
    this.#add(() => {
      const { uncertainty = 0 } = toOptions(options, 'me.draw.clock', ['uncertainty']);
      return {
        shape: 'clock',
        reading: toMicros(reading, 'A clock’s reading', -MAX_DELAY / 1000),
        uncertainty: toMicros(uncertainty, '“uncertainty”', 0),
      };
    });
  }

  quorum(name: unknown, members: unknown): void {
    this.#add(() => {
      const who = toList(members instanceof Set ? [...members] : members).map((one) =>
        typeof one === 'object' && one !== null && 'from' in one ? one.from : one,
      );
      const nodes = [...new Set(resolveNodes(this.#activation.site.definition, who))];
      return { shape: 'quorum', name: toTitle(name, 'The name of a quorum'), nodes };
    });
  }

  vertex(givenId: unknown, options?: unknown): void {
    this.#add(() => {
      const id = toTitle(givenId, 'The id of a vertex');
      const given = toOptions(options, 'me.draw.vertex', ['label', 'style']);
      const style = VERTEX_STYLES.find((one) => one === (given['style'] ?? 'plain'));
      if (style === undefined) {
        const hint = suggestName(String(given['style']), VERTEX_STYLES);
        throw new UsageError(`A vertex has no style ${show(given['style'])}. ${hint}`);
      }
      return { shape: 'vertex', id, label: toTitle(given['label'] ?? id, '“label”'), style };
    });
  }

  edge(from: unknown, to: unknown, label: unknown = ''): void {
    this.#add(() => ({
      shape: 'edge',
      from: toTitle(from, 'The id of a vertex'),
      to: toTitle(to, 'The id of a vertex'),
      label: label === '' ? '' : toTitle(label, 'The label of an edge'),
    }));
  }

  #add(createDrawing: () => Drawing): void {
    if (this.#activation.mayAct) addDrawing(this.#activation, createDrawing());
  }
}

export function addDrawing(activation: Activation, drawing: Drawing): void {
  activation.emit({ type: 'fact', params: [{ fact: 'drawn', ...drawing }] });
}

/** Formats any value as one line for the diagram. */
export function toText(value: unknown): string {
  const text = typeof value === 'string' ? value : formatData(pack(value, 'The value'));
  const line = [...text.replaceAll(/[\p{Cc}\p{Cs}]/gu, ' ').trim()];
  if (line.length === 0) return '""';
  if (line.length <= MAX_VALUE_LENGTH) return line.join('');
  return `${line.slice(0, MAX_VALUE_LENGTH - 1).join('')}…`;
}

function toMicros(time: unknown, what: string, least: number): number {
  if (typeof time === 'number') return toRange(time, what, least).low;
  throw new UsageError(`${what} should be a number of milliseconds, not ${show(time)}.`);
}
