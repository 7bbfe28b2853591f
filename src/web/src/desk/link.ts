/**
 * The address of a screen, or of something on it: of the service (`new`), of a community (`roll/import`), or of one of
 * its polls (`notices`; the empty path is the poll's 进度).
 */
export function linkTo(path: string, community = '', poll = ''): string {
  const before = `/${community && `c/${community}/`}${poll && `p/${poll}/`}`;
  return (before + path).replace(/(.)\/$/, '$1');
}
