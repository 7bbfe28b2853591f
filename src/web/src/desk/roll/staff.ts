/** Looks up staff names for API responses that contain only account ids. */
import { readStaff } from '../people/staff.ts';

export type Names = ReadonlyMap<string, string>;

/** Maps the account ids of current staff to their names. The map is empty if the user may not list the staff. */
export async function staffNames(community: string): Promise<Names> {
  const staff = await readStaff(community).catch(() => []);
  return new Map(staff.map(({ account, name }) => [account, name]));
}
