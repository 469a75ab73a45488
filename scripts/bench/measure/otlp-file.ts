/** Generated OTLP, as the Collector's file exporter writes it: about 1.25 kB per span. */

/** `traces` has one request per trace. In `single`, all requests are children of one root. */
export type OtlpShape = 'traces' | 'single';

const SERVICES = 8;
/** A request is a chain of server, internal and client spans through several services. */
const SPANS_PER_REQUEST = 10;
const KINDS = [2, 1, 3];
const ORIGIN = 1_700_000_000_000_000;

/** @param attributes the number of attributes per span */
export function createOtlp(spans: number, shape: OtlpShape, attributes = 10): string {
  const byService = Array.from({ length: SERVICES }, (): string[] => []);
  for (let n = 0; n < spans; n++) {
    const request = Math.floor(n / SPANS_PER_REQUEST);
    const depth = n % SPANS_PER_REQUEST;
    const start = ORIGIN + request * 2000 + depth * 300;
    const isRoot = shape === 'single' ? n === 0 : depth === 0;
    const duration = isRoot && shape === 'single' ? spans * 200 + 9000 : 9000 - depth * 700;
    const span = {
      traceId: toHex(shape === 'single' ? 0 : request, 32),
      spanId: toHex(n, 16),
      parentSpanId: isRoot ? '' : toHex(depth === 0 ? 0 : n - 1, 16),
      name: `GET /api/items/${request % 20}/part/${depth}`,
      kind: KINDS[depth % KINDS.length],
      startTimeUnixNano: `${start}123`,
      endTimeUnixNano: `${start + duration}456`,
      attributes: createAttributes('http.request', attributes, n),
      events: depth === 1 ? [{ timeUnixNano: `${start + 50}000`, name: 'cache miss' }] : [],
      status: n % 997 === 5 ? { code: 2, message: 'deadline exceeded' } : {},
    };
    const hop = Math.floor(depth / KINDS.length);
    byService[hop === 0 ? 0 : 1 + ((request + hop) % (SERVICES - 1))]!.push(JSON.stringify(span));
  }
  const batches = byService.map((own, service) => {
    const name = { key: 'service.name', value: { stringValue: `service-${service}` } };
    const resource = JSON.stringify({ attributes: [name, ...createAttributes('host', 10, 0)] });
    return `{"resource":${resource},"scopeSpans":[{"spans":[${own.join(',\n')}]}]}`;
  });
  return `{"resourceSpans":[${batches.join(',')}]}`;
}

function createAttributes(prefix: string, length: number, seed: number): object[] {
  return Array.from({ length }, (_, n) => {
    const text = `https://shop.example/api/items/${toHex(seed + n, 14)}`;
    const value = n % 4 === 3 ? { intValue: String(seed) } : { stringValue: text };
    return { key: `${prefix}.attribute_${n}`, value };
  });
}

function toHex(number: number, digits: number): string {
  return (number + 1).toString(16).padStart(digits, '0');
}
