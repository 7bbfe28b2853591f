/**
 * What a screen of the desk says about itself. Each folder lists its own in `screens.ts`; the router is made from the
 * lists, and `frame/menu.ts` names those that are tabs.
 */
import type { Component } from 'vue';
import type { Said } from '../audit/said.ts';

export type Role = 'chair' | 'member' | 'supervisor' | 'teller' | 'canvasser' | 'auditor' | 'operator';
/** What an invitation gives. The property company has no role, and so no screen in the menu. */
export type Grant = Role | 'property_company';
/**
 * Whom a screen is for. `office` is the staff of any street office or district, `estate_office` of the one that has
 * this estate.
 */
export type Audience = Role | 'office' | 'estate_office';

export interface Screen {
  /**
   * Behind `/`, `/c/COMMUNITY/` or `/c/COMMUNITY/p/POLL/`: `roll/import`. The part of a path that begins with `:`
   * becomes a property.
   */
  readonly path: string;
  readonly of: 'service' | 'community' | 'poll';
  readonly name: Said;
  /** Whose menu it is in. The service decides what they may do there. */
  readonly roles: readonly Audience[];
  /** The path of the tab that it lies below, if its own path does not begin with that. */
  readonly below?: string;
  /** Gets the properties `community` and `poll`, if they are in its address: their ids. */
  readonly load: () => Promise<{ default: Component }>;
  /**
   * The screens whose paths begin with this one's. Their list is loaded when the first of them is opened, so it adds
   * nothing to the first load.
   */
  readonly more?: () => Promise<{ SCREENS: readonly Screen[] }>;
}
