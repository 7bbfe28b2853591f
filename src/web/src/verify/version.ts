/**
 * The verifier's version, which the binary inserts into the page's `<head>` (`crates/server/src/render/pages.rs`). It is
 * empty in the raw build output.
 */
export const VERSION =
  document.querySelector<HTMLMetaElement>('meta[name=generator]')?.content.replace(/^yepiao ?/, '') ?? '';
