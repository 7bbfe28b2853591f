/** Shows texts in the reader's language: `t(bilingual('保存', 'Save'))` returns one of the two, and follows `locale`. */
export { lang as locale, langOf, say as t, switchLanguage, tag as languageTag } from '../base/lang.ts';
export { bilingual, chineseOnly, type Bilingual } from './text.ts';
