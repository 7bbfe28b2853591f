import { bilingual } from '../i18n/text.ts';

/** The kinds of consultation. */
export const PURPOSES = {
  opinion: bilingual('意见调查', 'Survey'),
  comments: bilingual('草案意见', 'Comments on a draft'),
  petition: bilingual('联名', 'Petition'),
  signed_vote: bilingual('记名表决', 'Recorded vote'),
};
