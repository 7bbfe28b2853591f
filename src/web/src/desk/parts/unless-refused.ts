import { Refused } from '../../base/api.ts';

/** Returns the answer, or `undefined` if the service refuses with one of these error codes or HTTP statuses. */
export async function unlessRefused<T>(request: Promise<T>, ...expected: (string | number)[]): Promise<T | undefined> {
  try {
    return await request;
  } catch (reason) {
    if (reason instanceof Refused && (expected.includes(reason.code) || expected.includes(reason.status)))
      return undefined;
    throw reason;
  }
}
