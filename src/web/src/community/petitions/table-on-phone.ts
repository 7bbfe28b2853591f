/**
 * Added to the table of signatures when it is shown. Its eight columns do not fit a phone, so there each row wraps.
 * Printing is not affected.
 */
export const PHONE_STYLE = `<style>
@media screen and (max-width: 680px) {
  .page { width: auto !important; min-height: 0 !important; padding: 12px !important; font-size: 18px; overflow-wrap: anywhere; }
  .page .letterhead .issuer { font-size: 20px; }
  .closing { flex-wrap: wrap; }
  .page .last .sign { flex-basis: 100%; }
  table, tbody { display: block; }
  thead { display: none; }
  tr { display: flex; flex-wrap: wrap; padding: 6px 0; border-bottom: 1px solid #8c877b; }
  tr > td { width: auto !important; height: auto !important; padding: 0 10px 0 0 !important; border: 0 !important; font-size: 18px; }
  tr > td:empty { display: none; }
  tr > td:nth-child(4)::after { content: ' ㎡'; }
}
</style>`;
