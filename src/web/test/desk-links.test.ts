/** Checks that every blocker links to an existing screen. */
import { describe, expect, it } from 'vitest';
import { linkTo } from '../src/desk/link.ts';
import { REMEDIES } from '../src/desk/timeline/remedies.ts';
import { SCREENS } from '../src/desk/screens.ts';

const paths = (of: string): readonly string[] => SCREENS.filter((screen) => screen.of === of).map(({ path }) => path);

describe('staff console links', () => {
  it('point to an existing screen for every blocker', () => {
    for (const [code, { of, path }] of Object.entries(REMEDIES)) expect(paths(of), code).toContain(path);
  });

  it('use the format that the router expects', () => {
    expect(linkTo('')).toBe('/');
    expect(linkTo('new')).toBe('/new');
    expect(linkTo('roll/import', 'c1')).toBe('/c/c1/roll/import');
    expect(linkTo('', 'c1', 'p1')).toBe('/c/c1/p/p1');
    expect(linkTo('notices', 'c1', 'p1')).toBe('/c/c1/p/p1/notices');
  });
});
