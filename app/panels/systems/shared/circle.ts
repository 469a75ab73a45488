/** Points and arcs on a circle. Angles are in radians, clockwise from the top. */
export interface CirclePoint {
  readonly x: number;
  readonly y: number;
}

export interface Circle {
  readonly centre: CirclePoint;
  readonly radius: number;
}

export function onCircle({ centre, radius }: Circle, angle: number): CirclePoint {
  return { x: centre.x + radius * Math.sin(angle), y: centre.y - radius * Math.cos(angle) };
}

/** Returns an SVG path. The arc must be slightly less than a full circle. */
export function arcPath(circle: Circle, from: number, until: number): string {
  const isLong = until - from > Math.PI ? 1 : 0;
  const at = (angle: number) => {
    const { x, y } = onCircle(circle, angle);
    return `${x.toFixed(1)} ${y.toFixed(1)}`;
  };
  return `M ${at(from)} A ${circle.radius} ${circle.radius} 0 ${isLong} 1 ${at(until)}`;
}
