import '../crypto/old-browsers.ts';
import { createApp, type Component } from 'vue';
import App from './App.vue';
import '../base/tokens.css';
import '../guide/guide.css';
import './trustee.css';

createApp(App as Component).mount('#app');
