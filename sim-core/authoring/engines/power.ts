/**
 * Powers with the last bit of QuickJS. Engines round even 10 to the power of -5 differently. The
 * method is that of fdlibm: 2 to the power of y log x, with each number as a sum of a short high
 * part and a low part. Every operation must keep its order.
 */

type Sum = readonly [high: number, low: number];

const SMALLEST_NORMAL = 2.2250738585072014e-308;

/** The exponentiation operator. */
export function power(x: number, y: number): number {
  const own = x ** y;
  // Engines agree on BigInts, zeros, infinities and NaN.
  if (typeof own !== 'number' || !isNormal(own) || !isNormal(x) || !isNormal(y)) return own;
  if (Math.abs(x) === 1 || y === 1) return own;
  if (y === -1) return 1 / x;
  if (y === 2) return x * x;
  if (y === 0.5) return Math.sqrt(x);
  const isHuge = getHighWord(Math.abs(y)) > 0x41e00000;
  const [high, low] = (isHuge ? computeLogNearOne : computeLog)(Math.abs(x));
  return Math.sign(own) * raiseTwo([shorten(y) * high, (y - shorten(y)) * high + y * low]);
}

function isNormal(x: number): boolean {
  return Math.abs(x) >= SMALLEST_NORMAL && Math.abs(x) < Infinity;
}

const bits = new DataView(new ArrayBuffer(8));

function getHighWord(x: number): number {
  bits.setFloat64(0, x);
  return bits.getInt32(0);
}

function fromHighWord(word: number): number {
  bits.setInt32(0, word);
  bits.setInt32(4, 0);
  return bits.getFloat64(0);
}

/** Keeps 21 bits, so that the product of two results is exact. */
function shorten(x: number): number {
  return fromHighWord(getHighWord(x));
}

function split(a: number, b: number): Sum {
  const high = shorten(a + b);
  return [high, b - (high - a)];
}

/** Multiplies by a power of two. One factor alone could overflow. */
function scale(x: number, exponent: number): number {
  const half = exponent >> 1;
  return x * fromHighWord((1023 + half) << 20) * fromHighWord((1023 + exponent - half) << 20);
}

function evaluate(coefficients: readonly number[], x: number): number {
  return coefficients.reduceRight((sum, coefficient) => coefficient + x * sum);
}

const LOG_SERIES = [
  0.5999999999999946, 0.4285714285785502, 0.33333332981837743, 0.272728123808534,
  0.23066074577556175, 0.20697501780033842,
];

/** Returns the logarithm to base 2, from a series around 1 or 1.5. */
function computeLog(x: number): Sum {
  const fraction = getHighWord(x) & 0xfffff;
  const exponent = (getHighWord(x) >> 20) - 1023 + (fraction < 0xbb67a ? 0 : 1);
  const isMiddle = fraction > 0x3988e && fraction < 0xbb67a;
  const [centre, centreHigh, centreLow] = isMiddle
    ? [1.5, 0.5849624872207642, 1.350039202129749e-8]
    : [1, 0, 0];
  const m = scale(x, -exponent);
  const inverse = 1 / (m + centre);
  const s = (m - centre) * inverse;
  const sHigh = shorten(s);
  const divisor = fromHighWord(
    ((getHighWord(m) >> 1) | 0x20000000) + (isMiddle ? 0xc0000 : 0x80000),
  );
  const sLow = inverse * (m - centre - sHigh * divisor - sHigh * (m - (divisor - centre)));
  const rest = s * s * (s * s) * evaluate(LOG_SERIES, s * s) + sLow * (sHigh + s);
  const factor = shorten(3 + sHigh * sHigh + rest);
  const factorLow = rest - (factor - 3 - sHigh * sHigh);
  const [pHigh, pLow] = split(sHigh * factor, sLow * factor + factorLow * s);
  const zHigh = 0.9617967009544373 * pHigh;
  const zLow = -7.028461650952758e-9 * pHigh + pLow * 0.9617966939259756 + centreLow;
  const high = shorten(zHigh + zLow + centreHigh + exponent);
  return [high, zLow - (high - exponent - centreHigh - zHigh)];
}

function computeLogNearOne(x: number): Sum {
  const t = x - 1;
  const rest = t * t * (0.5 - t * (1 / 3 - t * 0.25));
  return split(1.4426950216293335 * t, t * 1.9259629911266175e-8 - rest * LOG2_E);
}

const LOG2_E = 1.4426950408889634;
const LN_2 = 0.6931471805599453;

const EXP_SERIES = [
  0.16666666666666602, -0.0027777777777015593, 6.613756321437934e-5, -1.6533902205465252e-6,
  4.1381367970572385e-8,
];

function raiseTwo([high, low]: Sum): number {
  const size = shorten(Math.abs(high + low));
  const exponent = size > 0.5 ? Math.sign(high + low) * Math.round(size) : 0;
  const [t, tLow] = split(high - exponent, low);
  const u = t * 0.6931471824645996;
  const v = tLow * LN_2 + t * -1.904654299957768e-9;
  const z = u + v;
  const error = v - (z - u);
  const c = z - z * z * evaluate(EXP_SERIES, z * z);
  return scale(1 - ((z * c) / (c - 2) - (error + z * error) - z), exponent);
}
