import type { Point } from '../../cluster/curves.ts';

export type Pen = CanvasRenderingContext2D;

export function circle(pen: Pen, x: number, y: number, radius: number) {
  pen.beginPath();
  pen.arc(x, y, radius, 0, 2 * Math.PI);
}

export function line(pen: Pen, x1: number, y1: number, x2: number, y2: number) {
  pen.beginPath();
  pen.moveTo(x1, y1);
  pen.lineTo(x2, y2);
  pen.stroke();
}

export function cross(pen: Pen, x: number, y: number, size: number) {
  pen.beginPath();
  pen.moveTo(x - size, y - size);
  pen.lineTo(x + size, y + size);
  pen.moveTo(x + size, y - size);
  pen.lineTo(x - size, y + size);
  pen.stroke();
}

/** Draws an arrow in the stroke colour. */
export function arrow(pen: Pen, from: Point, to: Point) {
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  const back = (length: number, turn: number) =>
    [to.x - length * Math.cos(angle + turn), to.y - length * Math.sin(angle + turn)] as const;
  line(pen, from.x, from.y, ...back(8, 0));
  pen.fillStyle = pen.strokeStyle;
  pen.beginPath();
  pen.moveTo(to.x, to.y);
  pen.lineTo(...back(10, 0.42));
  pen.lineTo(...back(10, -0.42));
  pen.fill();
}
