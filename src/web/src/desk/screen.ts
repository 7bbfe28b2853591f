/** The types of the screens in `screens.ts`. */
import type { Component } from 'vue';
import type { Bilingual } from '../i18n/text.ts';

export type Role = 'chair' | 'member' | 'supervisor' | 'teller' | 'canvasser' | 'auditor' | 'operator';
/** The access that an invitation grants. The property company is not a role, so it has no screens in the menu. */
export type Grant = Role | 'property_company';
/**
 * The users who see a screen. `office` means staff of any subdistrict or district office, and `community_office` means
 * staff of the office responsible for this community.
 */
export type Audience = Role | 'office' | 'community_office';

export interface Screen {
  /** The path after `/`, `/c/COMMUNITY/` or `/c/COMMUNITY/p/POLL/`. Segments that start with `:` become props. */
  readonly path: string;
  readonly of: 'service' | 'community' | 'poll';
  readonly name: Bilingual;
  /** The roles whose menu shows this screen. Permissions are enforced by the server. */
  readonly roles: readonly Audience[];
  /** The path of the parent tab, if it is not a prefix of `path`. */
  readonly below?: string;
  /** The path of a screen with the same component, which stays mounted when the user moves between the two. */
  readonly partOf?: string;
  /** Loads the component, which receives the `community` and `poll` ids from the URL as props. */
  readonly load: () => Promise<{ default: Component }>;
}
