/** Turns a camera's frames into one scan for each envelope. */
import { groupedSerial, readSerial } from '../../vote/serial.ts';

/** A shaking hand blurs a few frames, which must not count as showing the envelope again. */
const FRAMES_UNTIL_GONE = 8;

/**
 * Returns a function that takes each frame's QR code, and returns a serial only when it first comes into view. Other
 * codes are discarded, because they may hold an owner's secret.
 */
export function createFrameFilter(): (code: string | undefined) => string | undefined {
  const lastSeen = new Map<string, number>();
  let frame = 0;

  return (code) => {
    frame += 1;
    const serial = code && readSerial(code);
    if (!serial) return undefined;

    const isNew = frame - (lastSeen.get(serial) ?? -Infinity) > FRAMES_UNTIL_GONE;
    lastSeen.set(serial, frame);
    return isNew ? groupedSerial(serial) : undefined;
  };
}
