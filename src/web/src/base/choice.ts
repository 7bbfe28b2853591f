/** Explains the majority that an offer needs to win. The ballot and the public page share this text. */
import { bilingual, type Bilingual } from '../i18n/text.ts';

/** A run-off is the last round. */
export function choiceRuleSaid(majority: string, isRunOff: boolean): Bilingual {
  const needs =
    majority === 'special' ? bilingual('都达到四分之三', 'three quarters') : bilingual('都过半', 'more than half');
  const otherwise = isRunOff
    ? bilingual('这是第二轮，没有第三轮。', 'This is the run-off, and there is no third round.')
    : bilingual('没有选出，可能对领先的再投一轮。', 'If none wins, there may be a run-off between the leaders.');
  return bilingual(
    `一个方案的得票，要在参加表决的人数和面积中${needs.zh}才算选中；${otherwise.zh}`,
    `An offer needs the votes of ${needs.en} of those who take part, by number of owners and by area. ${otherwise.en}`,
  );
}
