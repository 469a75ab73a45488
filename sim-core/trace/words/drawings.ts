/** Phrases for a protocol's drawings. */
import { formatList } from '../../base/text/format.ts';
import type { Json } from '../../base/json.ts';
import { readDrawing } from '../drawings.ts';

/** Describes the data of a `drawn` fact as a phrase that follows the node's name. */
export function describeDrawing(data: Json): string {
  const drawing = readDrawing({ kind: 'fact', type: 'drawn', data });
  switch (drawing?.shape) {
    case 'value':
      return `shows the value ${drawing.text}`;
    case 'flag':
      return `reaches the milestone “${drawing.text}”`;
    case 'span start':
      return `starts ${drawing.isRequest ? 'serving' : 'the period'} “${drawing.name}”`;
    case 'span end':
      return `${drawing.isRequest ? 'has served' : 'ends the period'} “${drawing.name}”`;
    case 'cut':
      return `reaches the cut “${drawing.name}”`;
    case 'clock': {
      const { reading, uncertainty } = drawing;
      const bound = uncertainty > 0 ? ` ± ${uncertainty / 1000} ms` : '';
      return `reads ${reading / 1000} ms${bound} on its clock`;
    }
    case 'quorum': {
      const members = formatList(drawing.nodes) || 'no nodes';
      return `completes the quorum “${drawing.name}” with ${members}`;
    }
    case 'traitor':
      return 'is a traitor';
    case 'lie':
      return `lies in its next message (truth: ${drawing.truth})`;
    case 'vertex': {
      const { label, style } = drawing;
      return `draws the vertex “${label}”${style === 'plain' ? '' : ` (${style})`}`;
    }
    case 'edge': {
      const { from, to, label } = drawing;
      return `draws an edge${label === '' ? '' : ` “${label}”`} from ${from} to ${to}`;
    }
    default:
      return 'reports a drawing that cannot be read';
  }
}
