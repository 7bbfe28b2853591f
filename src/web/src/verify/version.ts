/**
 * The version that checks. The program writes it into the page's head (`crates/api/src/render/pages.rs`); a page
 * straight from the build has none.
 */
export const VERSION =
  document.querySelector<HTMLMetaElement>('meta[name=generator]')?.content.replace(/^yepiao ?/, '') ?? '';
