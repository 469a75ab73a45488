/** Validates a drawing that a sandbox returns. */
import { MAX_DELAY } from '../../base/time.ts';
import * as z from 'zod/mini';
import { VERTEX_STYLES, type Drawing } from '../../kernel/parts/drawing.ts';
import { integer, list, TITLE, type Schema } from './schemas.ts';

export function createDrawingSchema(nodes: readonly string[]) {
  const drawing = <const Shapes extends string[], Fields extends z.core.$ZodLooseShape>(
    shapes: Shapes,
    fields: Fields,
  ) => z.strictObject({ fact: z.literal('drawn'), shape: z.literal(shapes), ...fields });
  return z.discriminatedUnion('shape', [
    drawing(['value', 'flag'], { text: TITLE }),
    drawing(['span start', 'span end'], {
      name: TITLE,
      isRequest: z.exactOptional(z.literal(true)),
    }),
    drawing(['cut'], { name: TITLE }),
    drawing(['clock'], {
      reading: integer(-MAX_DELAY, MAX_DELAY),
      uncertainty: integer(0, MAX_DELAY),
    }),
    drawing(['quorum'], { name: TITLE, nodes: list(z.enum(nodes), nodes.length) }),
    drawing(['traitor'], {}),
    drawing(['lie'], { truth: TITLE }),
    drawing(['vertex'], { id: TITLE, label: TITLE, style: z.enum(VERTEX_STYLES) }),
    drawing(['edge'], { from: TITLE, to: TITLE, label: z.union([z.literal(''), TITLE]) }),
  ]) satisfies Schema<Drawing>;
}
