/** The time to lay out one screen of a run of 100,000 events, relative to a run of 10,000. */
import { getTraceIndex, type TraceIndex } from '../../../app/model/trace-index/trace-index.ts';
import { computeLayout } from '../../../app/timeline/layout.ts';
import { repeatTrace, syntheticTrace } from '../../../app/timeline/testing/synthetic.ts';
import { computeSpans } from '../../../sim-core/trace/spans.ts';
import { openTrace } from '../../../sim-core/trace/trace.ts';
import { median, printFigures } from '../measure/figure.ts';

const small = buildIndex(10_000);
const large = buildIndex(100_000);
const ratios = Array.from({ length: 41 }, (_, n) => timeLayout(large, n) / timeLayout(small, n));
printFigures({ 'timeline.layout.100k.of10k': median(ratios) });

function buildIndex(events: number): TraceIndex {
  const trace = openTrace(repeatTrace(syntheticTrace({ events: 5000, nodes: 7 }), events / 5000));
  return getTraceIndex(trace, computeSpans(trace));
}

function timeLayout(index: TraceIndex, round: number): number {
  const from = 200_000 + round * 1000;
  const view = { from, until: from + 60_000 };
  const started = performance.now();
  computeLayout(index, { width: 1140, height: 416, furniture: 'whole', gutter: 100, view });
  return performance.now() - started;
}
