import { createApp } from 'vue';
import { helpedBy } from '../base/api.ts';
import { followCommittee, withTitles } from '../base/titles.ts';
import '../base/tokens.css';
import '../base/styles/phone.css';
import '../base/styles/fields.css';
import { bilingual } from '../i18n/text.ts';
import './doors.css';
import App from './App.vue';
import { prepareOffline } from './offline.ts';
import { phone } from './phone.ts';

helpedBy(withTitles(({ chair }) => bilingual(`${chair.zh}`, `the ${chair.en}`)));
followCommittee(() => phone.snapshot?.hasCommittee === true);
createApp(App).mount('#app');
void prepareOffline();
