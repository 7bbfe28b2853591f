/**
 * Builds the route to a site-wide screen (`new`), a community's screen (`roll/import`) or a poll's screen (`notices`).
 * An empty path leads to the poll's progress screen.
 */
export function linkTo(path: string, community = '', poll = ''): string {
  const prefix = `/${community && `c/${community}/`}${poll && `p/${poll}/`}`;
  return (prefix + path).replace(/(.)\/$/, '$1');
}
