// This import comes first, because it removes an invitation's secret from the URL.
import { bilingual } from '../i18n/text.ts';
import './entry/invitation.ts';
// This must run before any screen loads the hashing library.
import '../crypto/old-browsers.ts';
import { createApp, watchEffect } from 'vue';
import { helpedBy, setOfflineWords } from '../base/api.ts';
import { service } from '../base/service.ts';
import '../base/tokens.css';
import '../base/styles/fields.css';
import './styles/frame.css';
import './styles/content.css';
import './styles/forms.css';
import './styles/lists.css';
import './styles/dialog.css';
import './styles/paper.css';
import App from './App.vue';
import { WINDOW_CLOSED } from './desktop-advice.ts';
import { router } from './router.ts';
import { session } from './session.ts';

// Error messages should not tell the operator to contact the operator.
watchEffect(() =>
  helpedBy(
    session.me?.operator
      ? bilingual('安装这套系统的技术人员', 'whoever installed this service')
      : bilingual('系统管理员', 'the operator'),
  ),
);
watchEffect(() => {
  if (service.isDesktop) setOfflineWords(WINDOW_CLOSED);
});

createApp(App).use(router).mount('#app');
