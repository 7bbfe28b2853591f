/** Lets the tour's last step verify the full record. The offline verifier is built without this module. */
import { fetchDemo } from '../base/demo.ts';
import { service, serviceKnown } from '../base/service.ts';
import type { Report } from './report.ts';

/** The auditor's login (`src/cli/demo/script/staff.rs`). */
const AUDITOR = 'shenji';

/** Returns how to download a poll's full record as the tour's auditor, or nothing if the visitor cannot be one. */
export default async function locateFullRecord(
  poll: string,
): Promise<{ path: string; headers: HeadersInit } | undefined> {
  await serviceKnown();
  if (!service.isTour) return undefined;

  try {
    const { election } = (await (await fetchDemo('tour')).json()) as Report;
    if (election?.poll !== poll) return undefined;

    // Without the cookie, the visitor stays the chair in the staff console.
    const session = await fetchDemo('demo/sessions', { login: AUDITOR }, 'omit');
    const { access_token: token } = (await session.json()) as { access_token: string };
    return {
      path: `/api/v1/communities/${election.community}/polls/${poll}/record`,
      headers: { Authorization: `Bearer ${token}` },
    };
  } catch {
    // A guest of a private tour gets the public record, and the report names its edition.
    return undefined;
  }
}
