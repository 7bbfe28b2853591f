import '../crypto/old-browsers.ts';
import { createApp } from 'vue';
import '../base/tokens.css';
import '../base/styles/phone.css';
import '../base/styles/fields.css';
import '../public/style.css';
import '../public/home/home.css';
import './community.css';
import App from './App.vue';

createApp(App).mount('#app');
